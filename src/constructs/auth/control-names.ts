// ACL rules that keep applications away from the channels and the key that control failovers.
import { CONFIRM_CHANNEL, STAMP_KEY } from '../../contract/agent-keys.js';

/**
 * The Pub/Sub channel that Sentinels use on each server to announce themselves and the master. Sentinels trust every
 * message on this channel.
 */
export const HELLO_CHANNEL = '__sentinel__:hello';

/** The channels on which only Sentinels and agents may publish. */
const CONTROL_CHANNELS: readonly string[] = [HELLO_CHANNEL, CONFIRM_CHANNEL];

/** The names by which an ACL rule can refer to PUBLISH: the command itself and its categories. */
const PUBLISH_NAMES = ['publish', '@all', '@pubsub', '@fast'];

/** Whether these ACL rules, applied in order, allow PUBLISH. */
export function allowsPublish(commands: readonly string[]): boolean {
  const rules = commands.filter((rule) => PUBLISH_NAMES.includes(rule.slice(1)));
  return rules.at(-1)?.startsWith('+') ?? false;
}

/**
 * Returns ACL rules that allow PUBLISH on all channels except `CONTROL_CHANNELS`.
 *
 * ACLs cannot deny a channel, so the rules list patterns that match all other channels. An ACL selector applies these
 * patterns only to PUBLISH. Other commands keep `&*`, because `PSUBSCRIBE` needs it to accept arbitrary patterns.
 */
export function publishExceptControlChannels(): string[] {
  const patterns = complementOf(CONTROL_CHANNELS, '').map((pattern) => `&${pattern}`);
  return ['-publish', `(+publish ${patterns.join(' ')})`];
}

/** Splits a user's key pattern, such as `%R~shop:*`, into its permissions (`R`, `W` or `RW`) and its glob pattern. */
export function parseKeyPattern(pattern: string): { readonly access: string; readonly glob: string } {
  const [prefix = '', access = 'RW'] = /^%(R|W|RW)~/.exec(pattern) ?? [];
  return { access, glob: pattern.slice(prefix.length) };
}

/**
 * Returns the ACL rules for one of a user's key patterns. For the pattern `*`, write access excludes `STAMP_KEY`. Agents
 * record the replication position in that key, so a forged value could get a stale replica promoted. Read access keeps
 * the literal `*`, which `SORT … BY` and search modules require.
 */
export function keyRules(pattern: string): string[] {
  const { access, glob } = parseKeyPattern(pattern);
  const sign = access === 'RW' ? '~' : `%${access}~`;
  if (glob !== '*' || access === 'R') return [sign + glob];
  // None of these patterns matches the key whose name is the empty string, so an empty pattern is added for it.
  const writable = [...complementOf([STAMP_KEY], ''), ''].map((other) => sign + other);
  return access === 'RW' ? ['%R~*', ...writable] : writable;
}

/** Returns the channel pattern that a key pattern implies. Only read and write access implies one. */
export function channelOf(keyPattern: string): string | undefined {
  const { access, glob } = parseKeyPattern(keyPattern);
  return access === 'RW' ? glob : undefined;
}

/** Whether one of these key patterns gives this access to all keys. */
export function coversAllKeys(keyPatterns: readonly string[], wanted: 'R' | 'W'): boolean {
  return keyPatterns.map(parseKeyPattern).some(({ access, glob }) => glob === '*' && access.includes(wanted));
}

/**
 * Whether a key pattern lets the user write `STAMP_KEY`, the key in which agents record the replication position. The
 * result is false for `*`, because `keyRules()` excludes that key from `*`.
 */
export function allowsWritingStamp(pattern: string): boolean {
  const { access, glob } = parseKeyPattern(pattern);
  return access !== 'R' && glob !== '*' && matches(glob, STAMP_KEY);
}

/**
 * Returns glob patterns that together match all names that start with `prefix`, except those in `names`. Each of
 * `names` must start with `prefix`.
 */
function complementOf(names: readonly string[], prefix: string): string[] {
  if (names.includes(prefix)) return [`${prefix}?*`];
  const nextCharacters = [...new Set(names.map((name) => name.charAt(prefix.length)))];
  const longer = nextCharacters.flatMap((character) => {
    const branch = names.filter((name) => name.startsWith(prefix + character));
    return complementOf(branch, prefix + character);
  });
  return [`${prefix}[^${nextCharacters.join('')}]*`, ...(prefix === '' ? [] : [prefix]), ...longer];
}

/** The first control channel that a Redis glob pattern matches, or undefined. */
export function controlChannelMatching(pattern: string): string | undefined {
  return CONTROL_CHANNELS.find((channel) => matches(pattern, channel));
}

/**
 * Whether a Redis glob pattern matches a name. It does not backtrack, so a pattern with many `*` cannot take
 * exponential time.
 */
export function matches(glob: string, name: string): boolean {
  // Redis also accepts a character class that is never closed.
  const tokens = glob.match(/\[(?:\\.|[^\]])*\]?|\\.|./gs) ?? [];
  let positions = [0];
  for (const token of tokens) {
    const [first] = positions;
    if (first === undefined) return false;
    positions =
      token === '*'
        ? Array.from({ length: name.length - first + 1 }, (_, index) => first + index)
        : positions.filter((at) => at < name.length && accepts(token, name.charAt(at))).map((at) => at + 1);
  }
  return positions.includes(name.length);
}

function accepts(token: string, character: string): boolean {
  if (token === '?') return true;
  if (!token.startsWith('[')) return token.at(-1) === character;
  const isNegated = token.startsWith('[^');
  const members = token.slice(isNegated ? 2 : 1).match(/\\.|[^\]]-.|./gs) ?? [];
  const isListed = members.some((member) => {
    if (member.length < 3) return member.at(-1) === character;
    const [low = '', high = ''] = [member.charAt(0), member.charAt(2)].sort();
    return low <= character && character <= high;
  });
  return isListed !== isNegated;
}
