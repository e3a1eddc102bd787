import type { ServerInfo, TopologyStatus } from '../../contract/agent-status.js';
import { agedImages } from '../../contract/versions/age.js';
import type { Finding, SentinelRow, ServerRow, Wait } from './judgement.js';
import type { Observation, PodSeen } from './observe.js';
import { described } from './pod-problem.js';
import type { InfoSeen, Seen, ViewSeen } from './seen.js';

// What is wrong, or could not be told, each with what to do about it.

export function* podFindings(
  pods: readonly PodSeen[],
  sets: Observation['sets'],
  waiting: readonly Wait[],
): Generator<Finding> {
  for (const { name, component, replicas } of sets) {
    const there = pods.filter((pod) => pod.component === component).length;
    if (there < replicas) {
      yield {
        kind: 'wrong',
        what: `${there} of ${replicas} pods of the StatefulSet ${name} are there`,
        fix: `kubectl describe statefulset ${name}`,
      };
    }
  }
  for (const { name, problem, silence, agent } of pods) {
    if (problem) {
      const { what, fix } = described(name, problem);
      yield { kind: 'wrong', what: `pod ${name} ${what}`, fix };
    }
    if (agent && !agent.known && !waiting.some(({ pod }) => pod === name)) {
      yield { kind: 'unclear', what: `the agent of ${name} is starting`, fix: 'ask again in some seconds' };
    }
    if (silence !== undefined) {
      yield {
        kind: 'unclear',
        what: `the agent of ${name} does not tell: ${silence}`,
        fix: `kubectl logs ${name} -c agent`,
      };
    }
  }
}

export function* masterFindings(servers: readonly ServerRow[], master: ServerInfo | undefined): Generator<Finding> {
  const named = servers.filter(({ role }) => role === 'master').map(({ pod }) => pod);
  if (named.length > 1) {
    yield {
      kind: 'wrong',
      what: `${named.join(' and ')} are both master`,
      fix: 'wait: the agent of the one that the Sentinels do not name makes it a replica within seconds',
    };
  } else if (!master) {
    const isSure = servers.every(({ role }) => role !== 'unknown');
    yield {
      kind: isSure ? 'wrong' : 'unclear',
      what: isSure ? 'no server is master' : 'no server is seen to be master',
      fix: 'see what each waits for; "Manual promotion" in the runbooks is the last resort',
    };
  }
  for (const { pod, fenced } of servers) {
    if (!fenced) continue;
    yield {
      kind: 'wrong',
      what: `writes on ${pod} are paused: it is cut off from its replicas and from the Sentinels`,
      fix: 'fix the network between the pods; clients go on with the master that the others elect',
    };
  }
}

export function* sentinelFindings(
  sentinels: readonly SentinelRow[],
  views: readonly ViewSeen[],
  servers: readonly ServerRow[],
): Generator<Finding> {
  const masters = servers.filter(({ role }) => role === 'master').map(({ pod }) => pod);
  for (const [i, { pod, names, flags }] of sentinels.entries()) {
    if (names === undefined) {
      const down = views[i]?.down ?? false;
      yield {
        kind: down ? 'wrong' : 'unclear',
        what: `the Sentinel of ${pod} ${down ? 'does not answer' : 'is not heard of'}`,
        fix: `kubectl logs ${pod} -c sentinel`,
      };
    } else if (masters.length === 1 && names !== masters[0]) {
      yield {
        kind: 'wrong',
        what: `the Sentinel of ${pod} names ${names} as master, not ${masters[0]}`,
        fix: 'wait some seconds for a failover to end; if it stays so, kubectl logs of its agent',
      };
    }
    if (flags.length > 0) {
      yield {
        kind: 'wrong',
        what: `the Sentinel of ${pod} considers ${names} ${flags.map((flag) => FLAGS[flag] ?? flag).join(', ')}`,
        fix: 'wait some seconds for the failover; if there is none, see what the servers wait for',
      };
    }
  }
}

const FLAGS: Readonly<Record<string, string>> = {
  s_down: 'down',
  o_down: 'down, as a majority does',
  failover: 'to be replaced (a failover is at work)',
};

