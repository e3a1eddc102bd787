// The relay's real logic with simulated servers. There are no agents, so no fence hides a mistake of the relay.

import { expect, it } from 'vitest';
import { readRequest } from '../../simulator/model/clients.js';
import type { RelayedRequest, SimulatedRelay } from '../../simulator/model/relay.js';
import type { SimulatedServer } from '../../simulator/model/server.js';
import { handleWrite } from '../../simulator/model/server-commands.js';
import { drawSetting } from '../../simulator/model/setting.js';
import { SimulatedVolume } from '../../simulator/model/volume.js';
import { World } from '../../simulator/model/world.js';

const SEEDS = Array.from({ length: 30 }, (_, index) => index + 1);

function topology(seed: number) {
  const setting = drawSetting(seed, { profile: 'durable', servers: 3, severity: 'few' });
  const latency = { typical: 1, late: 5, lateShare: 0.1 };
  const world = new World({ ...setting, latency, fsyncMs: 1, copyMs: 10, loadMs: 10, rewriteMs: 10 });
  const { events, ledger, network, clientHost } = world;
  const [old, ...replicas] = world.servers as [SimulatedServer, SimulatedServer, SimulatedServer];
  const run = (ms: number) => events.runUntil(events.now + ms);
  const relayOf = (server: SimulatedServer) => world.relays[server.ordinal] as SimulatedRelay;
  for (const server of world.servers) {
    server.start(new SimulatedVolume(), { priority: 0, master: server === old ? undefined : old });
    relayOf(server).start();
  }
  run(2000);

  const connect = (server: SimulatedServer) => {
    let send: (request: RelayedRequest) => void = () => expect.unreachable('the relay refused the client');
    relayOf(server).connect(
      clientHost,
      'master',
      () => {},
      (opened) => {
        send = opened;
      },
    );
    run(100);
    const write = (next = () => {}) => {
      const number = ledger.next(clientHost);
      send((reply) =>
        handleWrite(server, server.clients, number, 0, 0, (answer) =>
          reply(() => {
            ledger.answered(number, answer, 0);
            next();
          }),
        ),
      );
    };
    const keepWriting = (): void => write(keepWriting);
    return { write, keepWriting, read: () => send(readRequest(server, () => {})) };
  };
  const load = () => {
    for (const client of Array.from({ length: 8 }, () => connect(old))) client.keepWriting();
    run(50 + seed / 3);
  };
  /** Stops the replication stream. Acknowledgements still arrive. */
  const cut = () => {
    for (const { host } of replicas) network.cut(old.host, host);
  };
  const promote = () => {
    const [heir, other] = replicas.sort((one, another) => another.offset - one.offset);
    heir.follow(undefined);
    other.follow(heir);
    return heir;
  };
  const staleReads = () => world.violations.filter(({ invariant }) => invariant === 'a read is stale');
  return { ledger, old, replicas, relay: relayOf(old), run, connect, load, cut, promote, staleReads };
}

it('does not release a reply with a confirmation that began before the reply arrived', () => {
  for (const seed of SEEDS) {
    const { ledger, run, load, cut, promote } = topology(seed);
    load();
    cut();
    run(100);
    expect(ledger.acknowledged).toBeGreaterThan(0);
    expect(ledger.missing(promote().dataset).acknowledged, `lost writes, seed ${seed}`).toEqual([]);
  }
});

it('serves no stale read from a deposed master whose replicas had its whole stream', () => {
  const { ledger, old, run, connect, promote, staleReads } = topology(1);
  const reader = connect(old);
  reader.read();
  run(1500);
  connect(promote()).write();
  run(100);
  reader.read();
  run(5000);
  expect(staleReads()).toEqual([]);
  expect(ledger).toMatchObject({ reads: 1, acknowledged: 1 });
});

it('serves reads while no replica can fsync, until a write bypasses the relay', () => {
  const { ledger, old, replicas, run, connect } = topology(1);
  const reader = connect(old);
  for (const replica of replicas) replica.file.leave();
  reader.read();
  run(100);
  expect(ledger.reads).toBe(1);
  old.receive(() => handleWrite(old, old.clients, ledger.next(old.host), 0, 0, () => {}));
  reader.read();
  run(500);
  expect(ledger.reads).toBe(1);
});

it('reports a value that was read directly and then lost', () => {
  const { old, run, connect, cut, promote, staleReads } = topology(1);
  const writer = connect(old);
  cut();
  writer.write();
  run(100);
  readRequest(old, () => {})((received) => received());
  connect(promote()).read();
  run(100);
  expect(staleReads()).toHaveLength(1);
});

it('delivers held replies after a crash, and none whose write is lost', () => {
  let delivered = 0;
  for (const seed of SEEDS) {
    const { ledger, old, replicas, run, load, promote } = topology(seed);
    load();
    for (const replica of replicas) replica.link.follow(undefined, false);
    run(seed % 4);
    old.end();
    run(100);
    const before = ledger.acknowledged;
    const heir = promote();
    run(2000);
    delivered += ledger.acknowledged - before;
    expect(ledger.missing(heir.dataset).acknowledged, `lost writes, seed ${seed}`).toEqual([]);
  }
  expect(delivered).toBeGreaterThan(0);
});

it('has replied to every executed write once it has drained', () => {
  for (const seed of SEEDS) {
    const { ledger, old, relay, run, load } = topology(seed);
    load();
    relay.drain(() => old.pause(10_000));
    run(500);
    expect([old.isPaused, ledger.acknowledged], `seed ${seed}`).toEqual([true, old.count]);
  }
});
