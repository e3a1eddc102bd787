import { delimiter, dirname } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it, onTestFinished } from 'vitest';
import type { Rehearsal } from '../../../src/cli/rehearse/rehearsal.js';
import type { Writer, WriterOptions } from '../../../src/cli/rehearse/writer.js';
import { parseAgentStatus } from '../../../src/contract/agent-status.js';
import type { RedisSentinelProps } from '../../../src/index.js';
import { Engine, Profile } from '../../../src/index.js';
import { acknowledged, masterTerms } from '../../integration/topology/support/master-terms.js';
import { rehearsed } from '../../integration/topology/support/rehearsed.js';
import { hasEngine } from '../../support/agent/engine.js';
import { assertEqualCopies } from '../../support/audit/rehearsal.js';
import { isLong } from '../../support/long.js';
import { canRunMachines, Machines } from '../../support/machines/machines.js';

export const PROFILES = {
  async: Profile.ASYNC,
  durable: Profile.DURABLE,
  cache: Profile.CACHE,
};
type ProfileName = keyof typeof PROFILES;
export const ENGINES = ['redis', 'valkey'] as const;
type EngineName = (typeof ENGINES)[number];

export const PERSISTENT_PROFILES = ['async', 'durable'] as const;
export const ALL_PROFILES = [...PERSISTENT_PROFILES, 'cache'] as const;

/** How soon writes must resume after one member's fault. FAULT_SLACK relaxes this on a busy machine. */
const RESUME_WITHIN_MS = 10_000 * Number(process.env.FAULT_SLACK ?? 1);

const EXTRA_SERVERS = process.env.ENGINES?.split(delimiter) ?? [];
export const SEARCH_PATH = [...EXTRA_SERVERS.map(dirname), process.env.PATH].join(delimiter);

interface Matrix {
  /** The profiles to which the test applies. With LONG=yes, each runs on both engines. */
  readonly profiles: readonly ProfileName[];
  /** The combination that also runs without LONG=yes. @default - none */
  readonly always?: `${ProfileName} on ${EngineName}`;
  readonly writer?: WriterOptions;
  readonly props?: RedisSentinelProps;
}

/** A healthy topology under light writes. */
export interface Trial {
  readonly profile: ProfileName;
  readonly machines: Machines;
  readonly rehearsal: Rehearsal;
  /** The master at the start. */
  readonly master: string;
  readonly replicas: readonly [string, string];
  readonly writer: Writer;
}

/** Defines a test for each combination of a profile and an engine. The report includes each test's longest outage. */
export function itOnMachines(name: string, matrix: Matrix, body: (trial: Trial) => Promise<void>): void {
  for (const engine of ENGINES) {
    for (const profile of matrix.profiles) {
      const combination = `${profile} on ${engine}`;
      if (!isLong && combination !== matrix.always) continue;
      it.runIf(canRun(engine))(`${name} (${combination})`, async ({ annotate }) => {
        const trial = await startTrial(profile, engine, matrix.writer, matrix.props);
        await body(trial);
        await annotate(`longest time without a write: ${Math.round(trial.writer.gapMs())} ms`);
      });
    }
  }
}

/** Whether the engine is installed, and this process may inject the faults. */
export function canRun(engine: EngineName): boolean {
  return (EXTRA_SERVERS.some((path) => path.endsWith(`${engine}-server`)) || hasEngine(engine)) && canRunMachines();
}

/** Starts a topology and its writer. Both are stopped when the test finishes. */
export async function startTrial(
  profile: ProfileName,
  engine: EngineName,
  options?: WriterOptions,
  props?: RedisSentinelProps,
): Promise<Trial> {
  const rehearsal = await rehearsed(
    { profile: PROFILES[profile], engine: Engine[engine](), ...props },
    { searchPath: SEARCH_PATH },
  );
  const machines = new Machines(rehearsal);
  onTestFinished(() => machines.close());
  await machines.start();
  const master = await rehearsal.healthy();
  const replicas = rehearsal.servers.filter((pod) => pod !== master) as [string, string];
  const writer = rehearsal.writer({
    writers: 2,
    perSecond: 20,
    timeoutMs: 2000,
    ...options,
  });
  // These writes take the 3 s after which fast node loss detection trusts a master.
  await acknowledged(rehearsal, writer, 120);
  return { profile, machines, rehearsal, master, replicas, writer };
}

/** Waits until a server other than the first master acknowledges a write. */
export function untilReplaced({ rehearsal, writer, master }: Trial, timeoutMs = RESUME_WITHIN_MS): Promise<void> {
  const message = () => `no other server than ${master} has acknowledged a write: ${writer.lastError}`;
  return rehearsal.until(() => writer.acks.at(-1)?.server !== master, message, { timeoutMs });
}

/** Waits until any server acknowledges another write. */
export function untilWritesResume({ rehearsal, writer }: Trial): Promise<void> {
  const before = writer.acks.length;
  const message = () => `no write was acknowledged: ${writer.lastError}`;
  return rehearsal.until(() => writer.acks.length > before, message, { timeoutMs: RESUME_WITHIN_MS });
}

/** Lets the writer run for `ms` milliseconds, and expects that its writes still succeed afterwards. */
export async function keepsWriting(trial: Trial, ms: number): Promise<void> {
  await sleep(ms);
  await untilWritesResume(trial);
}

/** Waits until a server's INFO has these values. */
export function untilInfo({ rehearsal }: Trial, pod: string, values: Record<string, string>): Promise<void> {
  const matches = async () => {
    const info = await rehearsal.view.info(pod, 'default');
    return Object.entries(values).every(([field, value]) => info[field] === value);
  };
  return rehearsal.until(matches, `${pod} does not report ${JSON.stringify(values)}`, { everyMs: 100 });
}

/** Waits until a pod's agent reports the condition. */
export function untilCondition({ rehearsal }: Trial, pod: string, condition: string): Promise<void> {
  const { addressOf, agentPort } = rehearsal.endpoints;
  const isReported = async () => {
    const page = await fetch(`http://${addressOf(pod)}:${agentPort}/status?refresh`, {
      signal: AbortSignal.timeout(5000),
    });
    return parseAgentStatus(await page.text())?.conditions?.some(({ type }) => type === condition) === true;
  };
  return rehearsal.until(isReported, `${pod} does not report ${condition}`, { everyMs: 500 });
}

/** Waits until the topology is healthy and accepts writes. Then stops the writer, audits the copies, and returns the writer's report. */
export async function recovered({ rehearsal, writer }: Trial) {
  await rehearsal.healthy();
  await acknowledged(rehearsal, writer, 20);
  const report = await writer.report();
  await assertEqualCopies(rehearsal);
  return { ...report, masters: masterTerms(writer.acks) };
}

/** Expects that the master has never changed, and that no write has failed. */
export async function expectNoAlarm(trial: Trial): Promise<void> {
  expect(await recovered(trial), trial.profile).toMatchObject({ masters: [trial.master], lost: 0 });
  expect(trial.writer.lastError, trial.profile).toBe('none');
}

/**
 * Expects a recovery with one change of master, which has lost only the old master's unprotected writes.
 * @returns the number of lost writes
 */
export async function expectOneFailover(trial: Trial): Promise<number> {
  const { masters, lost, lostConfirmed, lostWrites } = await recovered(trial);
  expect(masters).toEqual([trial.master, expect.toBeOneOf([...trial.replicas])]);
  expect(lostWrites.filter(({ server }) => server !== trial.master)).toHaveLength(0);
  expect(trial.profile === 'durable' ? lost : lostConfirmed).toBe(0);
  return lost;
}