export function* replicaFindings(
  servers: readonly ServerRow[],
  infos: readonly InfoSeen[],
  master: ServerInfo | undefined,
  plan: TopologyStatus['plan'],
  podOf: (address: string, kind: 'server') => string,
): Generator<Finding> {
  const named = servers.find(({ role }) => role === 'master')?.pod;
  for (const [i, row] of servers.entries()) {
    const { pod, role } = row;
    const info = infos[i]?.info;
    if (role === 'down') {
      yield { kind: 'wrong', what: `the server of ${pod} is down`, fix: `kubectl logs ${pod} -c redis; and -c agent` };
    } else if (role === 'unknown') {
      yield { kind: 'unclear', what: `the server of ${pod} is not heard of`, fix: `kubectl describe pod ${pod}` };
    }
    if (role !== 'replica' || !info) continue;
    const follows = podOf(info.master, 'server');
    if (named !== undefined && follows !== named) {
      yield { kind: 'wrong', what: `${pod} follows ${follows}, not ${named}`, fix: `kubectl logs ${pod} -c agent` };
    } else if (row.link !== 'up') {
      const what = row.link === 'copying' ? 'is receiving a full copy' : `has no link to ${follows}`;
      yield { kind: 'wrong', what: `${pod} ${what}`, fix: 'wait for it; if it does not end: kubectl logs of both' };
    } else if (row.priority === 0) {
      yield {
        kind: 'wrong',
        what: `${pod} may not be promoted yet (priority 0)`,
        fix: 'wait some seconds: its agent allows it once its volume has a full copy',
      };
    }
    if (plan.maxLag > 0 && row.lagMs !== undefined && row.lagMs > plan.maxLag) {
      yield {
        kind: 'wrong',
        what: `${pod} confirmed last ${row.lagMs / 1000} s ago, more than ${plan.maxLag / 1000} s`,
        fix: 'look at the network and at the load of its node',
      };
    }
  }
  const inTime = master?.replicas.filter(({ online, lagMs }) => online && lagMs <= plan.maxLag).length ?? 0;
  if (master && inTime < plan.minReplicas) {
    yield {
      kind: 'wrong',
      what: `the master refuses writes (NOREPLICAS): ${inTime} of ${plan.minReplicas} replicas confirm in time`,
      fix: 'bring the replicas back, as said of each',
    };
  }
}

export function* handOverFindings(pods: readonly PodSeen[]): Generator<Finding> {
  for (const { name, agent } of pods) {
    if (agent?.isSwitchingOver) {
      yield { kind: 'wrong', what: `${name} is handing over`, fix: 'wait a second' };
    }
    if (agent?.isCandidate) {
      yield {
        kind: 'wrong',
        what: `${name} stands for election without a master`,
        fix: 'bring the last master back; "Manual promotion" in the runbooks is the last resort',
      };
    }
  }
}

/** For how long somebody is told that a server has disconnected clients, ms: as long as by the alert. */
const DISCONNECTED_MS = 900_000;

export function* clientFindings(agents: readonly Seen[]): Generator<Finding> {
  for (const { pod, known } of agents) {
    for (const [limit, { at }] of Object.entries(known.clientsDisconnected ?? {})) {
      if (at === undefined || known.now - at > DISCONNECTED_MS) continue;
      const minutes = Math.ceil((known.now - at) / 60_000);
      yield {
        kind: 'wrong',
        what: `the server of ${pod.name} has disconnected clients, or not let them in, within ${minutes} min (${limit})`,
        fix: 'see "RedisSentinelClientsDisconnected" in the runbooks',
      };
    }
  }
}

/** It is no state to stay in, and nobody notices it otherwise. */
export function* transitionFindings(pods: readonly PodSeen[]): Generator<Finding> {
  const found = new Map<string, string[]>();
  for (const { name, agent } of pods) {
    const stage = agent?.transition;
    if (stage !== undefined) found.set(stage, [...(found.get(stage) ?? []), name]);
  }
  for (const [stage, names] of found) {
    yield {
      kind: 'wrong',
      what: `plain text is taken beside TLS by ${names.join(', ')} (tls.transition: ${stage})`,
      fix: 'go on with "Turn TLS on or off" in the runbooks, or back',
    };
  }
}

/** Their kubelets forget after a restart that a sidecar with a startup probe has started: kubernetes#136910. */
const FORGETFUL = /^v1\.35\.[0-3](?!\d)/;

