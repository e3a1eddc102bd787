import type { ServerInfo, TopologyStatus } from '../../contract/agent-status.js';
import { DAMAGED_DATA, type Finding, NO_MASTER, type SentinelRow, type ServerRow } from './evaluation.js';
import type { Combined, ObservedPod } from './observation.js';

const MANUAL_PROMOTION = 'As a last resort, see docs/runbooks.md#manual-promotion';

export function* masterFindings(servers: readonly ServerRow[]): Generator<Finding> {
  const named = servers.filter(({ role }) => role === 'master').map(({ pod }) => pod);
  if (named.length > 1) {
    yield {
      kind: 'error',
      message: `Split brain: ${named.join(' and ')} are both masters.`,
      fix: 'The agents demote the extra master within seconds. If they do not, see docs/runbooks.md#redissentinelseveralmasters',
    };
  } else if (named.length === 0) {
    const isSure = servers.every(({ role }) => role !== 'unknown');
    yield {
      kind: isSure ? 'error' : 'unknown',
      message: isSure ? 'There is no master.' : 'No master was found among the servers that replied.',
      fix: `Bring the last master back, or wait for the failover. ${MANUAL_PROMOTION}`,
      about: [DAMAGED_DATA],
      explains: [NO_MASTER],
    };
  }
}

export function* sentinelFindings(
  sentinels: readonly SentinelRow[],
  views: readonly Combined<unknown>[],
  servers: readonly ServerRow[],
): Generator<Finding> {
  const masters = servers.filter(({ role }) => role === 'master').map(({ pod }) => pod);
  for (const [i, { pod, master, flags }] of sentinels.entries()) {
    const fix = `kubectl logs ${pod} -c sentinel`;
    if (master === undefined && views[i]?.down) {
      yield { kind: 'error', message: `The Sentinel of ${pod} does not reply.`, fix, about: [pod], explains: [pod] };
    } else if (master === undefined) {
      yield unknownState('Sentinel', pod, fix);
    } else if (masters.length === 1 && master !== masters[0]) {
      yield {
        kind: 'error',
        message: `The Sentinel of ${pod} reports ${master} as the master instead of ${masters[0]}.`,
        fix: `Wait a few seconds for the failover to finish. If it does not, run kubectl logs ${pod} -c agent`,
      };
    }
    if (flags.length > 0) {
      yield {
        kind: 'error',
        message: `The Sentinel of ${pod} reports the master ${master} as ${flags.map((flag) => FLAGS[flag] ?? flag).join(' and ')}.`,
        fix: 'Wait a few seconds for the failover. If there is none, see docs/runbooks.md#redissentinelnomaster',
        about: master === undefined ? [] : [master],
      };
    }
  }
}

const FLAGS: Readonly<Record<string, string>> = {
  s_down: 'down',
  o_down: 'down by quorum',
  failover: 'failing over',
};

export function* serverFindings(servers: readonly ServerRow[]): Generator<Finding> {
  for (const { pod, role } of servers) {
    const about = [pod];
    if (role === 'down') {
      const fix = `kubectl logs ${pod} --all-containers --prefix --tail=20`;
      yield { kind: 'error', message: `The server of ${pod} is down.`, fix, about, explains: about };
    } else if (role === 'unknown') {
      yield unknownState('server', pod, `kubectl describe pod ${pod}`);
    }
  }
}

export function* replicaFindings(
  servers: readonly ServerRow[],
  infos: readonly Combined<ServerInfo>[],
  plan: TopologyStatus['plan'],
  podOf: (address: string, kind: 'server') => string,
): Generator<Finding> {
  const named = servers.find(({ role }) => role === 'master')?.pod;
  for (const [i, row] of servers.entries()) {
    const info = infos[i]?.state;
    if (row.role !== 'replica' || !info) continue;
    const finding = linkFinding(row, podOf(info.master, 'server'), named);
    if (finding) yield finding;
    if (plan.maxLag > 0 && row.lagMs !== undefined && row.lagMs > plan.maxLag) {
      yield {
        kind: 'error',
        message: `Replica ${row.pod} lags by ${row.lagMs / 1000} s. The limit is ${plan.maxLag / 1000} s.`,
        fix: 'Check the network and the load of its node. See docs/runbooks.md#redissentinelreplicaoutofsync',
        about: [row.pod],
      };
    }
  }
}

function linkFinding({ pod, link, priority }: ServerRow, source: string, master?: string): Finding | undefined {
  const finding = (message: string, fix: string, about: string[] = []): Finding => ({
    kind: 'error',
    message: `Replica ${pod} ${message}.`,
    fix,
    about,
    explains: [pod],
  });
  const redisLog = `kubectl logs ${pod} -c redis --tail=20`;
  if (master !== undefined && source !== master) {
    return finding(`replicates from ${source} instead of ${master}`, `kubectl logs ${pod} -c agent`);
  }
  if (link === 'syncing') return finding('is receiving a full sync', `Wait for it to finish: ${redisLog} --follow`);
  if (link !== 'up') return finding(`is not connected to ${source}`, redisLog, [source]);
  if (priority !== 0) return undefined;
  return finding('cannot be promoted yet (priority 0)', 'Wait a few seconds for its agent to raise the priority.');
}

export function* switchoverFindings(pods: readonly ObservedPod[]): Generator<Finding> {
  for (const { name, agent } of pods) {
    if (agent?.isSwitchingOver) {
      yield { kind: 'error', message: `A switchover from ${name} is in progress.`, fix: 'Run this command again.' };
    }
    if (agent?.isCandidate) {
      yield {
        kind: 'error',
        message: `${name} cannot find a master, and is a candidate for promotion.`,
        fix: `Bring the last master back. ${MANUAL_PROMOTION}`,
        about: [DAMAGED_DATA],
      };
    }
  }
}

function unknownState(process: string, pod: string, fix: string): Finding {
  const message = `The state of the ${process} of ${pod} is unknown: no agent reports it.`;
  return { kind: 'unknown', message, fix, about: [pod] };
}
