import { STAMP_KEY } from '../../../contract/agent-keys.js';
import { OWNER_KEY } from '../../../contract/names.js';
import { rotationKeys } from '../../../contract/users.js';
import { type ApplicationUser, type Auth, type AuthOptions, DEFAULT_USERS, RESERVED_USERS } from '../../auth/auth.js';
import {
  allowsWritingStamp,
  channelOf,
  controlChannelMatching,
  matches,
  parseKeyPattern,
} from '../../auth/control-names.js';
import { listedUsers, secretsOf } from '../../auth/password.js';
import type { NamedSecret } from '../../kube/reference.js';
import { type EntriesOf, mapping } from '../../schema/mappings.js';
import { nearest } from '../../schema/nearest.js';
import { choice, listOf, required, text } from '../../schema/value-kind.js';
import { secretRules, type Violation, violation } from '../../schema/violation.js';

export const userKeys: EntriesOf<Pick<AuthOptions, 'users' | 'defaultUser'>> = {
  users: listOf(
    mapping<ApplicationUser>(
      {
        name: required(text('shop')),
        keys: listOf(text('"shop:*"')),
        channels: listOf(text('"shop:*"')),
        commands: listOf(text('"+@read"')),
        secret: mapping<NonNullable<ApplicationUser['secret']>>(
          {
            name: text('shop-redis'),
            key: text('password'),
          },
          'secret: { name: shop-redis }',
        ),
      },
      'users: [{ name: shop }]',
    ),
    '[{ name: shop }]',
  ),
  defaultUser: choice(...DEFAULT_USERS),
};

/**
 * The maximum number of ACL users. There is a limit because every pod polls each user's password file once a second.
 */
const MAX_USERS = 50;

/** The ACL categories of Redis 7.0 and newer, its bundled modules, and Valkey. */
const CATEGORIES = [
  ...['all', 'admin', 'bitmap', 'blocking', 'connection', 'dangerous', 'fast', 'geo', 'hash', 'hyperloglog'],
  ...['keyspace', 'list', 'pubsub', 'read', 'scripting', 'set', 'slow', 'sortedset', 'stream', 'string'],
  ...['transaction', 'write', 'bloom', 'cuckoo', 'cms', 'topk', 'tdigest', 'search', 'timeseries', 'json', 'vectorset'],
];

/** @param caKey the key of the CA certificates, which each user's own Secret has beside the password */
export function* userRules(auth: Auth, topology: string, caKey?: string): Generator<Violation> {
  const { users, defaultUser, source, sentinels } = auth;
  if (users === undefined) {
    if (defaultUser !== undefined) {
      yield {
        path: ['auth', 'defaultUser'],
        message:
          "'auth.defaultUser' must not be set without 'users'. Remove it, or add 'users'. Without users, all clients log in as the default user.",
      };
    }
    return;
  }
  if (users.length === 0 || users.length > MAX_USERS) {
    yield violation(
      ['auth', 'users'],
      `'auth.users' must contain 1 to ${MAX_USERS} users`,
      users.length,
      'List one user per application.',
    );
  }
  if (source.kind === 'none') {
    yield {
      path: ['auth', 'users'],
      message:
        "'auth.users' must not be set if 'auth' is 'none'. Use a Secret for 'auth'. Without a password, every client would have the default user's access to all keys.",
    };
    return;
  }
  if (sentinels !== undefined) {
    yield {
      path: ['auth', 'sentinels'],
      message:
        "'auth.sentinels' must not be combined with 'users'. Remove it. Each user has one password for servers and Sentinels.",
    };
  }
  if (source.kind === 'external' && source.property === undefined) {
    yield {
      path: ['auth', 'externalSecret', 'property'],
      message:
        "'property' must be set if there are 'users'. Set it to the field with the topology's password, such as 'property: password'. The same entry of the secret store must also have a password field for each user. That field's name is the user's Secret key (by default, the user's name).",
    };
  }
  for (const [index, user] of users.entries()) {
    const path = ['auth', 'users', index];
    yield* singleUserRules(user, path);
    if (users.length > 1 && user.keys === undefined) {
      yield {
        path,
        message: `The user '${user.name}' needs 'keys', because there are several users. Set its prefix, such as keys: ["${user.name}:*"], or ["*"] to let it read and delete the other users' keys.`,
      };
    }
  }
  yield* uniquenessRules(auth, users, topology, caKey);
  yield* overlapRules(users);
}