/** Only with TLS has a pod such a sidecar. */
export function* versionFindings({ kubernetes = '', pods }: Observation): Generator<Finding> {
  if (!FORGETFUL.test(kubernetes) || !pods.some(({ agent }) => agent?.certificate)) return;
  yield {
    kind: 'wrong',
    what: `Kubernetes ${kubernetes} does not start a crashed server again once its kubelet was restarted`,
    fix: 'update the nodes to 1.35.4 or newer; until then delete a pod whose server stays away',
  };
}

export function* memoryFindings(pods: readonly PodSeen[]): Generator<Finding> {
  for (const { name, agent } of pods) {
    const { memoryLimit } = agent ?? {};
    if (!memoryLimit?.isLowered) continue;
    const [limit, planned] = [memoryLimit.limit, memoryLimit.planned].map(
      (bytes) => `${Math.round(bytes / 2 ** 20)}Mi`,
    );
    yield {
      kind: 'wrong',
      what: `the server of ${name} may take ${limit} of memory, not the ${planned} it was made for: it is killed at the next fork`,
      fix: 'keep the autoscaler from its memory: "Autoscalers" in the page of the configuration; then delete the pod',
    };
  }
}

/** The agents measure it to a quarter of a second; NTP keeps clocks to milliseconds, ms. */
const MAX_CLOCK_OFFSET_MS = 1000;

export function* clockFindings(pods: readonly PodSeen[]): Generator<Finding> {
  for (const { name, node, agent } of pods) {
    const { clockAheadMs = 0 } = agent ?? {};
    if (Math.abs(clockAheadMs) < MAX_CLOCK_OFFSET_MS) continue;
    const seconds = Math.abs(clockAheadMs / 1000).toFixed(1);
    yield {
      kind: 'wrong',
      what: `the clock of ${name} is ${seconds} s ${clockAheadMs > 0 ? 'ahead of' : 'behind'} that of the other servers`,
      fix: `have the time of node ${node} set by NTP: after a failover, keys expire too ${clockAheadMs > 0 ? 'early' : 'late'}`,
    };
  }
}

/** Whoever renews certificates does so weeks before their end. */
const MIN_VALIDITY_DAYS = 14;

/** Its own pod's agent may accept it, and show it as healthy; to all others it is away. */
export function* trustFindings(
  agents: readonly Seen[],
  podOf: (address: string, kind: 'server' | 'sentinel') => string,
): Generator<Finding> {
  const plan = agents[0]?.known.plan;
  for (const kind of ['server', 'sentinel'] as const) {
    for (const address of (kind === 'server' ? plan?.servers : plan?.sentinels) ?? []) {
      const by = agents.filter(({ known }) => known[`${kind}s`][address]?.contact === 'untrusted');
      if (by.length === 0) continue;
      const whose = `the ${kind === 'server' ? 'server' : 'Sentinel'} of ${podOf(address, kind)}`;
      const who = by.map(({ pod }) => pod.name).join(', ');
      yield {
        kind: 'wrong',
        what: `${whose} and the agent${by.length > 1 ? 's' : ''} of ${who} do not accept each other's certificate`,
        fix: 'wait two minutes for a renewed one to be in use in all pods; if it stays so: "Renew the certificate" in the runbooks',
      };
    }
  }
}

/** Once for all pods of which the same is true. */
export function* certificateFindings(pods: readonly PodSeen[]): Generator<Finding> {
  const found = new Map<string, string[]>();
  const note = (text: string, pod: string) => found.set(text, [...(found.get(text) ?? []), pod]);
  for (const { name, agent } of pods) {
    const { certificate } = agent ?? {};
    if (!certificate) continue;
    const { days, expires, ignored } = certificate;
    if (days < 0) note(`has expired, on ${expires.slice(0, 10)}`, name);
    else if (days < MIN_VALIDITY_DAYS) note(`ends in ${days} days, on ${expires.slice(0, 10)}`, name);
    if (ignored !== undefined) note(`is the one of before, as the mounted one is not taken: ${ignored}`, name);
  }
  for (const [text, names] of found) {
    yield {
      kind: 'wrong',
      what: `the certificate of ${names.join(', ')} ${text}`,
      fix: 'renew it, or fix its Secret: "Renew the certificate" in the runbooks',
    };
  }
}

/** It runs, so the verdict stays; but somebody should know. */
export function imageFindings({ images, day }: Observation): Finding[] {
  return agedImages(images, day).map(({ what, remedy }) => ({
    kind: 'warning',
    what,
    fix: `${remedy} ("engine" or "images")`,
  }));
}
