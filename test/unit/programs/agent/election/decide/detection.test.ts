import { expect, it } from 'vitest';
import { detectFailure } from '../../../../../../src/programs/agent/election/decide/detection.js';
import { ballotOf, recordOf, reportOf } from '../../../../../support/agent/protocol.js';
import { Scene } from '../../support/scene.js';

it('starts an election if a peer follows this server in a term that its restored volume has forgotten', () => {
  const record = { ...recordOf(4, 1), promised: ballotOf(6) };
  const returned = reportOf(2, recordOf(6, 1));
  const member = { ordinal: 1, size: 3, record, ballot: record.promised, peers: [returned] };
  const observed = new Scene({ me: 's1', isDurable: true }).observed();
  const { memory: trigger } = detectFailure(observed, member, returned.term, reportOf(1, record), false);
  expect(trigger).toEqual({ reason: 'server-exited', isOwn: true });
});
