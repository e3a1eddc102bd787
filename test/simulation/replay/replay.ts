import { Clock } from '../../../src/programs/agent/clock.js';
import { decide } from '../../../src/programs/agent/decide/agent.js';
import { Driver, type Host } from '../../../src/programs/agent/drive/driver.js';
import type { End, Line, LineEvents } from '../../../src/programs/agent/drive/line.js';
import type { Wire } from '../../../src/programs/agent/drive/wire.js';
import type { Question } from '../../../src/programs/agent/observe/resp-line.js';
import { essenceOf, type Looked, type Recording } from './record.js';
import { replyTo, type Said } from './replies.js';
import { Player } from './tape.js';

/**
 * Replays a recording against a new driver, and returns the number of decisions. Throws at the first call or decision
 * that differs from the recording.
 *
 * The recorded replies are encoded as Redis replies and parsed by the production code in `pod`. This checks that the
 * simulation and a real pod give the driver the same observed state.
 */
export function replay({ plan, known, recalled, tape }: Recording, pod: Wire<Question>): number {
  const player = new Player(tape);
  let decisions = 0;
  const driver: Driver<Question> = new Driver({
    plan,
    known,
    recalled,
    host: playedHost(player, () => driver),
    wire: playedWire(player, pod),
    decide: (now, memory) => {
      const decision = decide(now, memory);
      player.call('decision', essenceOf(decision));
      decisions++;
      return decision;
    },
  });
  const { peers, results } = driver;
  player.input('pass', driver.pass.bind(driver));
  player.input('changed', driver.changed.bind(driver));
  player.input('leaseRenewed', driver.leaseRenewed.bind(driver));
  player.input('expireServer', peers.expireServer.bind(peers));
  player.input('expireNearest', peers.expireNearest.bind(peers));
  player.input('result', results.set.bind(results));
  player.playToEnd();
  return decisions;
}

function playedHost(player: Player, driver: () => Driver<Question>): Host {
  return {
    clock: Object.assign(new Clock(), {
      now: () => player.call<number>('now'),
      realNow: () => player.call<number>('realNow'),
    }),
    soon: (run) => {
      player.input('soon', run);
      player.call('soon');
    },
    sleep: (ms, run) => {
      player.input('wake', run);
      player.call('sleep', ms);
    },
    look: (known, now) => {
      const { due, facts, votes } = player.call<Looked>('look', now);
      Object.assign(known, facts);
      for (const [place, seen] of [...driver().peers.sentinels.values()].entries()) seen.vote = votes[place];
      return due;
    },
    carryOut: (order) => player.call('carryOut', order),
    remember: (durable) => player.call('remember', durable),
    say: () => {},
    decided: () => {},
  };
}

function playedWire(player: Player, pod: Wire<Question>): Wire<Question> {
  const kinds = new Map<Question, string>();
  const line = (name: string, events: LineEvents): Line<Question> => {
    player.input(`${name} ready`, events.onReady);
    player.input(`${name} lost`, events.onLost);
    return {
      get standingSince() {
        return player.call<number | undefined>('standingSince', name);
      },
      giveUp: () => player.call('giveUp', name),
      ask: (question, askedAt, done) => {
        const asked = `${name} ${kinds.get(question)}`;
        player.input(asked, (end: End, said: Said) => {
          done(end === 'answered' || end === 'same' ? answer(question, askedAt, said) : end);
        });
        player.call('ask', asked);
      },
    };
  };
  const named = <All extends Readonly<Record<string, Question>>>(all: All): All => {
    for (const [kind, question] of Object.entries(all)) kinds.set(question, kind);
    return all;
  };
  return {
    toServer: (address, purpose, events) => line(`${purpose} ${address}`, events),
    toSentinel: (address, events) => line(`sentinel ${address}`, events),
    // The other requests are omitted, because the models do not simulate disconnected clients or a Sentinel's CPU
    // usage.
    serverQuestions: (address, seen) => {
      const { info, position } = pod.serverQuestions(address, seen);
      return named({ info, position });
    },
    sentinelQuestions: (address, seen) => {
      const { view, replicas } = pod.sentinelQuestions(address, seen);
      return named({ view, replicas });
    },
    confirmQuestion: (confirmed) => named({ confirm: pod.confirmQuestion(confirmed) }).confirm,
  };
}

function answer(question: Question, askedAt: number, said: Said): End {
  const replies = question.commands().map((command) => replyTo(command, said));
  const taken = question.take(replies.at(-1) ?? null, askedAt, replies.slice(0, -1));
  // A real agent queries a Sentinel again when it sees a failover. The model's single reply covers both requests.
  if (taken === 'again') return answer(question, askedAt, said);
  if (taken === 'same') return taken;
  return taken ? 'answered' : 'busy';
}
