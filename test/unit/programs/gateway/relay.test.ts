import { describe, expect, it } from 'vitest';
import type { PeerReply, RelaySession, WaitResult } from '../../../../src/programs/gateway/release/host.js';
import type { Failure } from '../../../../src/redis/outcome.js';
import { ScriptedHost } from './relay-host.js';

const fsynced = (replicas: number, locally = true) => ({ locally, replicas });
const replica = (host: string, offset: number, port = 6379) => ({ host, port, state: 'online', offset });

/** Returns a master at `offset`. By default, one of its replicas has acknowledged the marker after that offset. */
function master(offset = 100, acknowledged = offset + 1): WaitResult {
  const replicas = [replica('two', 1), replica('one', acknowledged), replica('foreign', 9999, 0)];
  return { role: 'master', replicationId: 'old', offset, linkUp: false, replicas, fsynced: fsynced(1) };
}

/** Returns a new master that had this much of the old master's stream when it was promoted. */
function newMaster(offset: number, replicationId = 'old'): WaitResult {
  return { ...master(), replicationId: 'new', previous: { replicationId, offset } };
}

const REPLICA: WaitResult = { ...master(), role: 'replica', linkUp: true };
const BUSY: Failure = { kind: 'busy', message: 'BUSY' };
const SILENT: Failure = { kind: 'silent', afterMs: 1000 };
const DISCONNECTED: Failure = { kind: 'refused', message: 'disconnected' };
const DOWN: Failure = { kind: 'refused', message: 'down', isNotListening: true };
const CONFIRMATION = 'INFO, PUBLISH, WAIT 1';
const SPARE = { link: 1 };
const ROLE_CHANGED = "2 role-changed: the server's role or replication ID has changed";

/** Returns an idle relay with the clients `a` and `b`. */
function serving(server = master()): ScriptedHost {
  const host = new ScriptedHost().accept('a', 'read').accept('b', 'read').reply(server).reply(server);
  expect(host.takeEvents()).toBe('a admitted, b admitted');
  return host.advance(1000);
}

/** Returns a relay that holds the reply to a write for `a`. Its last `markers` fsyncs have taken that long. */
function confirming(ms: number, view = master(), host = serving(view), markers = 8): ScriptedHost {
  for (let earlier = 0; earlier < markers; earlier++) host.hold('a').advance(ms).reply(view).advance(1000);
  host.takeEvents();
  return host.hold('a').advance(ms).reply(view, { count: 2 });
}

/** Returns a relay whose master has crashed before it confirmed replies for `a` at offset 100 and `b` at 200. */
function crashed(): ScriptedHost {
  const host = serving().hold('a').reply(master(100, 1)).hold('b').reply(master(200), SPARE).reply(DOWN);
  expect(host.takeEvents()).toBe('a suspended, b suspended');
  expect(host.outstanding()).toEqual(['closed', 'closed']);
  return host;
}

