// @module-tag long
import { afterAll, beforeAll, expect, it } from 'vitest';
import { Deployment } from './support/deployment.js';
import { withDiagnostics } from './support/diagnostics.js';
import { within } from './support/environment.js';
import { type Batch, Site } from './support/site.js';
import { synthesized } from './support/synth.js';
import { Pending, sleep, until } from './support/wait.js';

// Each test starts with a standby that is in sync, and leaves one behind.
let active: Site;
let standby: Site;

beforeAll(async () => {
  const manifest = await synthesized('site.yaml');
  active = new Site(await Deployment.create(manifest, 'east'));
  standby = new Site(await Deployment.create(manifest, 'west'));
  await onBothSites(async () => {
    await Promise.all([active.start(standby), standby.start(active)]);
    await Promise.all([active.deployment.ready(120), standby.deployment.ready(120)]);
    await promote(active, standby);
    await standby.until('following');
  });
});

afterAll(() => Promise.all([active?.deployment.delete(), standby?.deployment.delete()]));

const onBothSites = (part: () => Promise<void>) => withDiagnostics([active.deployment, standby.deployment], part);
const promote = (to: Site, from: Site) => to.cdkrs('promote', '--from-namespace', from.namespace, '--yes');
const toggleLinks = () => Promise.all([active.toggleLink(), standby.toggleLink()]);
const swap = () => ([active, standby] = [standby, active]);
const timeOf = (batch: Batch | undefined) => batch?.[2] ?? Number.NaN;

function rateOf(batches: readonly Batch[]): number {
  const writes = batches.reduce((sum, [, fields]) => sum + fields, 0);
  return Math.round((1000 * writes) / (timeOf(batches.at(-1)) - timeOf(batches[0])));
}

/** Switches while clients write to both sites. Returns the time in which neither site acknowledged a write, in ms. */
async function switchUnderLoad(change: () => Promise<unknown>): Promise<number> {
  const writers = [active.write(), standby.write()];
  await sleep(3000);
  await change();
  swap();
  await standby.until('following');
  await active.deployment.healthy(60);
  const [before = [], after = []] = await Promise.all(writers.map((stop) => stop()));
  const paused = timeOf(after[0]) - timeOf(before.at(-1));
  console.log(`switch: writes paused for ${paused} ms, at ${rateOf(before)} writes/s`);
  expect(await active.lacks([...before, ...after])).toEqual([]);
  expect(paused).toBeGreaterThan(0);
  return paused;
}

it('a planned switch and the switch back lose nothing, pause writes briefly, and need no full sync', () =>
  onBothSites(async () => {
    const fullSyncs = async () => (await active.fullSyncs()) + (await standby.fullSyncs());
    const before = await fullSyncs();
    for (let turn = 0; turn < 2; turn++) {
      // The goal is 1 s, but both sites and Kubernetes compete for the CPUs.
      expect.soft(await switchUnderLoad(() => promote(standby, active))).toBeLessThanOrEqual(within(3000));
    }
    expect(await fullSyncs()).toBe(before);
    const { site, verdict } = JSON.parse(await standby.cdkrs('status', '--json', '--timeout', '30s'));
    expect({ site, verdict }).toMatchObject({ verdict: 'healthy', site: { role: 'standby', term: 3 } });
  }));

it('a forced promotion takes at most 5 s and loses at most the reported lag; the old site returns read-only', () =>
  onBothSites(async () => {
    const writers = [active.write(), standby.write()];
    await sleep(3000);
    await toggleLinks();
    await active.destroy();
    const lost = (await writers[0]?.()) ?? [];
    // By the time a person has decided, the standby's own replication links have timed out.
    await sleep(25_000);
    const began = Date.now();
    const output = await standby.cdkrs('promote', '--force', '--yes');
    // The command reads the lag after it has started, so this is never later than the real time of the last sync.
    const lostSince = began - 1000 * Number(/the last ([\d.]+) s/.exec(output)?.[1]);
    swap();
    await active.deployment.healthy(60);
    const took = timeOf((await writers[1]?.())?.[0]) - began;
    const missing = await active.lacks(lost);
    console.log(`forced promotion: writes after ${took} ms; ${missing.length} batches lost. ${output}`);
    expect.soft(took).toBeLessThanOrEqual(within(5000));
    expect(timeOf(missing[0])).toBeGreaterThanOrEqual(lostSince);

    await toggleLinks();
    const stop = standby.write();
    await standby.deployment.apply();
    await standby.until('blocked');
    await standby.deployment.ready(60);
    expect(await standby.cdkrs('follow', '--yes')).toMatch(/keeps a dump .* in \/data\/redis\/replaced-/);
    await standby.until('following');
    expect(await stop()).toEqual([]);
  }));

it('a site that returns without its volumes accepts no write, and does not empty the standby', () =>
  onBothSites(async () => {
    const stopWriting = active.write();
    await sleep(3000);
    const written = await stopWriting();
    await sleep(1000);
    await active.destroy();
    await active.deployment.kubectl.run(['delete', 'pvc', '--all']);
    const stop = active.write();
    await active.deployment.apply();
    await active.deployment.ready(120);
    await standby.until('no-active-site');
    await standby.cdkrs('promote', '--force', '--yes');
    swap();
    await standby.until('following');
    expect(await stop()).toEqual([]);
    expect(await active.lacks(written)).toEqual([]);
  }));

it('if the command and both bridges are killed after the demotion, repeating the command completes the switch', () =>
  onBothSites(async () => {
    await switchUnderLoad(async () => {
      await active.deployment.healthy(60);
      await active.orderBridge({ command: 'demote' });
      await Promise.all([active.killBridge(), standby.killBridge()]);
      console.log(await promote(standby, active));
    });
  }));

it('the standby needs no full sync after 10 failovers, nor after the link was cut for 60 s', () =>
  onBothSites(async () => {
    const { deployment } = active;
    const before = await standby.fullSyncs();
    const stream = async () => (await active.status()).site?.position?.replicationId;
    for (let failover = 0; failover < 10; failover++) {
      const { master } = await deployment.healthy(90);
      // A writer stops after 10 minutes, so each step has its own.
      const stopWriting = active.write();
      await standby.until('following');
      const oldStream = await stream();
      // The server exits without a reply. Deleting its pod afterwards avoids the kubelet's growing restart delay.
      await active.ask(master, 'SHUTDOWN', 'NOSAVE', 'NOW').catch(() => {});
      await until('another master', 60, async () =>
        [undefined, oldStream].includes(await stream()) ? new Pending('none') : true,
      );
      await deployment.kubectl.run(['delete', 'pod', master], { timeout: 90_000 });
      expect((await deployment.healthy(90)).master).not.toBe(master);
      await stopWriting();
    }
    const stop = active.write();
    await standby.until('following');
    await toggleLinks();
    await sleep(60_000);
    const { lagSeconds } = await standby.status();
    await toggleLinks();
    const healedAt = Date.now();
    await standby.until('following');
    console.log(
      `cut link: lag ${lagSeconds} s, in sync after ${Date.now() - healedAt} ms, ${rateOf(await stop())} writes/s`,
    );
    expect(lagSeconds).toBeGreaterThanOrEqual(60);
    expect(await standby.fullSyncs()).toBe(before);
    // A bridge's status is up to half a second old, so both sites are read again until they agree.
    await until('the same number of keys on both sites', 30, async () => {
      const keys = await Promise.all([active, standby].map(async (site) => (await site.status()).site?.keys));
      return keys[0] && keys[0] === keys[1] ? true : new Pending(keys.join(' and '));
    });
  }));
