import {
  type CopyPosition,
  KEY_COUNT_PREFIX,
  type KeyCountPlan,
  type LaterWrites,
  type VolumeSummary,
} from '../../contract/recovery.js';
import { keysIn } from '../../redis/info.js';
import type { Kubectl } from '../shared/kubectl.js';
import type { Target } from '../shared/target.js';
import { observeRunning, runInAgent } from '../status/agents.js';
import type { SurveyedPod } from './copies.js';
import limitMemoryScript from './limit-memory.sh';

/** The time to read or load a volume depends on the amount of data. */
export const NO_TIMEOUT = { timeout: Number.POSITIVE_INFINITY };

/** Matches the output of a server that has reached its memory limit. */
const OUT_OF_MEMORY = /out of memory|Can't initialize Background Jobs|cannot allocate/i;
/** A server cannot even start with less memory than this. */
const MIN_COUNT_BYTES = 64 * 2 ** 20;

export interface VolumeSurvey {
  readonly kubectl: Kubectl;
  readonly pods: readonly SurveyedPod[];
  /** The options for the agent's subcommand. */
  readonly flags: readonly string[];
}

/**
 * Reads the volume of every server. If there is no master, it also counts the keys that no server has loaded, and the
 * writes by which a damaged copy is ahead.
 */
export async function surveyVolumes(
  { name, kubectl }: Pick<Target, 'name' | 'kubectl'>,
  flags: readonly string[] = [],
): Promise<VolumeSurvey> {
  const servers = (await observeRunning(name, kubectl)).filter(({ component }) => component === 'server');
  const describe = async ({ name: pod, agent }: (typeof servers)[number], masterOffset = 0): Promise<SurveyedPod> => {
    if (!agent) return { name: pod, problem: `${pod}: The agent does not reply.` };
    return runInAgent<VolumeSummary>(
      kubectl,
      pod,
      ['recover', 'describe', `${masterOffset}`, ...flags],
      NO_TIMEOUT,
    ).then(
      (volume) => ({ name: pod, volume }),
      ({ message }: Error) => ({ name: pod, problem: message }),
    );
  };
  // Even an idle master's offset grows. A replica that is in sync has reached it only if the master is read first.
  const master = servers.find(({ agent: { known } = {} }) => known?.servers[known.plan.me]?.info?.role === 'master');
  const first = master && (await describe(master));
  const offset = first?.volume?.data?.stream?.offset;
  const pods = await Promise.all(servers.map((pod) => (first && pod === master ? first : describe(pod, offset))));
  const length = Math.max(0, ...pods.map(({ volume }) => volume?.servers ?? 0));
  for (const pod of Array.from({ length }, (_, ordinal) => `${name}-${ordinal}`))
    if (!pods.some((one) => one.name === pod)) pods.push({ name: pod, problem: `${pod}: The pod does not exist.` });
  const survey = { kubectl, pods, flags };
  if (pods.some(({ volume }) => volume?.server === 'master')) return survey;
  return {
    ...survey,
    pods: await Promise.all(pods.map(async (pod) => withKeys(survey, await withLaterWrites(survey, pod)))),
  };
}

async function withLaterWrites({ kubectl, pods, flags }: VolumeSurvey, pod: SurveyedPod): Promise<SurveyedPod> {
  const { damage, mark, sourceMark } = pod.volume?.data ?? {};
  // A standby's files have only the active site's stamps, whose epochs are not those of this topology.
  const endFor = (other: SurveyedPod) => (sourceMark ? other.volume?.data?.sourceMark : endOf(other));
  const others = pods.filter((other) => other !== pod && other.volume?.data && endFor(other));
  if (damage !== 'inside' || !(mark ?? sourceMark) || others.length === 0) return pod;
  const step = ['recover', 'count-writes', JSON.stringify(others.map(endFor)), ...flags];
  try {
    const counts = await runInAgent<LaterWrites[]>(kubectl, pod.name, step, NO_TIMEOUT);
    return { ...pod, laterWrites: Object.fromEntries(others.map(({ name }, index) => [name, counts[index]])) };
  } catch (error) {
    return { ...pod, problem: `The writes could not be counted on ${(error as Error).message}` };
  }
}

/** Returns the latest position at which a pod's data may end. */
function endOf({ volume }: SurveyedPod): CopyPosition {
  const { epoch = 0, stream, isLive, mark } = volume?.data ?? {};
  if (stream && isLive) return { epoch, offset: stream.offset, bytes: 0 };
  return { offset: Number.MAX_SAFE_INTEGER, bytes: 0, ...mark, epoch };
}

async function withKeys(survey: VolumeSurvey, pod: SurveyedPod): Promise<SurveyedPod> {
  const { name, volume } = pod;
  if (!volume?.data || volume.data.keys !== undefined) return pod;
  try {
    const { keys } = await countKeys(survey, name);
    if (keys === undefined) throw new Error(`${name}: The container has too little free memory.`);
    return { ...pod, volume: { ...volume, data: { ...volume.data, keys } } };
  } catch (error) {
    return { ...pod, problem: `The keys could not be counted on ${(error as Error).message}` };
  }
}

/**
 * Loads a pod's data files, or its kept copy `copy`, into a second server.
 * @returns no `keys` if the data does not fit beside that of the running server
 * @throws Error if the engine rejects the files
 */
export async function countKeys({ kubectl, flags }: VolumeSurvey, pod: string, copy?: string) {
  try {
    const step = ['recover', 'prepare-count', ...(copy ? [copy] : []), ...flags];
    const { command, memoryLimit, findings } = await runInAgent<KeyCountPlan>(kubectl, pod, step, NO_TIMEOUT);
    if (memoryLimit !== undefined && memoryLimit < MIN_COUNT_BYTES) return { findings };
    const limit = memoryLimit
      ? ['sh', '-c', limitMemoryScript, 'limit-memory.sh', `${Math.floor(memoryLimit / 1024)}`]
      : [];
    const { stdout, stderr } = await kubectl.attempt(
      ['exec', pod, '-c', 'redis', '--', ...limit, ...command],
      NO_TIMEOUT,
    );
    const [, keyspace] = stdout.split(`${KEY_COUNT_PREFIX} # Keyspace`);
    if (keyspace !== undefined) return { findings, keys: keysIn(keyspace) };
    if (memoryLimit && OUT_OF_MEMORY.test(stdout + stderr)) return { findings };
    throw new Error(`${pod}: ${(stdout || stderr).trim().split('\n').at(-1)}`);
  } finally {
    await runInAgent(kubectl, pod, ['recover', 'end-count']);
  }
}
