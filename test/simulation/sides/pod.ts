import type { IncarnationRecord } from '../../../src/contract/receiving.js';
import { newMemory } from '../../../src/programs/agent/loop/decide/memory.js';
import type { EpochRecord } from '../../../src/programs/agent/protocol/state.js';
import {
  decideIncarnationId,
  type IncarnationIdMemory,
} from '../../../src/programs/agent/receiving/decide/incarnation-id.js';
import { decideReceiving, isPhaseUndecided } from '../../../src/programs/agent/receiving/decide/receiving.js';
import { holdStart } from '../../../src/programs/agent/receiving/decide/writer.js';
import { IncarnationDriver } from '../../../src/programs/agent/receiving/drive/incarnation.js';
import type { ObservedState, OrderResult, PeerReport } from '../../../src/programs/agent/state/observed-state.js';
import type { Order } from '../../../src/programs/agent/state/orders.js';
import { Round } from '../../../src/programs/agent/state/round.js';
import { observedState } from '../../support/agent/observed-state.js';
import type { Topology } from './topology.js';

/** The setting in a topology file that names another side. */
export type Setting = 'nothing' | 'migrateFrom' | 'migrateTo' | 'standbyOf' | 'standbyOf: none';

const TEMPLATE = observedState().observed;
const EMPTY_VOLUME = { ...TEMPLATE.data, there: false };
const NEW_SENTINEL = { ...TEMPLATE.sentinelState, hadData: false };
const MEMORY = newMemory();
const NO_PEERS = new Map<string, PeerReport>();

type Observed = { -readonly [Key in keyof ObservedState]: ObservedState[Key] };

interface Volume {
  record?: IncarnationRecord;
  epochRecord?: EpochRecord;
  hasData: boolean;
}

/** One life of a pod. Its agent runs the real decisions about the phase, the writer record and the incarnation. */
export class Pod {
  readonly driver: IncarnationDriver;
  readonly address: string;
  isRunning = false;
  isAttached = false;
  promoteOrdered = false;
  private readonly plan: ObservedState['plan'];
  private readonly results = new Map<number, OrderResult>();
  private readonly startedAt: number;
  private receiving = MEMORY.receiving;
  private idMemory: IncarnationIdMemory = {};
  private numbers = 0;
  private watchesPeers = false;
  private cached?: { readonly version: number; readonly observed: Observed };
  private decidedAt = -1;

  constructor(
    private readonly topology: Topology,
    readonly ordinal: number,
    readonly volume: Volume,
    readonly setting: Setting,
  ) {
    const { addresses, around } = topology;
    this.address = addresses[ordinal] as string;
    this.startedAt = around.now;
    const { address } = this;
    this.plan = { ...TEMPLATE.plan, ordinal, me: address, nearest: address, servers: addresses, sentinels: addresses };
    const host = {
      imports: {
        mayReceive: setting !== 'nothing' && setting !== 'standbyOf: none',
        mayRestore: true,
        isSite: setting === 'standbyOf',
        isFormerSite: setting === 'standbyOf: none',
      },
      stored: volume.record,
      randomId: () => around.newId(),
      fetch: () => {},
      save: (record: IncarnationRecord, done: (isSaved: boolean) => void) => {
        volume.record = record;
        around.log(`    ${topology.name}-${ordinal} saves ${JSON.stringify(record)}`);
        done(true);
      },
    };
    this.driver = new IncarnationDriver(
      host,
      () => this.observed,
      () => around.now,
      () => topology.touch(),
    );
  }

  get phase(): IncarnationRecord['phase'] | undefined {
    return this.volume.record?.phase;
  }

  /** Whether the agent takes part in elections. */
  get isDecided(): boolean {
    if (this.phase !== 'new') return this.phase !== undefined;
    const incarnation = { ...this.driver.observed, peers: this.topology.peersOf(this) };
    return !isPhaseUndecided({ ...this.observed, incarnation });
  }

  /** Why the agent keeps its server from starting, if it does. */
  get hold(): string | undefined {
    return this.isRunning ? undefined : holdStart(this.observed, undefined)?.why;
  }

  /** Runs the agent's decisions once, unless nothing has changed since the last time. */
  decide(): void {
    const { topology } = this;
    if (this.decidedAt === topology.version && !this.driver.observed.pending) return;
    this.decidedAt = topology.version;
    const { observed } = this;
    observed.now = topology.around.now;
    observed.servers = topology.servers;
    this.driver.observed.peers = this.watchesPeers ? topology.peersOf(this) : NO_PEERS;
    const round = new Round(this.numbers);
    this.receiving = decideReceiving(observed, this.receiving, topology.reportOf(this), round);
    if (!round.hasOrdered('save-incarnation'))
      this.idMemory = round.add('incarnation-id', decideIncarnationId(observed, this.idMemory));
    const { orders, needs } = round.finish(MEMORY);
    this.numbers = round.numbers;
    if (!this.watchesPeers && needs.agents !== undefined) this.decidedAt = -1;
    this.watchesPeers = needs.agents !== undefined;
    for (const order of orders) this.execute(order);
  }

  private execute(order: Order): void {
    if (order.do === 'save-incarnation') this.driver.save(order.record);
    else if (order.do === 'reply-to-feeder') this.driver.reply(order.refusal);
    else if (order.do === 'forget-promote') this.promoteOrdered = false;
    else if (order.do === 'keep-dump') this.topology.around.dump(this.topology.data);
    else if (order.do === 'set-feeder') {
      this.isAttached = order.feeder !== undefined;
      this.topology.link = undefined;
    } else throw new Error(`The model cannot execute the order ${order.do}.`);
    if ('number' in order && order.number !== undefined) this.results.set(order.number, 'done');
    this.topology.touch();
  }

  private get observed(): Observed {
    const { topology, volume } = this;
    if (this.cached?.version === topology.version) return this.cached.observed;
    const observed: Observed = {
      realNow: topology.around.now,
      agentId: '',
      sentinels: TEMPLATE.sentinels,
      isSavingRecord: false,
      restartRequests: TEMPLATE.restartRequests,
      now: topology.around.now,
      plan: this.plan,
      servers: topology.servers,
      agents: topology.agentsOf(this),
      epochRecord: volume.epochRecord,
      server: { state: this.isRunning ? 'running' : 'waiting', since: this.startedAt },
      sentinel: { state: 'waiting', since: this.startedAt },
      data: volume.hasData ? TEMPLATE.data : EMPTY_VOLUME,
      sentinelState: NEW_SENTINEL,
      incarnation: this.driver.observed,
      promoteOrdered: this.promoteOrdered,
      results: this.results,
    };
    this.cached = { version: topology.version, observed };
    return observed;
  }
}
