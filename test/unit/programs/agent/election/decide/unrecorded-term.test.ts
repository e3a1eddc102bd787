import { expect, it } from 'vitest';
import { withUnrecordedTerm } from '../../../../../../src/programs/agent/election/decide/recovery.js';
import { recordOf, termOf } from '../../../../../support/agent/protocol.js';
import { Scene } from '../../support/scene.js';

it.each<[string, { isDurable?: boolean; isWritable?: boolean; stamp?: number }, number]>([
  ['raises the term if the Sentinels may promote', {}, 7],
  ['is ignored in durable', { isDurable: true }, 5],
  ['is ignored in a read-only topology', { isWritable: false }, 5],
  ['is ignored above the limit for epochs', { stamp: 999_999_999_999_999 }, 5],
  ['never lowers the term', { stamp: 4 }, 5],
])('a stamp from another term %s', (_, { isDurable = false, isWritable = true, stamp = 7 }, epoch) => {
  const data = { there: true, position: { epoch: stamp, offset: 10, bytes: 0 } };
  const observed = { ...new Scene({ me: 's1', isDurable }).observed(), data };
  const record = { ...recordOf(5, 0), term: termOf(5, 0, { isWritable }) };
  expect(withUnrecordedTerm(observed, record).term.epoch).toBe(epoch);
});