describe('a confirmation', () => {
  it('serves all replies of one turn, once a peer has the marker', () => {
    const host = serving().hold('a', 'b');
    expect(host.outstanding()).toEqual([CONFIRMATION]);
    expect(host.reply(master(100, 100)).takeEvents()).toBe('');
    expect(host.advance(20).reply(master()).takeEvents()).toBe('a released, b released');
    expect(host.confirmationSeconds.at(-1)).toBe(0.02);
    expect(host.advance(60_000).outstanding()).toEqual(['']);
  });

  it('does not cover a later reply, whose marker is sent at once on a second link', () => {
    const host = serving().hold('a').hold('b').hold('a');
    expect(host.outstanding()).toEqual([CONFIRMATION, 'INFO, PUBLISH']);
    expect(host.reply(master(200), SPARE).outstanding()).toEqual([CONFIRMATION, 'INFO, PUBLISH']);
    expect(host.reply(master(300), SPARE).reply(master()).takeEvents()).toBe('a released');
    expect(host.hold('b').outstanding()).toEqual(['INFO, PUBLISH', 'WAIT 1']);
    expect(host.reply(master(300), SPARE).takeEvents()).toBe('b released, a released');
  });

  it.each<[string, (host: ScriptedHost) => unknown]>([
    ['INFO has failed', (host) => host.reply(BUSY, { link: 1, count: 1 }).reply(master(), SPARE)],
    ['PUBLISH has failed', (host) => host.reply(master(), { link: 1, count: 1 }).reply(BUSY, SPARE)],
    ['link has closed', (host) => host.reply(master(), SPARE).links[1]?.close()],
  ])('replaces a marker whose %s', (_, fail) => {
    const host = serving().hold('a').hold('b');
    fail(host);
    expect(host.reply(master()).takeEvents()).toBe('a released');
    expect(host.outstanding()[0]).toBe(CONFIRMATION);
  });

  it.each([BUSY, SILENT])('is repeated if the server is $kind, while new clients may connect', (failure) => {
    const host = serving().hold('a').advance(250).accept('c');
    expect(host.takeEvents()).toBe('');
    host.reply(failure, { count: 1 }).reply(master());
    expect(host.takeEvents()).toBe('c admitted');
    expect(host.outstanding()).toEqual(['']);
    expect(host.advance(10).reply(master()).takeEvents()).toBe('a released');
  });

  it("shares one batch and one timer, so a new client does not delay a reply's marker", () => {
    const host = serving().hold('a').advance(250).hold('b').hold('a').accept('c');
    expect(host.reply(master(), SPARE).outstanding()).toEqual([CONFIRMATION, 'INFO, PUBLISH']);
    expect(host.timers).toHaveLength(1);
  });

  it('is not repeated after an error', () => {
    expect(serving().hold('a').reply({ kind: 'denied', message: 'NOPERM' }).takeEvents()).toBe('a closed, b closed');
  });

  it('continues with the later marker if the earlier one fails', () => {
    const host = serving().hold('a').hold('b').reply(master(), SPARE).reply(BUSY);
    expect(host.advance(10).outstanding()).toEqual(['', 'WAIT 1']);
  });

  it('is repeated on a new link if the master closes the first, while new clients are refused', () => {
    const host = serving().hold('a');
    host.links[0]?.close();
    expect(host.accept('c').reply(DISCONNECTED).advance(10).reply(master(), SPARE).takeEvents()).toBe(
      'c refused, a released',
    );
    expect(host.closures).toEqual(['1 server-unavailable: disconnected']);
  });

  it.each<[string, PeerReply, PeerReply]>([
    ['both peers replicate slowly', REPLICA, REPLICA],
    ['one peer is silent', 'silent', REPLICA],
    ['one peer is down, and the other is loading', 'down', { ...REPLICA, replicationId: 'none', linkUp: false }],
  ])('has no deadline if %s', (_, one, other) => {
    const host = serving().hold('a').reply(master(100, 50));
    for (let second = 0; second < 120; second++) host.advance(1000).replyAsPeer(one).replyAsPeer(other);
    expect(host.reply(master()).takeEvents()).toBe('a released');
  });

  it.each<[string, PeerReply, PeerReply, number]>([
    ['both peers are silent', 'silent', 'silent', 1000],
    ['one peer is silent, and the other follows another master', 'silent', { ...REPLICA, replicationId: 'new' }, 1000],
    ['both peers are down', 'down', 'down', 30_000],
    ['one peer is down, and the other is silent', 'down', 'silent', 30_000],
  ])('is given up if %s', (_, one, other, limitMs) => {
    const host = serving().hold('a').advance(250).accept('c').replyAsPeer(one).replyAsPeer(other);
    expect(host.advance(limitMs - 251).takeEvents()).toBe('');
    expect(host.peerRequests).toHaveLength(2);
    expect(host.advance(1).takeEvents()).toBe('a closed, b closed, c gets NOREPLICAS');
    expect(host.hold('a').advance(100).outstanding()).toEqual(['closed']);
  });

  it('does not count a peer that was silent during an earlier confirmation', () => {
    const host = serving().hold('a').advance(250).replyAsPeer('silent').reply(master()).replyAsPeer('silent');
    expect(host.hold('b').advance(5000).takeEvents()).toBe('a released');
  });

  it('without connected replicas refuses reads, admits clients, and keeps the reply to a write', () => {
    const alone = { ...master(), replicas: [] };
    const host = serving().accept('reader').hold('a').reply(alone).hold('reader');
    expect(host.reply(alone, SPARE).advance(749).accept('c').takeEvents()).toBe('reader admitted');
    expect(host.advance(500).takeEvents()).toBe('reader gets NOREPLICAS, c admitted');
    expect(host.reply(master()).reply(master(), SPARE).takeEvents()).toBe('a released');
  });

  it('sends no request to the peers unless a master has stalled', () => {
    expect(serving().hold('a').reply(master()).advance(200).hold('a').advance(200).peerRequests).toEqual([]);
    expect(serving(REPLICA).hold('a').advance(1000).peerRequests).toEqual([]);
  });
});

