// @module-tag long
import { execFileSync } from 'node:child_process';
import { describe, expect, it } from 'vitest';
import type { Rehearsal } from '../../../src/cli/rehearse/rehearsal.js';
import { isAtLeast, versionIn } from '../../../src/contract/versions/version.js';
import { Engine, Profile, type RedisSentinelProps, Tls } from '../../../src/index.js';
import { type SentinelPeer, sentinelPeers } from '../../../src/redis/sentinel.js';
import { hasEngine } from '../../support/agent/engine.js';
import { hasOpenssl } from '../../support/openssl.js';
import { timesLogged } from './support/agent.js';
import { untilDownAfterLowered } from './support/down-after.js';
import { healthyRehearsal } from './support/rehearsed.js';

/** How long stale votes may take to be cleared, in milliseconds. The fault suite allows as much for a whole recovery. */
const CLEAR_TIMEOUT_MS = 60_000;

/**
 * Whether the installed Sentinel expires stale votes by itself. Valkey 8.0.1 does, 9.1 does not, and 9.0 is untested.
 */
function expiresVotes(): boolean {
  const version = versionIn(execFileSync('valkey-server', ['--version'], { encoding: 'utf8' })) as string;
  return !isAtLeast(version, '9.0.0');
}

/** Returns the other Sentinels that the Sentinels of `pods` list, sorted by ID. */
async function peersOf({ view }: Rehearsal, pods: readonly string[]): Promise<SentinelPeer[]> {
  const replies = await Promise.all(pods.map((pod) => view.sentinel(pod, 'SENTINEL', 'SENTINELS', 'mymaster')));
  return replies.flatMap((reply) => sentinelPeers(reply)).sort((one, other) => one.id.localeCompare(other.id));
}

async function countVotes(rehearsal: Rehearsal, pods: readonly string[]): Promise<number> {
  return (await peersOf(rehearsal, pods)).filter(({ flags }) => flags.includes('master_down')).length;
}

/** Freezes the master's pod, and expects the votes to be cleared while that pod is still down. */
async function expectVotesCleared(props: RedisSentinelProps): Promise<void> {
  const { rehearsal, master } = await healthyRehearsal(
    { engine: Engine.valkey(), ...props },
    { named: props.tls !== undefined },
  );
  const survivors = rehearsal.sentinels.filter((pod) => pod !== master);
  const connectedPeers = (await peersOf(rehearsal, survivors)).map((peer) => ({ ...peer, flags: ['sentinel'] }));

  await untilDownAfterLowered(rehearsal);
  // Running agents could replace the master before any Sentinel has voted.
  for (const pod of survivors) rehearsal.signalAgent(pod, 'SIGSTOP');
  rehearsal.freeze(master);
  await rehearsal.until(async () => (await countVotes(rehearsal, survivors)) > 0, 'no Sentinel has voted');
  for (const pod of survivors) rehearsal.signalAgent(pod, 'SIGCONT');
  const newMaster = await rehearsal.masterOtherThan(master);

  await expect.poll(() => countVotes(rehearsal, survivors), { timeout: CLEAR_TIMEOUT_MS, interval: 500 }).toBe(0);
  rehearsal.thaw(master);
  expect(await rehearsal.healthy()).toBe(newMaster);
  await expect.poll(() => peersOf(rehearsal, survivors), { timeout: CLEAR_TIMEOUT_MS }).toEqual(connectedPeers);
  expect(survivors.map((pod) => rehearsal.container(pod, 'sentinel').restarts)).toEqual([0, 0]);
  expect(survivors.some((pod) => timesLogged(rehearsal, pod, 'reason=stale-votes') > 0)).toBe(!expiresVotes());
}

describe.skipIf(!hasEngine('valkey'))('after a failover, stale votes are cleared without restarting a Sentinel', () => {
  it.each(['ASYNC', 'CACHE', 'DURABLE'] as const)('with Profile.%s', (name) =>
    expectVotesCleared({ profile: Profile[name] }),
  );

  it.skipIf(!hasOpenssl())('with TLS, which uses hostnames', () => expectVotesCleared({ tls: Tls.fromSecret() }));
});
