import type { EventName } from '../../src/contract/agent-events.js';
import type { ModelEvent, Note } from '../model/environment.js';
import type { FaultResult } from './scenario-run.js';
import type { Shape } from './shape.js';

export interface TimedNote {
  readonly at: number;
  readonly note: Note;
}

interface Promotion {
  readonly server: string;
  readonly by: string;
  readonly at: number;
}

/** Explains in a few sentences why writes were interrupted and why any were lost, based on the run's log. */
export function explainRun(shape: Shape, result: FaultResult, notes: readonly TimedNote[]): string {
  const faultIndex = notes.findIndex(({ note: [who] }) => who === 'FAULT');
  const after = faultIndex < 0 ? [] : notes.slice(faultIndex);
  const began = after[0]?.at ?? 0;
  const promotion = findPromotion(after);
  const parts = [
    promotion ? explainFailover(shape, after, promotion, began) : explainNoFailover(shape, result, after),
    ...(promotion ? explainRecovery(shape, result, promotion.at - began) : []),
    ...explainLoss(shape, result, after),
  ];
  return parts.join(' ');
}

/** Returns the first promotion in the log, and the process that ordered it. */
function findPromotion(notes: readonly TimedNote[]): Promotion | undefined {
  const [found] = eventsIn(notes, 'became-master');
  if (found === undefined) return undefined;
  const { who: server, at } = found;
  const order = eventsIn(notes, 'promotion-ordered').findLast((one) => one.at <= at && one.fields.server === server);
  return { server, by: order?.who ?? 'a Sentinel', at };
}

function eventsIn(notes: readonly TimedNote[], name: EventName | ModelEvent['name']) {
  return notes.flatMap(({ at, note: [who, what, event] }) =>
    event?.name === name ? [{ at, who, what, fields: event.fields ?? {} }] : [],
  );
}

function explainFailover(
  shape: Shape,
  notes: readonly TimedNote[],
  { server, by, at }: Promotion,
  began: number,
): string {
  const took = seconds(at - began);
  const before = notes.filter((one) => one.at <= at);
  const moved = eventsIn(notes, 'switchover-completed').find((one) => one.at >= at);
  if (moved)
    return `${moved.who} switched over to ${server}: writes were paused for ${moved.fields.writesPausedMs} ms.`;
  const hasRestarted = eventsIn(before, 'start-master').some(({ who }) => who === by);
  if (hasRestarted) return `No replica was promoted. ${server} came back as master ${took} after the fault.`;
  const [ended] = eventsIn(before, 'server-killed');
  if (ended)
    return `${ended.who} killed its server, which had not replied for ${seconds(ended.fields.silentMs ?? 0)}. The election followed, and ${server} was promoted ${took} after the fault.`;
  const switched = eventsIn(before, 'election-started').at(-1);
  if (switched?.fields.reason === 'server-exited')
    return `${switched.who} detected that its server had exited, and started an election. ${server} was promoted ${took} after the fault.`;
  if (eventsIn(before, 'node-lost').length > 0)
    return `The master's node did not respond, so the failover did not wait for downAfter. ${by} promoted ${server} ${took} after the fault.`;
  if (eventsIn(before, 'considered-down').length > 0)
    return `The master stopped replying, with no sign of a crash. The Sentinels therefore marked it as down only after downAfter (${shape.downAfter / 1000} s). ${by} then promoted ${server}, ${took} after the fault.`;
  return `${by} promoted ${server} ${took} after the fault.`;
}

function explainNoFailover(shape: Shape, result: FaultResult, notes: readonly TimedNote[]): string {
  if (result.gap === Number.POSITIVE_INFINITY) {
    const waiting = eventsIn(notes, 'waiting').at(-1);
    return `No server accepts writes any more${waiting ? `: ${waiting.who} is ${waiting.what}` : ''}.`;
  }
  if (result.refused > 0)
    return `There was no failover, but the master refused writes while fewer than ${shape.minReplicas} of its replicas were in sync.`;
  if (result.gap > LONG_GAP_MS) return 'There was no failover. Writes stalled until the master replied again.';
  return 'There was no failover, and the fault did not interrupt writes.';
}

/** In a run without a failover, a gap between writes is reported as a stall if it exceeds this many milliseconds. */
const LONG_GAP_MS = 1000;
/** If writes resume at least this many milliseconds after a promotion, the explanation mentions the delay. */
const NOTICEABLE_MS = 400;

function explainRecovery(
  { minReplicas, separateSentinels }: Shape,
  { gap, refused }: FaultResult,
  promotedAfter: number,
): string[] {
  if (gap === Number.POSITIVE_INFINITY || gap - promotedAfter < NOTICEABLE_MS) return [];
  const more = seconds(gap - promotedAfter);
  if (minReplicas > 0 && refused > 0)
    return [`The new master refused writes for another ${more}, until ${minReplicas} of the replicas had connected.`];
  return [
    `Clients found the new master ${more} later${separateSentinels > 0 ? ', through the separate Sentinels' : ''}.`,
  ];
}

function explainLoss(
  { maxLag, minReplicas, fsync }: Shape,
  { lost, lostConfirmed }: FaultResult,
  notes: readonly TimedNote[],
): string[] {
  if (lost === 0) return [];
  const cut = eventsIn(notes, 'node-isolated').length > 0;
  const fenced = eventsIn(notes, 'fenced').length > 0;
  const count = `${lost} acknowledged ${lost === 1 ? 'write was' : 'writes were'} lost${lostConfirmed > 0 ? `, ${lostConfirmed} of them confirmed` : ''}`;
  if (fenced) return [`${count}: the isolated master accepted writes until its agent paused them.`];
  if (cut && minReplicas > 0)
    return [
      `${count}: the isolated master accepted writes until its replicas' last acknowledgement was ${maxLag / 1000} s old (maxLag).`,
    ];
  if (cut)
    return [`${count}: the isolated master kept accepting writes, because it is not configured to require a replica.`];
  if (fsync === 'none') return [`${count}: persistence is off.`];
  return [`${count}: no replica had received them yet.`];
}

function seconds(ms: number): string {
  return ms < 100 ? `${Math.round(ms)} ms` : `${(ms / 1000).toFixed(ms < 10_000 ? 2 : 0)} s`;
}