describe('after a confirmation from disk', () => {
  const onDisk = { ...master(), fileVersion: 'first', fsynced: fsynced(1) };
  const inMemory = { ...onDisk, fsynced: fsynced(0) };

  it.each([
    ['first', ''],
    ['second', 'WAITAOF 1'],
    [undefined, 'WAITAOF 1'],
  ])('a reply with the file version %s then waits for "%s"', (fileVersion, next) => {
    expect(
      serving(onDisk)
        .hold('a')
        .reply({ ...inMemory, fileVersion })
        .outstanding(),
    ).toEqual([next]);
  });

  it('a read still needs a peer that has its marker', () => {
    expect(
      serving(onDisk)
        .hold('a')
        .reply({ ...onDisk, ...master(100, 100) })
        .takeEvents(),
    ).toBe('');
  });

  it('a write between the marker and its confirmation is not yet on disk', () => {
    const later = { fileVersion: 'second' };
    const host = serving(onDisk)
      .hold('a')
      .reply(onDisk, { count: 2 })
      .reply({ ...onDisk, ...later });
    expect(
      host
        .hold('b')
        .reply({ ...inMemory, ...later })
        .takeEvents(),
    ).toBe('a released');
  });

  it.each([
    ['reads', ['first', 'first'], false],
    ['a read and a write', ['first', 'second'], false],
    ['two writes', ['second', 'third'], true],
    ['two writes and a read', ['second', 'third', 'third'], false],
  ])('the guess after %s affects only the hint, and never skips a needed fsync', (_, versions, expectsFsync) => {
    const host = serving(onDisk);
    for (const fileVersion of versions) host.hold('a').reply({ ...onDisk, fileVersion });
    expect(host.hold('a').links[0]?.expectsFsync).toBe(expectsFsync);
    expect(host.reply({ ...inMemory, fileVersion: 'last' }).outstanding()).toEqual(['WAITAOF 1']);
  });

  it('the same file version proves nothing in the next tenure', () => {
    const next = { ...inMemory, replicationId: 'new' };
    const host = serving(onDisk).hold('a').reply(next).accept('c').reply(next, SPARE).reply(next, SPARE);
    expect(host.outstanding()).toEqual(['closed', 'WAITAOF 1']);
  });
});

describe("the relay's fsync of the master's file", () => {
  const unsynced = { ...master(), fsynced: fsynced(1, false) };
  function flushing(): ScriptedHost {
    const host = serving();
    host.flushes = [];
    return host.hold('a').reply(unsynced, { count: 2 });
  }

  it('starts before the replicas reply, and holds the reply until it ends', () => {
    const host = flushing();
    expect(host.flushes).toHaveLength(1);
    expect(host.reply(unsynced).advance(200).takeEvents()).toBe('');
    host.flushes?.[0]?.(true, 200);
    expect(host.takeEvents()).toBe('a released');
  });

  it('makes the replicas report their fsync, and does not replace that report', () => {
    const host = flushing();
    host.flushes?.[0]?.(true, 5);
    expect(host.ackRequests).toBe(1);
    expect(host.reply({ ...unsynced, fsynced: fsynced(0, false) }).outstanding()).toEqual(['WAITAOF 1']);
    expect(host.reply(unsynced).takeEvents()).toBe('a released');
  });

  it('is repeated with a new marker if it fails', () => {
    const host = flushing().reply(unsynced);
    host.flushes?.[0]?.(false, 5);
    expect(host.advance(10).outstanding()).toEqual([CONFIRMATION]);
    expect(host.reply(unsynced, { count: 2 }).flushes).toHaveLength(2);
    host.reply(unsynced).flushes?.[1]?.(true, 5);
    expect(host.takeEvents()).toBe('a released');
  });

  it('is repeated once for the same marker if the server reports that its files have the write', () => {
    for (const isOnDisk of [true, false]) {
      const host = flushing().reply({ ...unsynced, fsynced: fsynced(1) });
      host.flushes?.[0]?.(false, 5);
      expect(host.takeEvents()).toBe('');
      host.flushes?.[1]?.(isOnDisk, 5);
      expect([host.takeEvents(), host.flushes?.length]).toEqual([isOnDisk ? 'a released' : '', 2]);
    }
  });

  it('releases nothing after the end of its tenure', () => {
    const host = flushing().reply(unsynced).advance(250).replyAsPeer(newMaster(0));
    host.flushes?.[0]?.(true, 300);
    expect(host.takeEvents()).not.toContain('released');
  });
});

