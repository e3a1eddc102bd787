import { join } from 'node:path';
import type { RuntimeChanges } from '../../../contract/conditions.js';
import { USER_PREFIX } from '../../../redis/internal-users.js';
import { isList } from '../../../redis/outcome.js';
import { fieldsOf } from '../../../redis/sentinel.js';
import { readText, replaceFile } from '../common/files.js';
import type { Link } from '../connections/link.js';
import { isGuarded } from './decide/settings.js';
import { maxmemoryBeforeLowering } from './fragmentation-guard.js';

const BASELINE_FILE = 'server-baseline.json';

/** The settings that are not compared, in addition to the guarded ones. */
const IGNORED_SETTINGS = [
  // The agent and the programs that copy data change these settings.
  /^(activedefrag$|repl-diskless-sync-|tls-.*-file$|shutdown-on-sigterm$|(master|primary)user$)/,
  /^replica(of|-priority|-announce-ip|-serve-stale-data)$/,
  // Reading the status needs no password, so it must not contain one.
  /pass|auth|secret|token/,
  // CONFIG GET also lists these older names of other settings.
  /slave|ziplist|^lua-time-limit$/,
];

/** The users and settings of one server process. */
interface Configuration {
  readonly run: string;
  readonly users: readonly string[];
  readonly settings: Readonly<Record<string, string>>;
}

/**
 * Finds the ACL users and settings that clients have added or changed since the server started. Neither is replicated, so
 * an application that depends on them breaks at the next failover.
 *
 * The first reading of each server process is the baseline, because `redis.conf` omits the defaults and a Sentinel can
 * make the server rewrite that file. The baseline is kept on the memory volume, so that it survives a restart of the agent.
 *
 * @param run the ID of the server process
 * @param managed the users that the agent itself has added
 * @returns undefined if the server does not reply
 * @throws Error if the baseline cannot be saved
 */
export async function readRuntimeChanges(
  link: Link,
  runDir: string,
  run: string,
  managed: { readonly names: readonly string[] },
): Promise<RuntimeChanges | undefined> {
  const current = await readConfiguration(link, run);
  if (!current) return undefined;
  const baseline = baselineFor(current, join(runDir, BASELINE_FILE));
  const maxmemory = `${maxmemoryBeforeLowering(runDir, run) ?? current.settings.maxmemory}`;
  return {
    users: current.users.filter((name) => !baseline.users.includes(name) && !managed.names.includes(name)),
    settings: Object.entries({ ...current.settings, maxmemory })
      .map(([setting, found]) => ({ setting, found, expected: baseline.settings[setting] ?? found }))
      .filter(({ found, expected }) => found !== expected),
  };
}

async function readConfiguration(link: Link, run: string): Promise<Configuration | undefined> {
  const [users, config] = await Promise.all([link.replyTo(['ACL', 'USERS']), link.replyTo(['CONFIG', 'GET', '*'])]);
  if (!users || !config || !isList(users)) return undefined;
  const isCompared = (name: string) => !isGuarded(name) && !IGNORED_SETTINGS.some((pattern) => pattern.test(name));
  return {
    run,
    // The agent adds a user for each epoch, and a migration adds users for its fence.
    users: users.map(String).filter((name) => !name.startsWith('replica:') && !name.startsWith(USER_PREFIX)),
    settings: Object.fromEntries([...fieldsOf(config)].filter(([name]) => isCompared(name))),
  };
}

function baselineFor(current: Configuration, path: string): Configuration {
  const saved = JSON.parse(readText(path) ?? 'null') as Configuration | null;
  if (saved?.run === current.run) return saved;
  replaceFile(path, JSON.stringify(current));
  return current;
}
