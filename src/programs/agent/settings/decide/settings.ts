import type { ChangedSetting } from '../../../../contract/agent-status.js';

/** Values of settings, by name. */
export type SettingValues = ReadonlyMap<string, string>;

/** The server settings that the topology's guarantees depend on, each with its default if redis.conf omits it. */
const SERVER_DEFAULTS: Readonly<Record<string, string>> = {
  'min-replicas-to-write': '0',
  'min-replicas-max-lag': '10',
  appendonly: 'no',
  appendfsync: 'everysec',
  'no-appendfsync-on-rewrite': 'no',
  'latency-tracking': 'yes',
  'maxmemory-policy': 'noeviction',
  'replica-read-only': 'yes',
  'replica-announced': 'yes',
  'replica-ignore-disk-write-errors': 'no',
  'repl-diskless-load': 'disabled',
  'repl-backlog-ttl': '3600',
};

/** The setting that determines what a replica does if a replicated command fails. It is part of the server's role. */
export const ON_REJECTION = 'propagation-error-behavior';

export function onRejectionValue(skipsRejected: boolean): string {
  return skipsRejected ? 'ignore' : 'panic-on-replicas';
}

/** Whether the agent restores this setting of the server if a client changes it. */
export function isGuarded(setting: string): boolean {
  return setting === ON_REJECTION || Object.hasOwn(SERVER_DEFAULTS, setting);
}

export const DOWN_AFTER = 'down-after-milliseconds';

/** Returns the values from `redisConf` that the server must keep, because the topology's guarantees depend on them. */
export function expectedServerSettings(redisConf: string): SettingValues {
  const expected = new Map(Object.entries(SERVER_DEFAULTS));
  for (const [, name = '', value = ''] of redisConf.matchAll(/^(\S+) "?([^\s"]+)"?$/gm)) {
    if (expected.has(name)) expected.set(name, value.toLowerCase());
  }
  return expected;
}

/** Returns the settings that `SENTINEL MASTER` must report, according to `sentinelConf` and `quorum`. */
export function expectedSentinelSettings(sentinelConf: string, quorum: number): SettingValues {
  const expected = new Map([['quorum', String(quorum)]]);
  const lines = /^sentinel (failover-timeout|parallel-syncs) \S+ (\d+)$/gm;
  for (const [, name = '', value = ''] of sentinelConf.matchAll(lines)) expected.set(name, value);
  return expected;
}

/** The settings whose value is not the expected one. A setting that the engine does not report is skipped. */
export function changedSettings(expected: SettingValues, actual: SettingValues): ChangedSetting[] {
  return [...expected].flatMap(([setting, value]) => {
    const found = actual.get(setting) ?? value;
    return found === value ? [] : [{ setting, found, expected: value }];
  });
}