describe('a read', () => {
  /** Returns a relay that has confirmed all changes since it began to watch the keys. */
  function watching(maxStaleMs = 0): ScriptedHost {
    const host = Object.assign(serving(), { maxStaleMs }).read('a', 'first');
    host.changed();
    expect(host.sync().witness('term', 'term').takeEvents()).toBe('first held');
    host.hold('a').reply(master()).takeEvents();
    return host;
  }

  it('needs the sync and one witness, but no marker', () => {
    const host = watching().read('a', 'key');
    expect(host.sync().witness(undefined).takeEvents()).toBe('');
    expect(host.witness('term').takeEvents()).toBe('key clean');
    expect(host.read('a', 'key').witness('term', 'term').takeEvents()).toBe('');
    expect(host.sync().takeEvents()).toBe('key clean');
    expect(host.outstanding()).toEqual(['']);
  });

  it('asks a second peer only if the first is late', () => {
    const host = watching().read('a', 'key').sync().advance(9);
    expect(host.witnessRequests).toHaveLength(1);
    host.advance(1).witnessRequests[1]?.('term');
    expect(host.takeEvents()).toBe('key clean');
  });

  it('is held if its key has changed, until a later marker is confirmed', () => {
    const host = watching().hold('b').read('a', 'key').read('a', 'other');
    host.changed(['key']);
    expect(host.sync().witness('term', 'term').sync().witness('term', 'term').takeEvents()).toBe(
      'key held, other clean',
    );
    expect(host.reply(master()).read('a', 'key').takeEvents()).toBe('b released, key held');
    host.hold('a').reply(master()).read('a', 'key');
    expect(host.sync().witness('term').takeEvents()).toBe('a released, key clean');
  });

  it('is held after more changes than the relay can remember', () => {
    const host = watching();
    host.changed(['x'.repeat(2 ** 21)]);
    expect(host.read('a', 'key').takeEvents()).toBe('key held');
  });

  it.each<[string, (host: ScriptedHost) => unknown]>([
    ['the peers are in another term', (host) => host.sync().witness('later', undefined)],
    ["the pod's agent has left the term", (host) => Object.assign(host, { ownTerm: undefined }).witness('term').sync()],
    ['the sync fails', (host) => host.witness('term').sync(false)],
    ['the peers are silent', (host) => host.sync().advance(350)],
    ['the tenure ends', (host) => host.hold('b').reply(REPLICA)],
  ])('is held if %s, and so is the next one', (_, fail) => {
    const host = watching().read('a', 'key');
    fail(host);
    expect(host.read('a', 'next').sync().witness('term', 'term').takeEvents()).toMatch(/^key held, .*next held$/);
  });

  it('is held, and starts no check, if the server may report changes late', () => {
    const host = Object.assign(serving(), { reportsKeysInOrder: false });
    expect([host.read('a', 'key').takeEvents(), host.syncs]).toEqual(['key held', []]);
  });

  it('is held on a replica, and during a drain', () => {
    expect(serving(REPLICA).read('a', 'key').takeEvents()).toBe('key held');
    expect(watching().drain().read('a', 'key').takeEvents()).toContain('key held');
  });

  it('needs no witness within maxReadStaleness of a request that a majority has answered', () => {
    const host = watching(100).advance(99).read('a', 'key');
    expect(host.sync().takeEvents()).toBe('key clean');
    expect(host.read('a', 'late').advance(1).sync().takeEvents()).toBe('');
    expect(host.witness(...host.witnessRequests.map(() => 'term')).takeEvents()).toBe('late clean');
  });
});

