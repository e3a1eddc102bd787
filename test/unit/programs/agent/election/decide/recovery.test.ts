import { describe, expect, it } from 'vitest';
import {
  adoptSentinelFailover,
  decideRecovery,
} from '../../../../../../src/programs/agent/election/decide/recovery.js';
import type { ObservedState } from '../../../../../../src/programs/agent/state/observed-state.js';
import { NO_DATA } from '../../../../../../src/programs/agent/state/position.js';
import { ballotOf, RUN, recordOf, streamAt, termOf } from '../../../../../support/agent/protocol.js';
import { counter, Scene } from '../../support/scene.js';

describe('an agent without a valid record', () => {
  interface Situation extends Partial<ObservedState> {
    readonly isDurable?: boolean;
    readonly missing?: number;
    readonly afterMs?: number;
    readonly view?: Parameters<Scene['sentinelsSay']>[0];
  }
  const data = { there: true, position: { epoch: 9, offset: 1, bytes: 0 } };

  it.each<[string, Situation, string[]]>([
    ['records the highest reported term', {}, ['epoch 5']],
    ['records the epoch of its data if that is higher', { data }, ['epoch 9']],
    ['writes one record at a time', { isSavingRecord: true }, []],
    ["first discards another topology's data", { data, epochRecord: recordOf(9, 1) }, ['set-fact', 'read-position']],
    ["then drops that topology's epoch", { epochRecord: recordOf(9, 1) }, ['epoch 5']],
    ['waits for every agent in durable', { missing: 2, afterMs: 600_000 }, []],
    ['needs no Sentinel in durable', { view: 'refused' }, ['epoch 5']],
    [
      'stops waiting for an operator, but does not promote',
      { missing: 2, promoteOrdered: true },
      ['epoch 5', 'forget-promote'],
    ],
    ['otherwise needs the Sentinels', { isDurable: false, view: 'refused', afterMs: 600_000 }, []],
    ["otherwise needs only the master's report", { isDurable: false, missing: 2, view: { epoch: 7 } }, ['epoch 5']],
    ['otherwise waits for that report', { isDurable: false, missing: 0, afterMs: 1999 }, []],
    [
      "uses the Sentinels' epoch after 2 s",
      { isDurable: false, missing: 0, afterMs: 2000, view: { epoch: 7 } },
      ['epoch 7'],
    ],
  ])('%s', (_, { isDurable = true, missing = -1, afterMs = 0, view = {}, ...changes }, expected) => {
    const scene = new Scene({ me: 's1', isDurable }).sentinelsSay(view);
    scene.reports.delete(missing);
    scene.epochRecord = undefined;
    scene.data = { there: false, position: NO_DATA };
    const observed = scene
      .serverIs('waiting', scene.now - afterMs)
      .forget()
      .askAll()
      .observed();
    const { orders } = decideRecovery({ ...observed, ...changes }, counter());
    expect(orders.map((order) => (order.do === 'save-record' ? `epoch ${order.record.term.epoch}` : order.do))).toEqual(
      expected,
    );
  });
});

describe('a failover by the Sentinels', () => {
  const failedOver = (isDurable = false) =>
    new Scene({ me: 's1', isDurable }).says('s2', { role: 'master' }).sentinelsSay({ master: 's2', epoch: 6 });

  function adopted(scene: Scene, epoch = 5) {
    const member = { ordinal: 1, size: 3, record: recordOf(5, 0), ballot: ballotOf(epoch), peers: [] };
    return adoptSentinelFailover(scene.forget().askAll().observed(), member).memory;
  }

  it('is adopted, and the server keeps its old position until it has synced', () => {
    expect(adopted(failedOver())).toMatchObject({
      promised: { epoch: 6, coordinator: '' },
      term: termOf(6, 2),
      joinedWith: { run: RUN, position: streamAt(5, 1000) },
    });
    expect(adopted(failedOver().says('s1', { master: 's2' }))).toMatchObject({ joinedWith: undefined });
  });

  it.each<[string, Scene, number?]>([
    ['the topology is durable', failedOver(true)],
    ['the agent has a ballot of that epoch', failedOver(), 6],
    ['only a minority reports it', failedOver().sentinelsSay({ master: 's0', epoch: 5 }, ['q0', 'q2'])],
    ['the reported master is a replica', failedOver().says('s2', { role: 'replica' })],
    ['the reported master is not a member', failedOver().sentinelsSay({ master: 'stranger' })],
    ['the volume has not been read', failedOver().serverIs('absent', 0)],
    ['the local server has not replied', failedOver().says('s1', 'silent')],
  ])('is not adopted if %s', (_, scene, epoch) => {
    expect(adopted(scene, epoch)).toBeUndefined();
  });
});