/**
 * Rejects a pattern that reaches into another user's keys or channels by accident, as `shop*` does with `shopping:*`.
 * Sharing is deliberate if the user has `*`, has the other pattern too, or has a prefix of it that ends in a separator.
 */
function* overlapRules(users: readonly ApplicationUser[]): Generator<Violation> {
  for (const prop of ['keys', 'channels'] as const) {
    const globsOf = (user: ApplicationUser) => (user[prop] ?? []).map((pattern) => parseKeyPattern(pattern).glob);
    for (const [index, user] of users.entries()) {
      const own = globsOf(user);
      const foreign = users.flatMap((other) => globsOf(other).map((glob) => ({ glob, owner: other.name })));
      for (const [position, glob] of own.entries()) {
        const reached = foreign.find((other) => !own.includes(other.glob) && reachesByAccident(glob, other.glob));
        if (!reached) continue;
        yield {
          path: ['auth', 'users', index, prop, position],
          message: `The pattern '${glob}' of the user '${user.name}' also matches '${reached.glob}' of the user '${reached.owner}'. Use a prefix that ends in a separator, such as "${user.name}:*". To share those ${prop}, add "${reached.glob}" to the '${prop}' of '${user.name}'.`,
        };
      }
    }
  }
}

/** Matches a pattern that is `*`, or a prefix that ends in a separator, followed by `*`. */
const WHOLE_PREFIX = /^([^*?[]*[^\p{L}\p{N}*?[\]])?\*$/u;

function reachesByAccident(glob: string, other: string): boolean {
  // The character 0x01 stands for the other pattern's wildcards, because no pattern can contain it.
  const example = other.replaceAll(/\[[^\]]*\]|[*?]/g, '\x01');
  return other !== '*' && /[*?[]/.test(glob) && !WHOLE_PREFIX.test(glob) && matches(glob, example);
}

/** A valid user name. It must also work as a key of a Secret and as a file name. */
const NAME = /^[A-Za-z0-9][-\w.]{0,62}$/;

function* singleUserRules(user: ApplicationUser, path: Violation['path']): Generator<Violation> {
  const { name, keys = [], channels = [], commands = [], secret } = user;
  if (!NAME.test(name)) {
    yield violation(
      [...path, 'name'],
      "'name' of a user must be 1 to 63 letters, digits, hyphens, dots and underscores",
      name,
      "Use the application's name, and begin with a letter or digit.",
    );
  } else if (RESERVED_USERS.includes(name)) {
    yield violation(
      [...path, 'name'],
      `'name' of a user must not be one of ${RESERVED_USERS.join(', ')}`,
      name,
      "Use the application's name. These names are reserved for the topology.",
    );
  }
  for (const [prop, patterns] of [['keys', keys] as const, ['channels', channels] as const]) {
    for (const [index, pattern] of patterns.entries()) yield* patternRules(prop, pattern, [...path, prop, index]);
  }
  if (user.channels === undefined) yield* impliedChannelRules(keys, [...path, 'keys']);
  for (const [index, rule] of commands.entries()) yield* commandRules(rule, [...path, 'commands', index]);
  if (secret) yield* secretRules({ name: secret.name, key: secret.key ?? 'password' }, [...path, 'secret']);
}

/** Validates the key patterns of a user without `channels`, which are also its channel patterns. */
function* impliedChannelRules(keys: readonly string[], path: Violation['path']): Generator<Violation> {
  for (const [index, pattern] of keys.entries()) {
    const glob = channelOf(pattern);
    if (glob === undefined || glob === '*' || allowsWritingStamp(pattern)) continue;
    const channel = controlChannelMatching(glob);
    if (channel === undefined) continue;
    yield {
      path: [...path, index],
      message: `The key pattern '${pattern}' matches the channel ${channel}, which controls failovers. Set 'channels', which defaults to 'keys'.`,
    };
  }
}

/** Validates a key or channel pattern. The pattern becomes one word of an ACL rule. */
function* patternRules(prop: 'keys' | 'channels', pattern: string, path: Violation['path']): Generator<Violation> {
  const body = prop === 'keys' ? pattern.replace(/^%(R|W|RW)~/, '') : pattern;
  const sign = prop === 'keys' ? '~' : '&';
  if (body.startsWith(sign) || body.startsWith('%')) {
    yield violation(
      path,
      `'${prop}' must contain patterns without the ACL prefix '${body[0]}'`,
      pattern,
      'Write a pattern such as shop:*.',
    );
  } else if (!/^[^\s"'\p{Cc}]{1,512}$/u.test(body)) {
    yield violation(
      path,
      `'${prop}' must contain patterns of 1 to 512 characters without spaces, quotes or control characters`,
      pattern,
      'Use the wildcard ? to match a space, a quote or a control character.',
    );
  } else if (prop === 'keys' && allowsWritingStamp(pattern)) {
    yield {
      path,
      message: `The key pattern '${pattern}' matches ${STAMP_KEY}, which controls failovers. Use a narrower pattern, or "*". With "*", that key is excluded automatically.`,
    };
  } else if (prop === 'channels' && pattern !== '*') {
    const channel = controlChannelMatching(pattern);
    if (channel === undefined) return;
    yield {
      path,
      message: `The channel pattern '${pattern}' matches ${channel}, which controls failovers. Use a narrower pattern, or "*". With "*", PUBLISH to that channel is denied automatically.`,
    };
  }
}

const COMMAND = /^[+-]([a-z][-a-z0-9_.]*(\|[a-z0-9][-a-z0-9_]*)?)$/;

function* commandRules(rule: string, path: Violation['path']): Generator<Violation> {
  const [, category] = /^[+-]@(.*)$/.exec(rule) ?? [];
  if (category !== undefined && !CATEGORIES.includes(category)) {
    const suggestion = nearest(category, CATEGORIES);
    yield violation(
      path,
      "'commands' must use ACL categories that exist in Redis or Valkey",
      rule,
      suggestion === undefined ? 'Run ACL CAT to list them.' : `Did you mean ${rule[0]}@${suggestion}?`,
    );
  } else if (category === undefined && !COMMAND.test(rule)) {
    // These prefixes stamp password rules, which must not appear in an error message.
    const isSecret = /^[><#!]/.test(rule);
    yield {
      path,
      message: isSecret
        ? "'commands' must not contain a password, because it would be readable in the manifests. Put it in the user's Secret."
        : `'commands' must contain lower-case ACL rules that begin with + or -, got '${rule}'. Write a command as +get, a subcommand as +config|get, and a category as -@dangerous.`,
    };
  }
}

function* uniquenessRules(
  auth: Auth,
  users: readonly ApplicationUser[],
  topology: string,
  caKey?: string,
): Generator<Violation> {
  const names = new Set<string>();
  const taken = new Map<string, string>();
  const { servers } = secretsOf(topology, auth);
  if (servers) {
    for (const place of placesOf(servers)) taken.set(place, "the topology's own password");
  }
  for (const [index, { name, secret }] of listedUsers(topology, auth).entries()) {
    const path = ['auth', 'users', index];
    if (names.has(name)) {
      yield violation(
        [...path, 'name'],
        "'name' of a user must be unique",
        name,
        'Give each application its own user name.',
      );
      continue;
    }
    names.add(name);
    taken.set(`${secret.name}/${OWNER_KEY}`, "the topology's name");
    if (caKey) taken.set(`${secret.name}/${caKey}`, "the CA in the user's own Secret");
    const places = placesOf(secret);
    const place = places.find((one) => taken.has(one));
    if (place !== undefined) {
      yield violation(
        [...path, ...(users[index]?.secret ? ['secret'] : ['name'])],
        `The password of the user '${name}' must have its own Secret key`,
        place,
        `Choose another key or another Secret. This key already holds ${taken.get(place)}.`,
      );
    }
    for (const one of places) taken.set(one, `the password of the user '${name}'`);
  }
}

/** Returns `SECRET/KEY` for a password, and for the two keys that its rotation uses. */
function placesOf({ name, key }: NamedSecret): string[] {
  return [key, ...Object.values(rotationKeys(key))].map((one) => `${name}/${one}`);
}