describe('a new client', () => {
  it('is admitted at once by a working master, even while replies are held', () => {
    const host = serving().accept('c');
    expect([host.takeEvents(), host.outstanding()]).toEqual(['c admitted', ['']]);
    expect(host.hold('a').accept('d').hold('d').takeEvents()).toBe('d admitted');
  });

  it.each<[string, () => ScriptedHost]>([
    ['no majority has confirmed the master yet', () => new ScriptedHost().accept('a').reply(master())],
    ['the master has stalled', () => serving().hold('a').advance(250)],
    ['a switchover has begun', () => serving().drain()],
    ['the server is a replica', () => serving(REPLICA)],
  ])('waits if %s', (_, prepare) => {
    expect(prepare().accept('c', 'read').takeEvents()).not.toContain('c admitted');
  });

  it('does not overtake a client that has waited', () => {
    const host = new ScriptedHost().accept('a').reply(master()).accept('b').reply(master()).accept('c');
    expect(host.takeEvents()).toBe('a admitted, b admitted, c admitted');
  });

  it.each([
    ['a later marker has shown', true],
    ['nothing has shown', false],
  ])("inherits by the offset of its pop only if %s that it reached the tenure's server", (_, isVerified) => {
    const host = serving().accept('c');
    if (isVerified) host.hold('a').reply(master());
    host.hold('c').relay.noteWrite(host.sessions.get('c') as RelaySession, 150);
    expect(host.reply(DOWN).advance(25).replyAsPeer(newMaster(150)).takeEvents().includes('c released')).toBe(
      isVerified,
    );
  });
});

describe('a request', () => {
  it('waits for the held replies if the disk is slow, and then for the next writes of their clients', () => {
    const host = confirming(10).submit('c').submit('d').reply(master());
    expect(host.takeEvents()).toBe('a released');
    expect(host.submit('a').takeEvents()).toBe('c forwarded, d forwarded, a forwarded');
  });

  it('waits only a part of an fsync for those clients', () => {
    const host = confirming(10).submit('c').reply(master()).advance(3);
    expect(host.takeEvents()).toBe('a released');
    expect(host.advance(1).takeEvents()).toBe('c forwarded');
  });

  it('does not wait if it only reads', () => {
    expect(confirming(10).submit('c').submit('reader').takeEvents()).toBe('reader forwarded');
  });

  it.each([
    ['the disk is fast', () => confirming(1.9)],
    ['a busy CPU has delayed only a few markers', () => confirming(10, master(), serving(), 6)],
    ['the disk has become fast again', () => confirming(0.5, master(), confirming(10).reply(master()).advance(10), 13)],
    ['the master has not written', () => confirming(10, { ...master(), fileVersion: 'first' })],
    ['no reply is held', () => confirming(10).reply(master()).advance(100)],
  ])('does not wait if %s', (_, prepare) => {
    expect(prepare().submit('b').takeEvents()).toContain('b forwarded');
  });

  it.each([
    [3, 15],
    [10, 50],
    [5000, 250],
  ])('after an fsync of %i ms waits at most %i ms', (fsyncMs, limitMs) => {
    const host = confirming(fsyncMs).submit('b');
    expect(host.advance(limitMs - 1).takeEvents()).toBe('');
    expect(host.advance(1).takeEvents()).toBe('b forwarded');
  });

  it('causes one confirmation if it blocks, and no further one if it gets a reply', () => {
    const blocked = serving().submit('a').advance(250);
    expect(blocked.outstanding()).toEqual([CONFIRMATION]);
    expect(blocked.reply(master()).advance(60_000).outstanding()).toEqual(['']);
    expect(serving().submit('a').hold('a').reply(master()).advance(60_000).outstanding()).toEqual(['']);
  });

  it('is forwarded at the start of a drain, so that the drain includes its reply', () => {
    expect(confirming(10).submit('b').drain().takeEvents()).toBe('a suspended, b suspended, b forwarded');
  });
});

