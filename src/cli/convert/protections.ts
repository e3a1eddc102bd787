// Several charts have no password, volume or TLS by default. `convert` follows such a default only if it is certain.

import type { TopologyDraft } from './draft.js';
import type { SourceFile } from './source.js';
import type { SourceFormat } from './source-format.js';

/** The temporary values with which a format's `prepare` turns a protection off, and the keys that could turn it on. */
const DEFAULTS = [
  {
    off: '$noPassword',
    key: 'auth',
    what: 'password',
    pattern: /auth(?!Clients)|passw|acl|(existing|redis)Secret/i,
  },
  { off: '$noVolume', key: 'persistence', what: 'volume', pattern: /persist|storage|volumeClaim/i },
] as const;

/** Matches the directives, flags and variables that set a password past a chart's own keys. */
const PASSWORD_SETTING = /\b(requirepass|aclfile|(REDIS|VALKEY)_PASSWORD)(?!": *(""|null))/;
/** Matches the keys that turn a password or the volumes on or off. */
const SWITCH = /^(auth|\w+\.enabled)$/;
/** Matches the keys of other components than the servers. */
const OTHER_COMPONENT = /(^|\.)(sentinel|haproxy|exporter|redisExporter|metrics)\b|^RedisSentinel\b/;
/** Matches the reasons for which a key that is not converted certainly changes nothing. */
const NO_EFFECT = /^(not needed|unchanged)|so the key had no effect$/;

/** Returns the format by which to read the values. If they are partial, a section without `enabled` may be on. */
export function formatOf({ format, isPartial }: SourceFile): SourceFormat {
  const mayBeOn = (section: string) => isPartial && ['auth', 'persistence', 'dataStorage'].includes(section);
  return { ...format, offByDefault: format.offByDefault.filter((section) => !mayBeOn(section)) };
}

/**
 * Keeps the password, the volumes and TLS if a key that was not understood may turn them on.
 * @throws Error if only the default of a guessed format would turn one off
 */
export function keepProtections(draft: TopologyDraft, { format, values, isGuess, isPartial }: SourceFile): void {
  const [setting] = PASSWORD_SETTING.exec(JSON.stringify(values)) ?? [];
  if (setting && (draft.get('$auth') === 'none' || draft.get('$noPassword'))) {
    for (const off of ['$auth', '$noPassword']) draft.drop(off, `${setting} may set a password anyway`);
    draft.notes.push(
      `the topology has a password, because ${setting} may set one; if there was none, set \`auth: none\``,
    );
  }
  const unclear = [...draft.notTaken].flatMap(([key, reason]) =>
    NO_EFFECT.test(reason) || OTHER_COMPONENT.test(key) ? [] : key,
  );
  for (const { off, key, what, pattern } of DEFAULTS) {
    if (!draft.get(off) || draft.keysOf(off).length > 0) continue;
    if (isGuess) {
      throw new Error(
        `These values may be ${format.title}, which has no ${what} by default. If so, use --from ${format.id}. Otherwise, write the topology by hand, starting with the command init.`,
      );
    }
    const isSwitchedOff = [...draft.taken.keys()].some((one) => SWITCH.test(one) && pattern.test(one));
    const cause = isPartial && !isSwitchedOff ? 'values outside this file' : unclear.find((one) => pattern.test(one));
    if (cause === undefined) continue;
    draft.drop(off);
    draft.notes.push(
      `the topology has a ${what}, because ${cause} may set one; if there was none, set \`${key}: none\``,
    );
  }
  if (unclear.some((key) => /(^|\.)tls(\.enabled|Port)?$/i.test(key))) draft.setDefault('$tls', true);
}
