import { expect, it, onTestFinished, vi } from 'vitest';
import { RELAY_WAIT_MS, type RelayLink, type ReplicationView } from '../../../../src/programs/gateway/drive/host.js';
import { Relay } from '../../../../src/programs/gateway/drive/relay.js';

it.each([
  ['releases a reply once a slow replica has caught up', 100, 'released', 11],
  ['closes the connection after the timeout if the replica makes no progress', 0, 'closed', 3],
  ['closes the connection after 30 s if the replica is too slow', 1, 'closed', 30],
])('the relay %s', (_, bytesPerSecond, outcome, seconds) => {
  vi.useFakeTimers({ now: 0 });
  onTestFinished(() => void vi.useRealTimers());
  const elapsed = () => Math.floor(Date.now() / 1000);
  let offset = 0;
  const view = (): ReplicationView => ({
    role: 'master',
    replicationId: 'id',
    offset,
    linkUp: false,
    replicas: [{ host: 'peer', port: 6379, state: 'online', offset: 1 + bytesPerSecond * elapsed() }],
  });
  const link: RelayLink = {
    isClosed: false,
    info: (done) => setTimeout(() => done(view())),
    publish: (done) => setTimeout(() => done()),
    wait: (_command, _replicas, done) => setTimeout(() => done(view()), RELAY_WAIT_MS),
    close() {},
  };
  const relay = new Relay({
    now: () => Date.now(),
    after: (ms, run) => setTimeout(run, ms),
    defer: (run) => setTimeout(run),
    access: () => ({ peers: ['peer'], required: 1, timeoutMs: 3000 }),
    connect: () => link,
    askPeer() {},
    report: { confirmed() {}, closed() {} },
  });
  const events: unknown[] = [];
  const session = { suspend() {}, close: () => events.push('closed', elapsed()) > 0 };
  relay.accept({ port: 'master', admit: () => session, refuse() {} });
  vi.advanceTimersByTime(100);
  offset = 1050;
  relay.hold(session, () => events.push('released', elapsed()));
  vi.advanceTimersByTime(60_000);
  expect(events).toEqual([outcome, seconds]);
});