describe('the end of a tenure', () => {
  it.each([REPLICA, newMaster(999)])(
    'closes the sessions if the server is $role of $replicationId before the marker',
    (view) => {
      const host = serving().hold('a').reply(view, { count: 1 });
      expect(host.takeEvents()).toBe('a closed, b closed');
      expect(host.closures).toEqual([ROLE_CHANGED]);
    },
  );

  it("does not accept the next tenure's replicas as a confirmation", () => {
    const host = serving().hold('a', 'b').reply(master(), { count: 2 }).reply(newMaster(100));
    expect(host.advance(999).takeEvents()).toBe('a suspended, b suspended');
    expect(host.advance(1).closures).toEqual([ROLE_CHANGED]);
  });

  it.each([
    ['both markers', newMaster(201), 'a released, b released, '],
    ['only the first marker', newMaster(200), 'a released, '],
    ['another stream', newMaster(999, 'other'), ''],
    ['no earlier stream', { ...newMaster(0), previous: undefined }, ''],
  ])('releases the inherited replies if the new master has %s', (_, view, released) => {
    const host = crashed().advance(25).replyAsPeer('down').replyAsPeer(view);
    expect(host.takeEvents()).toBe(`${released}a closed, b closed`);
    expect(host.advance(2000).takeEvents()).toBe('');
    expect(host.peerRequests).toEqual([]);
  });

  it.each([
    ['has the write', newMaster(150), ['a'], true],
    ['lacks its last byte', newMaster(149), ['a'], false],
    ['has another stream', newMaster(150, 'other'), ['a'], false],
    ['has the write, but a later reply follows it', newMaster(150), ['a', 'a'], false],
  ])('a pop without a marker, if the new master %s', (_, view, [first = '', ...later], isReleased) => {
    const host = serving().hold(first);
    host.relay.noteWrite(host.sessions.get(first) as RelaySession, 150);
    const events = host
      .hold(...later, 'b')
      .reply(DOWN)
      .advance(25)
      .replyAsPeer(view)
      .takeEvents();
    expect(events.match(/\w released/g)).toEqual(isReleased ? ['a released'] : null);
  });

  it('releases them if the same server is elected again, once a peer confirms its data', () => {
    const host = crashed().advance(25).reply(DOWN, { link: 2 }).advance(25).reply(newMaster(201), { link: 3 });
    expect(host.takeEvents()).toBe('');
    expect(host.reply(newMaster(201), { link: 3 }).takeEvents()).toBe('a released, b released, a closed, b closed');
  });

  it('releases none on the evidence of a replica', () => {
    const view = { ...newMaster(999), role: 'replica', linkUp: true } as const;
    expect(crashed().advance(25).reply(view, { link: 2 }).replyAsPeer(view).takeEvents()).toBe('');
  });

  it('is detected through the peers if the master hangs, and late replies do not affect the next tenure', () => {
    const host = serving().hold('a').advance(250).replyAsPeer(newMaster(999));
    expect(host.closures).toEqual(['2 role-changed: one has become the master']);
    host.accept('c', 'read').reply(REPLICA, SPARE).replyAsPeer(newMaster(999)).reply(REPLICA);
    expect(host.takeEvents()).toBe('a closed, b closed, c admitted');
  });

  it.each([
    ['at once', () => serving().submit('a')],
    ['after a confirmed reply', () => serving().submit('a').hold('a').reply(master()).advance(100).submit('a')],
    ['after a delay', () => confirming(10).submit('b').reply(master()).advance(4)],
  ])('is detected if the master hangs on a request that was forwarded %s', (_, prepare) => {
    const host = prepare().advance(500).replyAsPeer(newMaster(999));
    expect(host.closures).toEqual(['2 role-changed: one has become the master']);
  });

  it('cancels a pending retry', () => {
    const host = serving().hold('a').hold('b').reply(BUSY).reply(REPLICA, SPARE);
    expect(host.advance(10).outstanding()).toEqual(['closed', 'closed', 'INFO']);
  });

  it('closes a session only once if the new master replies just before the deadline', () => {
    expect(crashed().advance(990).replyAsPeer(newMaster(0)).advance(100).takeEvents()).toBe('a closed, b closed');
  });

  it("ignores a peer's reply to a request from an earlier tenure", () => {
    const next = newMaster(0);
    const host = serving().hold('a').advance(250).reply(next).accept('c').reply(next, SPARE).reply(next, SPARE);
    host.hold('c').reply(next, { link: 1, count: 2 }).reply(DOWN, SPARE);
    expect(host.replyAsPeer(next).takeEvents()).toBe('a closed, b closed, c admitted, c suspended');
  });

  it('keeps the first offset of a reply whose marker was repeated', () => {
    const host = serving().hold('a').reply(master(100, 1)).reply(BUSY).advance(10).reply(master(200, 1));
    expect(host.advance(250).replyAsPeer(newMaster(101)).takeEvents()).toBe(
      'b closed, a suspended, a released, a closed',
    );
  });
});

