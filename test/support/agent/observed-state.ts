import { readSettings } from '../../../src/programs/agent/config/agent-settings.js';
import { podConfigOf } from '../../../src/programs/agent/config/pod-config.js';
import { type Memory, newMemory } from '../../../src/programs/agent/loop/decide/memory.js';
import { measureLag, NO_LAG } from '../../../src/programs/agent/replication/decide/lag.js';
import type {
  MasterView,
  ObservedState,
  PodConfig,
  ServerInfo,
} from '../../../src/programs/agent/state/observed-state.js';
import { NO_DATA } from '../../../src/programs/agent/state/position.js';
import { environment } from './environment.js';
import { RUN, recordOf } from './protocol.js';

export const ADDRESSES = ['10.0.0.1', '10.0.0.2', '10.0.0.3'];
export const [OTHER = '', ME = ''] = ADDRESSES;
export const NOW = 100_000;

const INFO: ServerInfo = {
  role: 'master',
  loading: false,
  offset: 4711,
  priority: 0,
  master: '',
  linkUp: false,
  syncing: false,
  heardMs: 0,
  linkDownMs: 0,
  replicas: [],
  changes: 0,
  rewriting: false,
  replicationId: 'stream-4',
  streamOffset: 4711,
  isOnDisk: true,
};
export const REPLICA: Partial<ServerInfo> = { role: 'replica', master: OTHER, linkUp: true, priority: 100 };

/** Overrides for the state that `observedState()` builds. */
export interface StateOverrides {
  info?: Partial<ServerInfo>;
  infoAt?: number;
  contact?: 'answered' | 'refused';
  /** The master and epoch that each Sentinel reports. Undefined means that the Sentinel does not reply. */
  named?: ([string, number] | undefined)[];
  viewAt?: number;
  parts?: string;
  plan?: Partial<PodConfig>;
  memory?: Partial<Memory>;
}

export function observedState({
  info = {},
  infoAt = NOW - 500,
  contact = 'answered',
  named,
  viewAt = NOW - 500,
  parts,
  plan: policy,
  memory,
}: StateOverrides = {}) {
  const hosts = ADDRESSES.join(' ');
  const settings = readSettings(environment({ SERVERS: hosts, SENTINELS: hosts, ...(parts && { PARTS: parts }) }));
  const plan = { ...podConfigOf(settings, { servers: ADDRESSES, sentinels: ADDRESSES }), ...policy };
  const views = named ?? [
    [ME, 4],
    [ME, 4],
    [ME, 4],
  ];
  const view = ([master, epoch]: [string, number]): MasterView => ({
    master,
    epoch,
    subjectivelyDown: false,
    objectivelyDown: false,
    failoverInProgress: false,
    elected: false,
    met: true,
    heardMs: 100,
  });
  const observed: ObservedState = {
    now: NOW,
    realNow: NOW,
    plan,
    servers: new Map([[ME, { contact, askedAt: infoAt, info: { ...INFO, ...info }, infoAt }]]),
    sentinels: new Map(
      ADDRESSES.map((address, place) => {
        const names = views[place];
        const seen = {
          contact: names ? ('answered' as const) : ('silent' as const),
          askedAt: viewAt,
          viewAt,
          replicasAt: -Infinity,
        };
        return [address, names ? { ...seen, view: view(names) } : seen];
      }),
    ),
    agents: new Map(),
    agentId: 'agent-1',
    epochRecord: recordOf(4, info.role === 'replica' ? 0 : 1),
    isSavingRecord: false,
    server: { state: 'running', run: RUN, since: 0 },
    sentinel: { state: 'running', since: 0 },
    data: { there: true, position: NO_DATA },
    sentinelState: { configEpoch: 0, leaderEpoch: 0, currentEpoch: 0, hadData: true },
    promoteOrdered: false,
    restartRequests: new Map(),
    results: new Map(),
  };
  return { observed, memory: { ...newMemory(), lag: measureLag(observed, NO_LAG).memory, ...memory } };
}
