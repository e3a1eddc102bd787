// Checks of the Sentinels' view of the master and of each other.

import { formatAddress } from '../../redis/address.js';
import type { CheckContext } from './check.js';
import { listed, Unhealthy, Unknown } from './finding.js';
import { downFlags, mastersOf, type SentinelReplies, type Survey } from './survey.js';

type RespondingSentinel = { readonly address: string; readonly view: SentinelReplies };

/** Checks that all Sentinels reply and report the same master. */
export async function sentinelsAgree({ survey }: CheckContext): Promise<string> {
  const seen = await survey();
  const answered = responding(seen);
  const silent = seen.sentinels.flatMap(({ address, failure }) => (failure ? [`${address} (${failure})`] : []));
  if (silent.length > 0) {
    throw new Unhealthy(
      `no reply from ${listed(silent)}`,
      `a reply from all ${seen.sentinels.length} Sentinels`,
      'check the logs of these Sentinels, and the NetworkPolicies between them and this Job',
    );
  }
  const masters = mastersOf(seen);
  if (masters.length !== 1) {
    throw new Unhealthy(
      answered.map(({ address, view }) => `${address} reports ${view.named}`).join(', '),
      'the same master from all Sentinels',
      'wait if a failover is in progress; otherwise see docs/runbooks.md#redissentinelsentinelsdisagree',
    );
  }
  return `all ${answered.length} report the master ${masters[0]}`;
}

/** Checks that each Sentinel lists exactly the other Sentinels, and sees all of them as up. */
export async function sentinelMesh({ survey }: CheckContext): Promise<string> {
  const answered = responding(await survey());
  const byId = new Map(answered.map(({ address, view }) => [view.id, address]));
  const problems = answered.flatMap(({ address, view }) => {
    const others = view.otherSentinels;
    const stale = others
      .filter(({ id }) => !byId.has(id))
      .map((one) => `the stale Sentinel ${formatAddress(one)} (id ${one.id})`);
    const down = others
      .filter((one) => byId.has(one.id) && downFlags(one) !== '')
      .map((one) => `${formatAddress(one)} ${downFlags(one)}`);
    const known = new Set(others.map(({ id }) => id));
    const unknown = answered
      .filter((one) => one.view.id !== view.id && !known.has(one.view.id))
      .map((one) => `no entry for ${one.address}`);
    const wrong = [...stale, ...down, ...unknown];
    return wrong.length === 0 ? [] : [`${address} sees ${listed(wrong)}`];
  });
  if (byId.size < answered.length)
    problems.push(`${answered.length} addresses belong to only ${byId.size} different Sentinels`);
  if (problems.length > 0) {
    throw new Unhealthy(
      problems.join('; '),
      `${answered.length} different Sentinels, each of which sees the other ${answered.length - 1} as up and has no stale entries`,
      'restart the pods of these Sentinels one at a time, because a stale entry raises the majority that a failover needs',
    );
  }
  return `each Sentinel sees the ${answered.length - 1} others as up, and has no stale entries`;
}

/** Checks that each Sentinel has the configured quorum, and can reach enough Sentinels for a failover. */
export async function quorum({ survey, settings }: CheckContext): Promise<string> {
  const answered = responding(await survey());
  const different = answered.filter(({ view }) => view.quorum !== settings.quorum);
  if (different.length > 0) {
    throw new Unhealthy(
      different.map(({ address, view }) => `quorum ${view.quorum} on ${address}`).join(', '),
      `quorum ${settings.quorum} on each Sentinel`,
      `run SENTINEL SET ${settings.masterName} quorum ${settings.quorum} on these Sentinels, and find the client that changed the quorum`,
    );
  }
  const unreachable = answered.filter(({ view }) => !view.ckquorumReply.startsWith('OK'));
  if (unreachable.length > 0) {
    throw new Unhealthy(
      unreachable
        .map(({ address, view }) => `SENTINEL CKQUORUM on ${address} replied '${view.ckquorumReply}'`)
        .join(', '),
      "'OK ...' from each Sentinel",
      'bring the unreachable Sentinels back, because no failover is possible without them',
    );
  }
  return `each Sentinel has a quorum of ${settings.quorum} out of ${answered.length}, and CKQUORUM is OK`;
}

/** Returns the Sentinels that replied. Missing replies are reported by the check `sentinelsAgree`. */
function responding(survey: Survey): RespondingSentinel[] {
  const answered = survey.sentinels.flatMap(({ address, view }) => (view ? [{ address, view }] : []));
  if (answered.length === 0) throw new Unknown('no Sentinel replies any more');
  return answered;
}
