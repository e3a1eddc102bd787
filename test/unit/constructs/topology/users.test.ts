import { describe, expect, it, test } from 'vitest';
import { type ApplicationUser, Auth, type AuthOptions, SentinelAuth } from '../../../../src/constructs/auth/auth.js';
import { Topology } from '../../../../src/constructs/topology/settings.js';
import { parseTopology } from '../../../../src/topology-file/load.js';

const shop: ApplicationUser = { name: 'shop' };
const withUsers = (...users: readonly ApplicationUser[]) => ({ users });
const resolve = (auth: Auth) => Topology.resolve({ name: 'cache', auth });

interface Refused {
  readonly fault: string;
  readonly props: AuthOptions;
  readonly path: readonly (string | number)[];
  readonly says: RegExp;
}

const ofName = (fault: string, name: string, says: RegExp): Refused => ({
  fault,
  props: withUsers({ name }),
  path: ['auth', 'users', 0, 'name'],
  says,
});
const ofKeys = (fault: string, pattern: string, says: RegExp): Refused => ({
  fault,
  props: withUsers({ name: 'shop', keys: ['shop:*', pattern] }),
  path: ['auth', 'users', 0, 'keys', 1],
  says,
});
const ofCommand = (fault: string, rule: string, says: RegExp): Refused => ({
  fault,
  props: withUsers({ name: 'shop', commands: [rule] }),
  path: ['auth', 'users', 0, 'commands', 0],
  says,
});

