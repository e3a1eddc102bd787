import { Clock } from '../../../src/programs/agent/clock.js';
import { type Decision, decide } from '../../../src/programs/agent/decide/agent.js';
import type { Known, Vote } from '../../../src/programs/agent/decide/known.js';
import { Driver, type DriverProps, type Host } from '../../../src/programs/agent/drive/driver.js';
import type { End, Line, LineEvents } from '../../../src/programs/agent/drive/line.js';
import type { Confirmed, Wire } from '../../../src/programs/agent/drive/wire.js';
import type { Question } from '../../../src/simulator/model/line.js';
import type { Choice } from '../../../src/simulator/model/setting.js';
import { runSeed } from '../../../src/simulator/random/run.js';
import type { Said } from './replies.js';
import { type Entry, Recorder } from './tape.js';

/** The recording of one agent process, from start to exit. */
export interface Recording extends Pick<DriverProps<unknown>, 'plan' | 'known' | 'recalled'> {
  readonly tape: readonly Entry[];
}

/**
 * The result of a call of `Host.look`: its return value, and the observed state that it updated. Votes are recorded
 * here because commands store them, not the wire.
 */
export interface Looked {
  readonly due: number;
  readonly facts: Partial<Known>;
  readonly votes: readonly (Vote | undefined)[];
}

/**
 * The fields of a decision that the recording and the replay must agree on. Memory is omitted, because a difference
 * there shows in later decisions.
 */
export function essenceOf({ orders, say, needs, why, again }: Decision) {
  return { orders, say, needs, why, again };
}

/** Simulates one seed, and returns a recording for each agent process that ran. */
export function recordSeed(seed: number, choice: Choice): Recording[] {
  const recordings: Recording[] = [];
  const driver = (props: DriverProps<Question>) => {
    const recorder = new Recorder();
    const { plan, known, recalled } = props;
    recordings.push({ ...structuredClone({ plan, known, recalled }), tape: recorder.tape });
    return recordedDriver(props, recorder);
  };
  runSeed(seed, { ...choice, differences: { driver } });
  return recordings;
}

function recordedDriver(props: DriverProps<Question>, recorder: Recorder): Driver<Question> {
  const driver = new Driver({
    ...props,
    host: recordedHost(props.host, recorder),
    wire: recordedWire(props.wire, recorder),
    decide: (known, memory) => {
      const decision = decide(known, memory);
      recorder.call('decision', essenceOf(decision), () => {});
      return decision;
    },
  });
  const { peers, results } = driver;
  driver.pass = recorder.input('pass', driver.pass.bind(driver));
  driver.changed = recorder.input('changed', driver.changed.bind(driver));
  driver.leaseRenewed = recorder.input('leaseRenewed', driver.leaseRenewed.bind(driver));
  peers.expireServer = recorder.input('expireServer', peers.expireServer.bind(peers));
  peers.expireNearest = recorder.input('expireNearest', peers.expireNearest.bind(peers));
  results.set = recorder.input('result', results.set.bind(results));
  recorder.ready();
  return driver;
}

function recordedHost(host: Host, recorder: Recorder): Host {
  return {
    clock: Object.assign(new Clock(), {
      now: () => recorder.call('now', undefined, () => host.clock.now()),
      realNow: () => recorder.call('realNow', undefined, () => host.clock.realNow()),
      expect: (at: number) => host.clock.expect(at),
    }),
    soon: (run) => recorder.call('soon', undefined, () => host.soon(recorder.input('soon', run))),
    sleep: (ms, run) => recorder.call('sleep', ms, () => host.sleep(ms, recorder.input('wake', run))),
    look: (known, now) =>
      recorder.call('look', now, (): Looked => {
        const due = host.look(known, now);
        const { server, sentinel, isProxied, data, sentinelState, handOverAsked, promoteOrdered } = known;
        const facts = { server, sentinel, isProxied, data, sentinelState, handOverAsked, promoteOrdered };
        return { due, facts, votes: [...known.sentinels.values()].map(({ vote }) => vote) };
      }).due,
    carryOut: (order) => recorder.call('carryOut', order, () => host.carryOut(order)),
    remember: (durable, known) => recorder.call('remember', durable, () => host.remember(durable, known)),
    say: (event) => host.say(event),
    decided: () => host.decided(),
  };
}

function recordedWire(wire: Wire<Question>, recorder: Recorder): Wire<Question> {
  /** The name of each request, and a function that returns the content of its latest reply. */
  const questions = new Map<Question, { readonly kind: string; said(): Said }>();
  const line = (name: string, events: LineEvents, open: (events: LineEvents) => Line<Question>): Line<Question> => {
    const inner = open({
      onReady: recorder.input(`${name} ready`, events.onReady),
      onLost: recorder.input(`${name} lost`, events.onLost),
    });
    return {
      get standingSince() {
        return recorder.call('standingSince', name, () => inner.standingSince);
      },
      giveUp: () => recorder.call('giveUp', name, () => inner.giveUp()),
      ask: (question, askedAt, done) => {
        const { kind, said } = questions.get(question) as { kind: string; said(): Said };
        const ended = recorder.input(`${name} ${kind}`, (end: End, _said: Said) => done(end));
        recorder.call('ask', `${name} ${kind}`, () => inner.ask(question, askedAt, (end) => ended(end, said())));
      },
    };
  };
  const named = <All extends Readonly<Record<string, Question>>>(all: All, said: () => Said): All => {
    for (const [kind, question] of Object.entries(all)) questions.set(question, { kind, said });
    return all;
  };
  return {
    toServer: (address, purpose, events) =>
      line(`${purpose} ${address}`, events, (recorded) => wire.toServer(address, purpose, recorded)),
    toSentinel: (address, events) =>
      line(`sentinel ${address}`, events, (recorded) => wire.toSentinel(address, recorded)),
    serverQuestions: (address, seen) =>
      named(wire.serverQuestions(address, seen), () => ({ info: seen.info, position: seen.position })),
    sentinelQuestions: (address, seen) =>
      named(wire.sentinelQuestions(address, seen), () => ({ view: seen.view, replicas: seen.replicas })),
    confirmQuestion: (confirmed) => {
      let last: Confirmed | undefined;
      const confirm = wire.confirmQuestion((round) => {
        last = round;
        return confirmed(round);
      });
      return named({ confirm }, () => ({ confirmedBy: last?.replicas })).confirm;
    },
  };
}
