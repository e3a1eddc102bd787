// Elects a server, and compares the result with the announcement. `recover`, `promote --force` and `cutover --force` share this.

import type { CopySummary, ElectedData, ElectionResult } from '../../contract/recovery.js';
import { ordinalOf, runInAgent } from '../status/agents.js';
import { missingPods, type SurveyedPod } from './copies.js';
import { bestPod, whyUnranked } from './ranking.js';
import { NO_TIMEOUT, type VolumeSurvey } from './survey.js';
import { describePods } from './table.js';

interface Announced extends Pick<CopySummary, 'keys' | 'stream' | 'isLive'> {
  /** Whether the data is a kept copy, which a server loads only in a forced election. */
  readonly isKeptCopy?: boolean;
}

export interface Candidate {
  readonly pod: SurveyedPod;
  readonly announced: Announced;
  /** The agent's step that makes the election choose the pod. Undefined if the election needs no help. */
  readonly step?: readonly string[];
}

export function candidateOf({ pods }: VolumeSurvey, pod: SurveyedPod): Candidate {
  const { data, state = '', isWritable } = pod.volume ?? {};
  // Servers that have kept running have exact positions, which may still advance until the promotion.
  const isExact = data ? data.isLive && pod === bestPod(pods) : !pods.some(({ volume }) => volume?.data);
  return { pod, announced: data ?? { keys: 0 }, step: !isWritable && isExact ? undefined : ['choose', state] };
}

/**
 * Makes the candidate the master, and returns a sentence about the result.
 * @param makeWritable promotes a read-only topology
 * @throws Error if the master does not have the announced data
 */
export async function elect(
  { kubectl, pods, flags }: VolumeSurvey,
  { pod, announced, step }: Candidate,
  makeWritable?: () => Promise<unknown>,
): Promise<string> {
  const run = <T>(name: string, ...words: string[]) => runInAgent<T>(kubectl, name, ['recover', ...words], NO_TIMEOUT);
  const epoch = step ? await run<number>(pod.name, ...step, ...flags) : pod.volume?.epoch;
  await makeWritable?.().catch(async (error: Error) => {
    // The request also expires by itself, so the first error is the one to report.
    if (step) await Promise.allSettled([run(pod.name, 'withdraw')]);
    throw error;
  });
  const result = await run<ElectionResult>(pod.name, 'result', `${epoch}`, ...(step ? ['--chosen'] : [])).catch(
    (error: Error) => {
      if (error.message.includes('No master was elected')) throw error;
      throw new Error(
        `${error.message}\nThe promotion may still take effect. Run 'cdkrs recover --check' to see the result.`,
      );
    },
  );
  const master = pods.find(({ name }) => ordinalOf(name) === result.master)?.name ?? pod.name;
  if (step && master !== pod.name)
    throw new Error(`${master} was elected instead of ${pod.name}. Run 'cdkrs recover --check' to see the data.`);
  const { data } = master === pod.name ? result : await run<ElectionResult>(master, 'result', `${epoch}`);
  return compareResult(master, announced, data);
}

/** Returns a sentence about the result. Throws if the master has other data than announced. */
export function compareResult(master: string, announced: Announced, elected: ElectedData | undefined): string {
  const result = `${master} was elected with ${elected?.keys ?? 'an unknown number of'} keys`;
  if (announced.isKeptCopy && elected && elected.forcedIn !== elected.epoch)
    throw new Error(`${result}, but by a failover, so the copy was not loaded. Run the command again.`);
  if (announced.keys === undefined) return `${result}.`;
  if (elected?.keys === announced.keys) return `${result}, as announced.`;
  const [before, after] = [announced.stream, elected?.stream];
  if (announced.isLive && before && before.id === after?.id && after.offset > before.offset)
    return `${result}: the announced data, and the writes that have arrived since.`;
  throw new Error(`${result}, but ${announced.keys} were announced. Check the data before you delete any kept copy.`);
}

/**
 * Prints the table for the forced promotion of a read-only topology, and returns the server that loses least.
 * @returns undefined if the topology is writable already, or if no volume can be read
 */
export function announceBest(survey: VolumeSurvey, report: (line: string) => void): Candidate | undefined {
  const { pods } = survey;
  const readOnly = pods.find(({ volume }) => volume?.isWritable === false);
  if (!readOnly && pods.some(({ volume }) => volume)) return undefined;
  for (const line of describePods(pods)) report(line);
  if (!readOnly) {
    report('Warning: no volume could be read, so the result will not be checked.');
    return undefined;
  }
  const best = pods.some(({ volume }) => volume?.data) ? bestPod(pods) : readOnly;
  if (!best) throw new Error(`${whyUnranked(pods)} Choose one with 'cdkrs recover --writable'.`);
  const missing = missingPods(pods);
  if (missing) report(`Warning: ${missing} may have newer data. If that data can return soon, waiting is better.`);
  const candidate = candidateOf(survey, best);
  report(`${best.name} loses least, and has ${candidate.announced.keys ?? 'an unknown number of'} keys.`);
  return candidate;
}
