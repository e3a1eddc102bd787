import { existsSync } from 'node:fs';
import { expect, it } from 'vitest';
import {
  OverrideRequest,
  overridePath,
  storeOverride,
} from '../../../../../src/programs/agent/election/override-request.js';
import type { AgentReport } from '../../../../../src/programs/agent/state/observed-state.js';
import { volumeWith } from '../../../../support/agent/faulty-disk.js';
import { recordOf, reportOf } from '../../../../support/agent/protocol.js';
import { Scene } from '../support/scene.js';

const RECORD = recordOf(5, 0);

it.each<[string, AgentReport, Partial<AgentReport>, number, boolean]>([
  ['stays while nothing changes', reportOf(0, RECORD), {}, 1000, true],
  ['is withdrawn if a pod returns', reportOf(2, RECORD), {}, 0, false],
  ['is withdrawn if another master is elected', reportOf(0, recordOf(6, 0)), {}, 0, false],
  ['is withdrawn if a stalled agent reads it late', reportOf(0, RECORD), {}, 30_000, false],
  ['stays while the container restarts', reportOf(0, RECORD), { server: 'down' }, 90_000, true],
  ['is withdrawn if the container does not return', reportOf(0, RECORD), { server: 'down' }, 400_000, false],
  ['stays while the chosen server loads its data', reportOf(2, RECORD), { isPreparing: true }, 90_000, true],
])('an override %s', (_, report, own, unixMs, stays) => {
  const dir = volumeWith({});
  storeOverride(dir, { unixMs: 0, epoch: 5, agents: [0], acceptsEmpty: false, loadsCopy: true });
  const request = new OverrideRequest(
    { runDir: dir, dataDir: dir },
    () => {},
    () => {},
  );
  request.poll();
  const agents = new Map([[report.ordinal, { report, receivedAt: 0 }]]);
  const observed = { ...new Scene({ me: 's1' }).observed(), epochRecord: RECORD, agents };
  const override = request.review(observed, reportOf(1, RECORD, own), unixMs);
  expect([override !== undefined, existsSync(overridePath(dir))]).toEqual([stays, stays]);
});
