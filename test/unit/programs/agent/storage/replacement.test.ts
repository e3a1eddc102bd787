import { expect, it } from 'vitest';
import type { ServerInfo } from '../../../../../src/programs/agent/state/observed-state.js';
import { judgeReplacement } from '../../../../../src/programs/agent/storage/decide/replacement.js';
import { recordOf, reportOf, termOf } from '../../../../support/agent/protocol.js';
import { Scene } from '../support/scene.js';

const OLD = { term: termOf(3, 0), id: 'old', offset: 10, awaitsSync: false, isExpendable: false };
const PROMOTED = { role: 'master', master: '', previousId: 'foreign', previousEnd: 0 } as const;

/** Judges the files of epoch 3, in which `s0` was the master, after the server `me` has got another replication ID. */
function judge(me: string, info: Partial<ServerInfo>, { ownEpoch = 3, reportedEpoch = 3 } = {}) {
  const agents = new Map([[0, { report: reportOf(0, recordOf(reportedEpoch, 0)), receivedAt: 0 }]]);
  const current = { role: 'replica', replicationId: 'new', streamOffset: 20, ...info } as ServerInfo;
  return judgeReplacement({ ...new Scene({ me }).observed(), agents }, recordOf(ownEpoch, 0), current, OLD);
}

it.each<[string, Partial<ServerInfo>, number, string]>([
  ['has created its backlog', { role: 'master', master: '' }, 3, 'release'],
  ['was elected again with its own data', { ...PROMOTED, previousId: 'old' }, 4, 'release'],
  ['has copied another member', { master: 's1' }, 3, 'compare'],
  ['has copied other data, and was promoted by hand', PROMOTED, 3, 'keep'],
  ['has copied other data, and was sealed', { master: 's0' }, 3, 'keep'],
  ['has copied other data, and was elected again', PROMOTED, 4, 'keep'],
])('judges the replaced files of a master that %s', (_, info, ownEpoch, verdict) => {
  expect(judge('s0', info, { ownEpoch })).toBe(verdict);
});

it('keeps the replaced files of a replica whose master has other data without an election', () => {
  expect(judge('s1', { master: 's0' })).toBe('keep');
  expect(judge('s1', { master: 's0' }, { reportedEpoch: 4 })).toBe('compare');
});
