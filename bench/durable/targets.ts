import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { Rehearsal } from '../../src/cli/rehearse/rehearsal.js';
import { REDIS_PORT } from '../../src/contract/ports.js';
import { Profile } from '../../src/index.js';
import { synthesizeWith } from '../../test/support/checkout.js';
import { freePort } from '../../test/support/free-port.js';
import { Machines } from '../../test/support/machines/machines.js';
import { compile } from '../../test/support/machines/programs.js';
import { withoutAgent } from '../compare/plain.js';
import { plainSettingsOf } from '../compare/systems.js';
import type { Destination } from './load.js';
import { startProxy } from './routes.js';

export interface Delays {
  /** The time that is added to each fsync, in whole milliseconds. */
  readonly fsyncMs: number;
  /** The round trip between any two pods, in milliseconds. Clients are not delayed. */
  readonly roundTripMs: number;
}

/** A server or a topology to measure. */
export interface Target {
  /** The engine's version. Undefined for a bare server. */
  readonly version?: string;
  endpoint(): Promise<Destination>;
  delay(delays: Delays): Promise<void>;
  close(): Promise<void>;
}

/** Starts one server with `appendfsync always`. */
export async function startBareServer(engine: string): Promise<Target> {
  const folder = mkdtempSync(join(tmpdir(), 'bare-'));
  const settings = join(folder, 'settings');
  writeFileSync(settings, Int32Array.of(0, 0));
  const env = { ...process.env, LD_PRELOAD: await compile('system-calls', folder), MACHINE_SETTINGS: settings };
  const [host, port] = ['127.0.0.1', await freePort()];
  const persistence = ['--dir', folder, '--save', '', '--appendonly', 'yes', '--appendfsync', 'always'];
  const server = spawn(`${engine}-server`, ['--bind', host, '--port', `${port}`, ...persistence], { env });
  const exited = once(server, 'exit');
  for await (const line of createInterface(server.stdout)) if (line.includes('Ready to accept')) break;
  return {
    endpoint: async () => ({ host, port }),
    delay: async ({ fsyncMs }) => writeFileSync(settings, Int32Array.of(0, fsyncMs), { flag: 'r+' }),
    close: async () => {
      server.kill('SIGKILL');
      await exited;
      rmSync(folder, { recursive: true });
    },
  };
}

/** The targets that run plain Sentinel: the profile whose settings each has, and whether its clients send `WAITAOF`. */
const PLAIN: Readonly<Record<string, { profile: string; confirmsWrites: boolean }>> = {
  plain: { profile: 'async', confirmsWrites: false },
  waitaof: { profile: 'durable', confirmsWrites: true },
};

const VARIANTS: Readonly<Record<string, object>> = {
  stale: { maxReadStaleness: '100ms' },
  tls: { tls: { secret: {} } },
  'async-tls': { profile: 'async', tls: { secret: {} } },
};

/**
 * Starts a rehearsal with the programs of a built checkout.
 * @param name a profile, or a key of `PLAIN` or `VARIANTS`
 * @param route see `startProxy`. Without it, clients connect to the master's pod.
 */
export async function startTopology(checkout: string, name: string, engine: string, route?: string): Promise<Target> {
  const { profile = name, confirmsWrites } = PLAIN[name] ?? {};
  const objects = synthesizeWith(checkout, {
    engine,
    ...(VARIANTS[name] ?? (name in PLAIN ? plainSettingsOf(profile) : { profile })),
  });
  const rehearsal = await Rehearsal.create(name in PLAIN ? withoutAgent(objects) : objects);
  const machines = new Machines(rehearsal);
  await machines.start({ faultyDisks: false });
  await rehearsal.healthy();
  const { addressOf, password, tls } = rehearsal.endpoints;
  const cleanup = new DisposableStack();
  const props = { profile: Profile[profile.toUpperCase() as 'DURABLE' | 'ASYNC' | 'CACHE'] };
  const proxy = route ? await startProxy(route, props, rehearsal, (close) => cleanup.defer(close)) : undefined;
  const master = async () => ({ host: addressOf(await rehearsal.healthy()), port: REDIS_PORT });
  const links = rehearsal.servers.map((to) => ({ from: rehearsal.servers.filter((pod) => pod !== to), to }));
  let link: { readonly roundTripMs: number; readonly remove?: () => Promise<void> } = { roundTripMs: 0 };
  return {
    version: rehearsal.version,
    endpoint: async () => ({ ...(proxy ?? (await master())), password, tls, confirmsWrites }),
    delay: async ({ fsyncMs, roundTripMs }) => {
      for (const pod of rehearsal.servers) machines.configure(pod, { fsyncDelayMs: fsyncMs });
      if (roundTripMs === link.roundTripMs) return;
      await link.remove?.();
      const remove = roundTripMs > 0 ? await machines.slowLink(links, { delayMs: roundTripMs / 2 }) : undefined;
      link = { roundTripMs, remove };
    },
    close: async () => {
      cleanup.dispose();
      await rehearsal.close();
      await machines.close();
    },
  };
}
