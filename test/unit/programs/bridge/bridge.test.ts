import { expect, onTestFinished, test, vi } from 'vitest';
import type { SiteStatus } from '../../../../src/contract/site.js';
import { Bridge } from '../../../../src/programs/bridge/bridge.js';
import { LocalSite } from '../../../../src/programs/bridge/local-site.js';
import { Replication } from '../../../../src/programs/bridge/replication.js';
import * as replaceData from '../../../../src/programs/replication/receiving-topology.js';
import { parseInfo } from '../../../../src/redis/info.js';
import { PolledConnection } from '../../../../src/redis/polled-connection.js';
import { siteStatus } from './status.js';

const IN_SYNC =
  'role:slave\nloading:0\nmaster_replid:stream\nmaster_repl_offset:100\nunexpected_error_replies:0\nrepl_backlog_active:1';
const SOON = { timeout: 10_000 };

/** Runs a bridge's loop on the given statuses, which a test can change at exact points. */
function startBridge(sites: { site: SiteStatus; peer?: SiteStatus }) {
  vi.spyOn(LocalSite.prototype, 'observe').mockImplementation(async () => ({
    agents: [],
    infos: [0, 1, 2].map(() => parseInfo(IN_SYNC)),
    head: 0,
    status: sites.site,
  }));
  vi.spyOn(PolledConnection.prototype, 'ask').mockImplementation(async () => JSON.stringify(sites.peer));
  vi.spyOn(Replication.prototype, 'ensure').mockReturnValue();
  const save = vi.spyOn(LocalSite.prototype, 'save').mockResolvedValue();
  const address = { host: '127.0.0.1', port: 0 };
  const topology = { agents: [], servers: [] };
  const bridge = new Bridge({ ...address, topology, feed: address, listener: address, peer: () => address }, () => {});
  const stopped = bridge.run();
  onTestFinished(async () => {
    bridge.stop();
    await stopped;
    vi.restoreAllMocks();
  });
  return { bridge, save };
}

test('a standby that loses its volumes during a network outage no longer reports a lag', async () => {
  const sites: Parameters<typeof startBridge>[0] = { site: siteStatus('west'), peer: siteStatus('east') };
  const { bridge } = startBridge(sites);
  await expect.poll(() => bridge.status.lagSeconds, SOON).toBeLessThan(60);
  sites.peer = undefined;
  await expect.poll(() => bridge.status.peer, SOON).toBeUndefined();
  sites.site = siteStatus('west', { version: 0, syncedAt: undefined, keys: 0, position: undefined });
  await expect.poll(() => bridge.status.site?.keys, SOON).toBe(0);
  expect(bridge.status.lagSeconds).toBeUndefined();
});

test('a follow that another command replaces during the dump does not discard the data', async () => {
  const peer = siteStatus('west', { role: 'active', term: 2 });
  const { bridge, save } = startBridge({ site: siteStatus('east', { role: 'fenced', term: 2 }), peer });
  const dump = Promise.withResolvers<undefined>();
  const keepDump = vi.spyOn(replaceData, 'prepareReplacement').mockReturnValue(dump.promise);
  await expect.poll(() => bridge.status.peer, SOON).toBeDefined();
  const follow = bridge.submit({ command: 'follow' }, () => {});
  await expect.poll(() => keepDump, SOON).toHaveBeenCalled();
  const other = bridge.submit({ command: 'demote' }, () => {});
  await expect(follow).rejects.toThrow('This command was canceled by a newer command.');
  dump.resolve(undefined);
  await other;
  expect(save).not.toHaveBeenCalled();
});
