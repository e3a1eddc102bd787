import { Clock } from '../../../src/programs/agent/common/clock.js';
import type {
  PeerConnection,
  PeerConnectionEvents,
  RequestEnd,
  Transport,
} from '../../../src/programs/agent/connections/drive/transport.js';
import type { RespQuery } from '../../../src/programs/agent/connections/resp-connection.js';
import { decide } from '../../../src/programs/agent/loop/decide/agent.js';
import { Driver, type DriverHost } from '../../../src/programs/agent/loop/drive/driver.js';
import { type Observation, type Recording, summaryOf } from './record.js';
import { type RecordedReply, replyTo } from './replies.js';
import { Player } from './tape.js';

/**
 * Replays a recording against a new driver, and returns the number of decisions. Throws at the first call or decision
 * that differs from the recording.
 *
 * The recorded replies are encoded as Redis replies and parsed by the production code in `pod`. This checks that the
 * simulation and a real pod give the driver the same observed state.
 */
export function replay({ plan, observed, savedMemory, tape }: Recording, pod: Transport<RespQuery>): number {
  const player = new Player(tape);
  let decisions = 0;
  const driver: Driver<RespQuery> = new Driver({
    plan,
    observed,
    savedMemory,
    host: playedHost(player, () => driver),
    transport: playedWire(player, pod),
    decide: (now, memory) => {
      const decision = decide(now, memory);
      player.call('decision', summaryOf(decision));
      decisions++;
      return decision;
    },
  });
  const { peers, results } = driver;
  player.input('pass', driver.runOnce.bind(driver));
  player.input('changed', driver.changed.bind(driver));
  player.input('report', driver.reportReceived.bind(driver));
  player.input('requestRestart', driver.requestRestart.bind(driver));
  player.input('agentDisconnected', driver.agentDisconnected.bind(driver));
  player.input('expireServer', peers.expireServer.bind(peers));
  player.input('expireNearest', peers.expireNearest.bind(peers));
  player.input('result', results.set.bind(results));
  player.playToEnd();
  return decisions;
}

function playedHost(player: Player, driver: () => Driver<RespQuery>): DriverHost {
  return {
    clock: Object.assign(new Clock(), {
      now: () => player.call<number>('now'),
      realNow: () => player.call<number>('realNow'),
    }),
    defer: (run) => {
      player.input('defer', run);
      player.call('defer');
    },
    sleep: (ms, run) => {
      player.input('wake', run);
      player.call('sleep', ms);
    },
    observe: (observed, now) => {
      const { due, facts, votes } = player.call<Observation>('observe', now);
      Object.assign(observed, facts);
      for (const [place, seen] of [...driver().peers.sentinels.values()].entries()) seen.vote = votes[place];
      return due;
    },
    execute: (order) => player.call('execute', order),
    saveRecord: (record, done) => {
      player.input('saved', done);
      player.call('saveRecord', record);
    },
    publish: (report) => player.call('publish', report),
    persist: (saved) => player.call('persist', saved),
    log: () => {},
    decided: () => {},
  };
}

function playedWire(player: Player, pod: Transport<RespQuery>): Transport<RespQuery> {
  const kinds = new Map<RespQuery, string>();
  const line = (name: string, events: PeerConnectionEvents): PeerConnection<RespQuery> => {
    player.input(`${name} ready`, events.onReady);
    player.input(`${name} lost`, events.onLost);
    return {
      get connectedSince() {
        return player.call<number | undefined>('connectedSince', name);
      },
      abort: () => player.call('abort', name),
      ask: (query, askedAt, done) => {
        const asked = `${name} ${kinds.get(query)}`;
        player.input(asked, (end: RequestEnd, said: RecordedReply) => {
          done(end === 'answered' || end === 'same' ? answer(query, askedAt, said) : end);
        });
        player.call('ask', asked);
      },
    };
  };
  const named = <All extends Readonly<Record<string, RespQuery>>>(all: All): All => {
    for (const [kind, query] of Object.entries(all)) kinds.set(query, kind);
    return all;
  };
  return {
    toServer: (address, purpose, events) => line(`${purpose} ${address}`, events),
    toSentinel: (address, events) => line(`sentinel ${address}`, events),
    // The other requests are omitted, because the models do not simulate disconnected clients or a Sentinel's CPU
    // usage.
    serverQueries: (address, seen) => {
      const { info } = pod.serverQueries(address, seen);
      return named({ info });
    },
    sentinelQueries: (address, seen) => {
      const { view, replicas, claim } = pod.sentinelQueries(address, seen);
      return named({ view, replicas, claim });
    },
  };
}

function answer(query: RespQuery, askedAt: number, said: RecordedReply): RequestEnd {
  const replies = query.commands().map((command) => replyTo(command, said));
  const taken = query.take(replies.at(-1) ?? null, askedAt, replies.slice(0, -1));
  // A real agent queries a Sentinel again when it sees a failover. The model's single reply covers both requests.
  if (taken === 'again') return answer(query, askedAt, said);
  if (taken === 'same') return taken;
  return taken ? 'answered' : 'busy';
}
