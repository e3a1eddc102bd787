import type { SimulatedQuery } from '../../../simulator/model/connection.js';
import type { SettingOptions } from '../../../simulator/model/setting.js';
import { runSeed } from '../../../simulator/random/run.js';
import { Clock } from '../../../src/programs/agent/common/clock.js';
import type {
  PeerConnection,
  PeerConnectionEvents,
  RequestEnd,
  Transport,
} from '../../../src/programs/agent/connections/drive/transport.js';
import { type Decision, decide } from '../../../src/programs/agent/loop/decide/agent.js';
import { Driver, type DriverHost, type DriverProps } from '../../../src/programs/agent/loop/drive/driver.js';
import type { ObservedState, Vote } from '../../../src/programs/agent/state/observed-state.js';
import type { RecordedReply } from './replies.js';
import { type Entry, Recorder } from './tape.js';

/** The recording of one agent process, from start to exit. */
export interface Recording extends Pick<DriverProps<unknown>, 'plan' | 'observed' | 'savedMemory'> {
  readonly tape: readonly Entry[];
}

/**
 * The result of a call of `DriverHost.observe`: its return value, and the observed state that it updated. Votes are recorded
 * here because commands store them, not the wire.
 */
export interface Observation {
  readonly due: number;
  readonly facts: Partial<ObservedState>;
  readonly votes: readonly (Vote | undefined)[];
}

/**
 * The fields of a decision that the recording and the replay must agree on. Memory is omitted, because a difference
 * there shows in later decisions.
 */
export function summaryOf({ orders, log, needs, why, again }: Decision) {
  return { orders, log, needs, why, again };
}

/** Simulates one seed, and returns a recording for each agent process that ran. */
export function recordSeed(seed: number, choice: SettingOptions): Recording[] {
  const recordings: Recording[] = [];
  const driver = (props: DriverProps<SimulatedQuery>) => {
    const recorder = new Recorder();
    const { plan, observed, savedMemory } = props;
    recordings.push({ ...structuredClone({ plan, observed, savedMemory }), tape: recorder.tape });
    return recordedDriver(props, recorder);
  };
  runSeed(seed, { ...choice, differences: { driver } });
  return recordings;
}

function recordedDriver(props: DriverProps<SimulatedQuery>, recorder: Recorder): Driver<SimulatedQuery> {
  const driver = new Driver({
    ...props,
    host: recordedHost(props.host, recorder),
    transport: recordedWire(props.transport, recorder),
    decide: (observed, memory) => {
      const decision = decide(observed, memory);
      recorder.call('decision', summaryOf(decision), () => {});
      return decision;
    },
  });
  const { peers, results } = driver;
  driver.runOnce = recorder.input('pass', driver.runOnce.bind(driver));
  driver.changed = recorder.input('changed', driver.changed.bind(driver));
  driver.reportReceived = recorder.input('report', driver.reportReceived.bind(driver));
  driver.agentDisconnected = recorder.input('agentDisconnected', driver.agentDisconnected.bind(driver));
  driver.requestRestart = recorder.input('requestRestart', driver.requestRestart.bind(driver));
  peers.expireServer = recorder.input('expireServer', peers.expireServer.bind(peers));
  peers.expireNearest = recorder.input('expireNearest', peers.expireNearest.bind(peers));
  results.set = recorder.input('result', results.set.bind(results));
  recorder.ready();
  return driver;
}

function recordedHost(host: DriverHost, recorder: Recorder): DriverHost {
  return {
    clock: Object.assign(new Clock(), {
      now: () => recorder.call('now', undefined, () => host.clock.now()),
      realNow: () => recorder.call('realNow', undefined, () => host.clock.realNow()),
      expect: (at: number) => host.clock.expect(at),
    }),
    defer: (run) => recorder.call('defer', undefined, () => host.defer(recorder.input('defer', run))),
    sleep: (ms, run) => recorder.call('sleep', ms, () => host.sleep(ms, recorder.input('wake', run))),
    observe: (observed, now) =>
      recorder.call('observe', now, (): Observation => {
        const due = host.observe(observed, now);
        const { server, sentinel, data, sentinelState, isGatewayDown } = observed;
        const { stopRequestedAt, promoteOrdered, switchover } = observed;
        const facts = {
          server,
          sentinel,
          data,
          sentinelState,
          isGatewayDown,
          stopRequestedAt,
          promoteOrdered,
          switchover,
        };
        return { due, facts, votes: [...observed.sentinels.values()].map(({ vote }) => vote) };
      }).due,
    execute: (order) => recorder.call('execute', order, () => host.execute(order)),
    saveRecord: (record, done) =>
      recorder.call('saveRecord', record, () => host.saveRecord(record, recorder.input('saved', done))),
    publish: (report) => recorder.call('publish', report, () => host.publish(report)),
    persist: (saved, observed) => recorder.call('persist', saved, () => host.persist(saved, observed)),
    log: (event) => host.log(event),
    decided: () => host.decided(),
  };
}

function recordedWire(transport: Transport<SimulatedQuery>, recorder: Recorder): Transport<SimulatedQuery> {
  /** The name of each request, and a function that returns the content of its latest reply. */
  const queries = new Map<SimulatedQuery, { readonly kind: string; said(): RecordedReply }>();
  const line = (
    name: string,
    events: PeerConnectionEvents,
    open: (events: PeerConnectionEvents) => PeerConnection<SimulatedQuery>,
  ): PeerConnection<SimulatedQuery> => {
    const inner = open({
      onReady: recorder.input(`${name} ready`, events.onReady),
      onLost: recorder.input(`${name} lost`, events.onLost),
    });
    return {
      get connectedSince() {
        return recorder.call('connectedSince', name, () => inner.connectedSince);
      },
      abort: () => recorder.call('abort', name, () => inner.abort()),
      ask: (query, askedAt, done) => {
        const { kind, said } = queries.get(query) as { kind: string; said(): RecordedReply };
        const ended = recorder.input(`${name} ${kind}`, (end: RequestEnd, _said: RecordedReply) => done(end));
        recorder.call('ask', `${name} ${kind}`, () => inner.ask(query, askedAt, (end) => ended(end, said())));
      },
    };
  };
  const named = <All extends Readonly<Record<string, SimulatedQuery>>>(all: All, said: () => RecordedReply): All => {
    for (const [kind, query] of Object.entries(all)) queries.set(query, { kind, said });
    return all;
  };
  return {
    toServer: (address, purpose, events) =>
      line(`${purpose} ${address}`, events, (recorded) => transport.toServer(address, purpose, recorded)),
    toSentinel: (address, events) =>
      line(`sentinel ${address}`, events, (recorded) => transport.toSentinel(address, recorded)),
    serverQueries: (address, seen) => named(transport.serverQueries(address, seen), () => ({ info: seen.info })),
    sentinelQueries: (address, seen) =>
      named(transport.sentinelQueries(address, seen), () => ({
        view: seen.view,
        replicas: seen.replicas,
        claim: seen.claim,
      })),
  };
}