const REFUSED: readonly Refused[] = [
  { fault: 'no user at all', props: withUsers(), path: ['auth', 'users'], says: /1 to 50 users, got '0'/ },
  {
    fault: 'too many users',
    props: withUsers(...Array.from({ length: 51 }, (_, i) => ({ name: `u${i}` }))),
    path: ['auth', 'users'],
    says: /1 to 50 users, got '51'/,
  },
  ofName('an empty name', '', /1 to 63 letters, digits/),
  ofName('a name with a space', 'shop two', /got 'shop two'\. Use the application's name/),
  ofName('a name with a line break', 'shop\nuser evil on nopass ~* +@all', /1 to 63 letters/),
  ofName('a name that is a path', '../password', /begin with a letter or digit/),
  ofName('a name with a slash', 'a/b', /letters, digits, hyphens/),
  ofName('a name with a non-ASCII letter', 'größe', /letters, digits, hyphens/),
  ofName('a long name', 'a'.repeat(64), /1 to 63/),
  ...['default', 'agent', 'replication', 'sentinel', 'exporter', 'verification'].map((name) =>
    ofName(`the name ${name}`, name, /reserved for the topology/),
  ),
  {
    fault: 'a duplicate name',
    props: withUsers(shop, { name: 'shop' }),
    path: ['auth', 'users', 1, 'name'],
    says: /must be unique, got 'shop'/,
  },
  ofKeys('an empty pattern', '', /1 to 512 characters/),
  ofKeys('a pattern with a space', 'shop: *', /without spaces, quotes or control characters/),
  ofKeys('a pattern with a quote', 'shop:"*', /Use the wildcard \?/),
  ofKeys('a pattern with an apostrophe', "it's", /without spaces, quotes/),
  ofKeys('a pattern with a line break', 'shop\nuser evil on nopass', /control characters/),
  ofKeys('a pattern with a zero byte', 'a\0b', /control characters/),
  ofKeys('a key pattern with its ACL prefix', '~shop:*', /without the ACL prefix/),
  ofKeys('a pattern with a wrong permission', '%X~shop:*', /without the ACL prefix/),
  ofKeys('a very long pattern', 'a'.repeat(513), /1 to 512/),
  {
    fault: 'a channel with its ACL prefix',
    props: withUsers({ name: 'shop', channels: ['&shop:*'] }),
    path: ['auth', 'users', 0, 'channels', 0],
    says: /without the ACL prefix/,
  },
  {
    fault: 'a channel pattern that matches a control channel',
    props: withUsers({ name: 'shop', channels: ['*:*'] }),
    path: ['auth', 'users', 0, 'channels', 0],
    says: /matches __sentinel__:hello/,
  },
  {
    fault: 'a second user without keys',
    props: withUsers({ name: 'shop', keys: ['shop:*'] }, { name: 'blog' }),
    path: ['auth', 'users', 1],
    says: /'blog' needs 'keys'/,
  },
  {
    fault: 'a key pattern that matches a control channel, and no channels',
    props: withUsers({ name: 'shop', keys: ['shop:*', '_*'] }),
    path: ['auth', 'users', 0, 'keys', 1],
    says: /matches the channel __sentinel__:hello/,
  },
  ofCommand('a command without a sign', 'get', /rules that begin with \+ or -/),
  ofCommand('a command in capitals', '+GET', /lower-case ACL rules .*, got '\+GET'/),
  ofCommand('two commands in one rule', '+get +set', /rules that begin with \+ or -/),
  ofCommand('an unknown category', '+@dangerus', /Did you mean \+@dangerous\?/),
  ofCommand('an unknown category without a close match', '-@qqqqqq', /Run ACL CAT/),
  ofCommand('nopass', 'nopass', /rules that begin with \+ or -/),
  ofCommand('a key pattern among commands', '~*', /rules that begin with \+ or -/),
  ofCommand('reset', 'reset', /rules that begin with \+ or -/),
  ofCommand('a selector', '(+get ~a)', /rules that begin with \+ or -/),
  ofCommand('an injected line', '+get\nuser evil', /rules that begin with \+ or -/),
  {
    fault: 'a Secret with a bad name',
    props: withUsers({ name: 'shop', secret: { name: 'Shop_Redis' } }),
    path: ['auth', 'users', 0, 'secret', 'name'],
    says: /'auth.users.secret.name' must be the name of a Secret/,
  },
  {
    fault: 'a Secret with a bad key',
    props: withUsers({ name: 'shop', secret: { name: 'shop', key: 'a b' } }),
    path: ['auth', 'users', 0, 'secret', 'key'],
    says: /'auth.users.secret.key' must be a Secret key/,
  },
  {
    fault: 'a password that two users share',
    props: withUsers(shop, { name: 'report', secret: { key: 'shop' } }),
    path: ['auth', 'users', 1, 'secret'],
    says: /got 'cache-auth\/shop'\. .* already holds the password of the user 'shop'/,
  },
  {
    fault: 'a user with the topology’s password',
    props: withUsers({ name: 'shop', secret: { key: 'password' } }),
    path: ['auth', 'users', 0, 'secret'],
    says: /already holds the topology's own password/,
  },
  {
    fault: 'a user named after the Secret key of the topology',
    props: withUsers({ name: 'password' }),
    path: ['auth', 'users', 0, 'name'],
    says: /already holds the topology's own password/,
  },
  {
    fault: 'Sentinels with a password of their own',
    props: { ...withUsers(shop), sentinels: SentinelAuth.fromSecret('other') },
    path: ['auth', 'sentinels'],
    says: /one password for servers and Sentinels/,
  },
  {
    fault: 'Sentinels without a password',
    props: { ...withUsers(shop), sentinels: SentinelAuth.none() },
    path: ['auth', 'sentinels'],
    says: /must not be combined with 'users'/,
  },
  {
    fault: 'a default user without others',
    props: { defaultUser: 'closed' },
    path: ['auth', 'defaultUser'],
    says: /all clients log in as the default user/,
  },
];

describe('a topology is rejected', () => {
  it.each(REFUSED)('with $fault', ({ props, path, says }) => {
    const { violations = [] } = resolve(Auth.fromSecret(undefined, props));
    expect(violations.map((one) => one.path)).toContainEqual(path);
    const found = violations.find((one) => one.path.join() === path.join());
    expect(found?.message).toMatch(says);
    // The message must include a fix.
    expect(found?.message).toMatch(/^.+\. (Choose|Did you mean|Give|List|Put|Remove|Run|Set|Use|Write) .+[.?]$/s);
  });

  it('with a password in an ACL rule, which the error does not repeat', () => {
    for (const rule of ['>hunter2', '<hunter2', '#hunter2', '!hunter2']) {
      const auth = Auth.fromSecret(undefined, withUsers({ name: 'shop', commands: [rule] }));
      const [found] = resolve(auth).violations ?? [];
      expect(found?.message).toMatch(/must not contain a password/);
      expect(found?.message).not.toContain('hunter2');
    }
  });

  it('with users and an ExternalSecret that has no property', () => {
    const auth = Auth.externalSecret({ store: { name: 'vault' }, remoteKey: 'redis', ...withUsers(shop) });
    expect(resolve(auth).violations?.[0]?.message).toMatch(/such as 'property: password'/);
  });
});

it.each([
  [{}],
  [{ keys: ['shop:*', '%R~prices:*', '%W~log:*', '%RW~x'], channels: ['shop:*'] }],
  [{ commands: ['-@all', '+@read', '+config|get', '-client|kill', '+json.get', '+@admin'] }],
  [{ secret: { name: 'shop-redis' } }],
  [{ secret: { name: 'shop-redis', key: 'redis' } }],
  [{ secret: { key: 'other' } }],
] as const)('a user may have %o', (props) => {
  expect(resolve(Auth.fromSecret(undefined, withUsers({ name: 'shop', ...props }))).violations).toBeUndefined();
});

test('errors in a topology file include the position', () => {
  const text = 'auth:\n  secret: {}\n  users:\n    - { name: shop }\n    - name: agent\n';
  expect(() => parseTopology('cache.yaml', text)).toThrow(/5:\d+: .*must not be one of default, agent/);
  const unknown = 'auth:\n  secret: {}\n  users:\n    - { name: shop, key: "a" }\n';
  expect(() => parseTopology('cache.yaml', unknown)).toThrow(/did you mean 'keys'\?/);
});

describe.each(['keys', 'channels'] as const)("a pattern that matches another user's %s", (prop) => {
  const violationsOf = (own: readonly string[], other: string) => {
    const users = [
      { name: 'shop', keys: ['a'], [prop]: own },
      { name: 'blog', keys: ['b'], [prop]: [other] },
    ];
    return resolve(Auth.fromSecret(undefined, { users })).violations ?? [];
  };

  it.each([
    ['shop*', 'shopping:*'],
    ['team1*', 'team10'],
    ['*shop*', 'workshop:*'],
    ['shop?*', 'shops:{a}:*'],
    ['app:1*', 'app:12:*'],
  ])('is rejected if that looks like an accident: %s and %s', (own, other) => {
    expect(violationsOf([own], other)).toEqual([
      {
        path: ['auth', 'users', 0, prop, 0],
        message: expect.stringContaining(`matches '${other}' of the user 'blog'`),
      },
    ]);
  });

  it.each([
    [['shop:*'], 'shop:public:*'],
    [['shop:*'], 'shop:*'],
    [['*'], 'blog:*'],
    [['shop*'], '*'],
    [['shop*', 'shopping:*'], 'shopping:*'],
    [['{shop}*'], '{shop}:public:*'],
  ])('is accepted if that is deliberate: %j and %s', (own, other) => {
    expect(violationsOf(own, other)).toEqual([]);
  });
});