describe('on a replica', () => {
  it('only the read port admits clients, and each reply needs a later INFO', () => {
    const host = serving(REPLICA).accept('c').hold('a');
    expect(host.outstanding()).toEqual(['INFO']);
    expect(host.reply(REPLICA).takeEvents()).toBe('c gets READONLY');
    expect(host.reply(REPLICA).takeEvents()).toBe('a released');
    expect(host.closures).toEqual([expect.stringMatching(/^1 not-master: .* is a replica/)]);
  });

  it.each<[string, (host: ScriptedHost) => unknown]>([
    ['not connected to a master', (host) => host.hold('a').reply({ ...REPLICA, linkUp: false })],
    ['disconnected', (host) => host.hold('a').reply(DISCONNECTED)],
    [
      'closed the connection',
      (host) => {
        host.links[0]?.close();
        host.hold('a');
      },
    ],
  ])('the sessions close with the cause "%s"', (cause, fail) => {
    const host = serving(REPLICA);
    fail(host);
    expect(host.closures).toEqual([expect.stringMatching(`^2 server-unavailable: .*${cause}`)]);
  });
});

describe('a drain', () => {
  it('suspends old and new sessions until one second after a confirmation without replies', () => {
    const host = serving().drain().hold('a').accept('c').reply(master()).reply(master(), SPARE);
    expect(host.takeEvents()).toBe('a suspended, b suspended, a released');
    expect(host.reply(master(), SPARE).takeEvents()).toBe('c admitted, c suspended, drained');
    expect(host.advance(999).takeEvents()).toBe('');
    expect(host.advance(1).takeEvents()).toBe('a resumed, b resumed, c resumed');
    expect(host.advance(5000).takeEvents()).toBe('');
  });

  it('waits for the replies that a session reads only after a release', () => {
    const host = serving().drain().hold('a').reply(master()).reply(master(), SPARE);
    expect(host.takeEvents()).toBe('a suspended, b suspended, a released');
    expect(host.reply(master(), SPARE).takeEvents()).toBe('drained');
  });

  it('keeps its last second if it was slow, even if clients and replies arrive in that second', () => {
    const host = serving().drain().advance(1500).reply(master());
    expect(host.takeEvents()).toBe('a suspended, b suspended, drained');
    host.advance(600).accept('c').reply(master()).hold('a').reply(master());
    expect(host.takeEvents()).toBe('c admitted, c suspended, a released');
    expect(host.outstanding()).toEqual(['']);
    expect(host.advance(400).takeEvents()).toBe('a resumed, b resumed, c resumed');
  });

  it('resumes the sessions after two seconds if the server stalls', () => {
    const host = serving().drain().hold('a');
    expect(host.advance(1999).takeEvents()).toBe('a suspended, b suspended');
    expect(host.advance(1).reply(master()).reply(master(), SPARE).takeEvents()).toBe(
      'a resumed, b resumed, a released, drained',
    );
  });

  it('resumes the sessions at once on a replica', () => {
    expect(serving(REPLICA).drain().reply(REPLICA).takeEvents()).toBe(
      'a suspended, b suspended, a resumed, b resumed, drained',
    );
  });
});

it.each([
  [BUSY, ''],
  [DISCONNECTED, 'a gets MASTERDOWN'],
])('admits no client before it has read the role: %j', (failure, events) => {
  expect(new ScriptedHost().accept('a').reply(failure).takeEvents()).toBe(events);
});

it('refuses clients until the agent has written the settings', () => {
  const host = new ScriptedHost();
  host.access = () => {
    throw new Error('no settings');
  };
  expect(host.accept('a').closures).toEqual(['1 server-unavailable: no settings']);
});

it('closes the remaining sessions when the gateway stops, and counts only those', () => {
  const host = serving().accept('gone').accept('c').drain();
  host.relay.ended(host.sessions.get('b') as RelaySession);
  host.sessions.delete('gone');
  host.reply(master()).reply(master()).sessions.delete('c');
  host.relay.close();
  expect(host.closures).toEqual(['1 server-unavailable: the gateway is stopping']);

  const waiting = crashed();
  waiting.relay.close();
  expect(waiting.takeEvents()).toBe('a closed, b closed');
});
