import { expect, test } from 'vitest';
import { evaluate } from '../../../src/cli/status/evaluate.js';
import type { ObservedBridge } from '../../../src/cli/status/observation.js';
import { evaluationText } from '../../../src/cli/status/table.js';
import type { MoverStatus } from '../../../src/contract/mover.js';
import type { IncarnationStatus } from '../../../src/contract/receiving.js';
import type { BridgeStatus } from '../../../src/contract/site.js';
import type { WriterRecord } from '../../../src/contract/writer.js';
import { siteStatus } from '../programs/bridge/status.js';
import { type Deviation, observed } from './support/observed.js';

const RECEIVING: IncarnationStatus = { version: 1, phase: 'receiving', id: 'a', nonce: 'n', head: 0, attached: true };
const HEAD = { role: 'replica', master: '10.0.0.99', linkUp: true } as const;

function judged(head: Partial<IncarnationStatus>, servers: Deviation['servers'] = {}, last = RECEIVING) {
  const agents = [{ incarnation: { ...RECEIVING, ...head } }, { incarnation: RECEIVING }, { incarnation: last }];
  return evaluate(observed({ servers: { 0: HEAD, ...servers }, sentinels: [null, null, null], agents }));
}

test('a receiving topology is healthy without a master and without Sentinels, and is shown as read-only', () => {
  const evaluation = judged({ load: { source: 'old', state: 'loading' } });
  expect(evaluation).toMatchObject({ verdict: 'healthy', findings: [], incarnation: { phase: 'receiving', id: 'a' } });
  expect(evaluationText(evaluation)).toContain('cache: healthy; receiving data, read-only (old: loading)');
});

test.each([
  [
    'a failed load',
    judged({ load: { source: 'old', state: 'failed', problem: "key 'a' was refused" } }),
    'unhealthy',
    "the load of old failed: key 'a' was refused",
  ],
  ['a missing head', judged({ head: undefined }), 'healthy', 'no server has been elected'],
  [
    'a feeder that has just been removed',
    judged({}, { 0: { ...HEAD, linkUp: false } }),
    'unhealthy',
    'no mover or restore',
  ],
  ['a missing feeder', judged({ attached: false }), 'unhealthy', 'no mover or restore Job is connected'],
  [
    'an interrupted restore in place',
    judged({ attached: false, load: { source: 'old', state: 'loading', replaces: { id: 'b', epoch: 1 } } }),
    'unhealthy',
    'a restore did not finish',
  ],
  ['a server that is down', judged({}, { 1: null }), 'unhealthy', 'The server of cache-1 is down'],
  [
    'a replica without a link',
    judged({}, { 1: { linkUp: false } }),
    'healthy',
    'cache-1 is not replicating from server 0',
  ],
  ['a master', judged({}, { 1: { role: 'master' } }), 'unhealthy', 'cache-1 is master although'],
  ['one active member', judged({}, {}, { ...RECEIVING, phase: 'active' }), 'unhealthy', 'There is no master'],
])('%s is reported', (_, { verdict, findings }, expectedVerdict, message) => {
  expect(verdict).toBe(expectedVerdict);
  expect(findings[0]?.message).toContain(message);
});

const MIGRATION = { direction: 'to', external: 'new:6379', id: 'a', startTerm: 0 } as const;
const DEMOTED = { version: 2, role: 'demoted', term: 1, migration: MIGRATION } as const;

test.each<[string, WriterRecord | undefined, MoverStatus['phase'] | undefined, string]>([
  ['after a cutover', DEMOTED, 'moved', 'healthy'],
  ['after a cutover, without a mover', DEMOTED, undefined, 'unhealthy'],
  ['during an interrupted cutover', { ...DEMOTED, isPending: true }, 'waiting', 'unhealthy'],
  ['without a record of a cutover', undefined, 'moved', 'degraded'],
  ['whose source is read-only too', undefined, 'no-writer', 'unhealthy'],
])('the status of a read-only topology %s', (_, writer, phase, verdict) => {
  const agent = { incarnation: { ...RECEIVING, writer } };
  const members = observed({ servers: { 0: HEAD }, sentinels: [null, null, null], agents: [agent, agent, agent] });
  expect(evaluate({ ...members, transfer: phase && { phase, text: '', pod: 'mover' } }).verdict).toBe(verdict);
});

test('deleting a leftover volume is advised only while the topology works', () => {
  const leftovers = [{ apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: { name: 'data-cache-3' } }];
  const textOf = (deviation: Deviation) => evaluationText(evaluate({ ...observed(deviation), leftovers }));
  expect(textOf({})).toContain('kubectl delete');
  expect(textOf({ servers: { 0: null } })).not.toContain('kubectl delete');
});

const STANDBY: BridgeStatus = {
  version: 1,
  state: 'following',
  text: 'This site is the standby in term 1.',
  site: siteStatus('west'),
  peer: siteStatus('east'),
  lagSeconds: 0.7,
};

test.each<[string, ObservedBridge | undefined, string, string]>([
  [
    'in sync',
    STANDBY,
    'healthy',
    'standby, read-only\nThis site is the standby in term 1. It is at most 0.7 s behind.',
  ],
  ['that lags', { ...STANDBY, lagSeconds: 61 }, 'degraded', 'the standby is not in sync'],
  ['without a link', { ...STANDBY, state: 'disconnected', peer: undefined }, 'degraded', 'cannot be reached'],
  [
    'that is blocked',
    { ...STANDBY, state: 'blocked' },
    'unhealthy',
    'the two sites are in conflict, which you must resolve',
  ],
  ['whose bridge is down', { error: 'The bridge does not reply.' }, 'degraded', 'The bridge does not reply.'],
  ['whose login is refused', { ...STANDBY, peer: undefined, isLoginRefused: true }, 'unhealthy', 'refuses this site'],
  [
    'of a site without a master',
    { ...STANDBY, peer: siteStatus('east', { hasMaster: false }) },
    'degraded',
    'has no master',
  ],
  ['without a bridge', undefined, 'unhealthy', 'has no bridge'],
])('the status of a standby %s', (_, bridge, verdict, text) => {
  const agent = { incarnation: { ...RECEIVING, writer: siteStatus('west').record } };
  const members = observed({ servers: { 0: HEAD }, sentinels: [null, null, null], agents: [agent, agent, agent] });
  const evaluation = evaluate({ ...members, bridge });
  expect(evaluation.verdict).toBe(verdict);
  expect(evaluationText(evaluation)).toContain(text);
});
