// The relay's real logic with simulated servers. There are no agents, so no fence hides a mistake of the relay.

import { afterEach, describe, expect, it, vi } from 'vitest';
import { readRequest } from '../../simulator/model/clients.js';
import type { RelayedRequest, SimulatedRelay } from '../../simulator/model/relay.js';
import { SimulatedRelayFile } from '../../simulator/model/relay-file.js';
import { SimulatedKeyWatch, SimulatedWitness } from '../../simulator/model/relay-reads.js';
import type { SimulatedServer } from '../../simulator/model/server.js';
import { handleWrite } from '../../simulator/model/server-commands.js';
import { ServerFile } from '../../simulator/model/server-file.js';
import { drawSetting } from '../../simulator/model/setting.js';
import { SimulatedVolume } from '../../simulator/model/volume.js';
import { World } from '../../simulator/model/world.js';

const SEEDS = Array.from({ length: 30 }, (_, index) => index + 1);

afterEach(() => void vi.restoreAllMocks());

function topology(seed: number, maxStaleMs = 0) {
  const setting = drawSetting(seed, { profile: 'durable', servers: 3, severity: 'few' });
  const latency = { typical: 1, late: 5, lateShare: 0.1 };
  const world = new World({ ...setting, latency, fsyncMs: 1, copyMs: 10, loadMs: 10, rewriteMs: 10 });
  const { events, ledger, network, clientHost } = world;
  const [old, ...replicas] = world.servers as [SimulatedServer, SimulatedServer, SimulatedServer];
  const run = (ms: number) => events.runUntil(events.now + ms);
  const relayOf = (server: SimulatedServer) => world.relays[server.ordinal] as SimulatedRelay;
  for (const server of world.servers) {
    server.start(new SimulatedVolume(), { priority: 0, master: server === old ? undefined : old });
    Object.assign(relayOf(server), { term: 'first', maxStaleMs }).start();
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
    return { write, keepWriting, read: (key?: string, done = () => {}) => send(readRequest(server, done, key)) };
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
    for (const replica of replicas) relayOf(replica).term = 'second';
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

describe("a power cut of the master's node", () => {
  /** Returns the number of acknowledged writes that the master's disk lacks, and of seeds with a replica ahead of that disk. */
  function cutPower() {
    const found = { lost: 0, replicasAhead: 0 };
    for (const seed of SEEDS) {
      const { ledger, old, replicas, load } = topology(seed);
      old.disk.slowness = 8;
      load();
      const onDisk = old.volume.aof?.synced ?? expect.unreachable();
      found.lost += ledger.missing(onDisk).acknowledged.length;
      if (replicas.some(({ count }) => count > onDisk.count)) found.replicasAhead++;
    }
    return found;
  }

  it('can leave a replica ahead, but only by unacknowledged writes', () => {
    const { lost, replicasAhead } = cutPower();
    expect(lost).toBe(0);
    expect(replicasAhead).toBeGreaterThan(0);
  });

  it('loses no write that is followed by the start of a rewrite', () => {
    const { changed } = ServerFile.prototype;
    // No rewrite ends before the cut, because its base file would have the writes.
    vi.spyOn(ServerFile.prototype, 'compact').mockReturnValue();
    vi.spyOn(ServerFile.prototype, 'changed').mockImplementation(function (this: ServerFile) {
      const blockedMs = changed.call(this);
      this.startRewrite();
      return blockedMs;
    });
    expect(cutPower().lost).toBe(0);
  });

  it('loses writes if the relay does not wait for its fsync', () => {
    const { flush } = SimulatedRelayFile.prototype;
    vi.spyOn(SimulatedRelayFile.prototype, 'flush').mockImplementation(function (
      this: SimulatedRelayFile,
      bytes,
      done,
    ) {
      flush.call(this, bytes, () => {});
      done(true, 0);
    });
    expect(cutPower().lost).toBeGreaterThan(0);
  });
});

describe('a clean read', () => {
  /** Returns a topology whose relay has begun to release the reads of `reader` without a confirmation. */
  function reading(maxStaleMs = 0) {
    const world = topology(1, maxStaleMs);
    const reader = world.connect(world.old);
    const writer = world.connect(world.old);
    while (world.relay.cleanReads < 3) {
      reader.read('0');
      world.run(30);
    }
    return { ...world, reader, writer };
  }

  /** Reads the key of a write that no replica gets. Returns the reads that were answered, and the violations. */
  function readLostWrite() {
    const { ledger, cut, run, connect, promote, staleReads, reader, writer } = reading(100);
    const before = ledger.reads;
    cut();
    writer.write();
    for (const key of ['0', '1']) reader.read(key);
    run(50);
    const answered = ledger.reads - before;
    connect(promote()).read();
    run(100);
    return { answered, violations: staleReads().length };
  }

  /** Reads from the old master, `ms` after a write to the new one. */
  function readFromDeposed(maxStaleMs: number, ms: number) {
    const { connect, run, promote, staleReads, reader } = reading(maxStaleMs);
    connect(promote()).write();
    run(ms);
    reader.read('0');
    run(1000);
    return staleReads().length;
  }

  it('is answered beside an unconfirmed write of another key, and never returns that write', () => {
    expect(readLostWrite()).toEqual({ answered: 1, violations: 0 });
  });

  it("returns a value that is then lost if the relay does not wait for the server's report", () => {
    const { sync } = SimulatedKeyWatch.prototype;
    vi.spyOn(SimulatedKeyWatch.prototype, 'sync').mockImplementation(function (this: SimulatedKeyWatch, done) {
      sync.call(this, () => {});
      done(true);
    });
    expect(readLostWrite()).toEqual({ answered: 2, violations: 1 });
  });

  it('is never stale, unless the witnesses ignore their term', () => {
    expect(readFromDeposed(0, 100)).toBe(0);
    vi.spyOn(SimulatedWitness.prototype, 'ask').mockImplementation((done) => done('first'));
    expect(readFromDeposed(0, 100)).toBe(1);
  });

  it('is stale only within maxReadStaleness', () => {
    expect([100, 900].map((ms) => readFromDeposed(1000, ms))).toEqual([1, 0]);
  });
});
