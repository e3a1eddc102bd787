import { execFile } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { root } from '../../repository/docs/support/pages.js';
import { CACHE, type Counting, foldersIn, type Route } from './counting.js';
import { BULLMQ, inBullMq, installedBullMq } from './programs/bullmq.js';
import { hasCurrentPython, inAsyncio, inDjango, pinnedVersion } from './programs/current-python.js';
import { DOTNET_CLIENTS, inDotnet, stackExchangeVersion } from './programs/dotnet.js';
import { GLIDE, inGlide, installedGlide } from './programs/glide.js';
import { GoRedis } from './programs/go.js';
import { installed } from './programs/installed.js';
import {
  hasJava,
  inJedis,
  inLettuce,
  inRedisson,
  inSpring,
  JEDIS,
  LETTUCE,
  REDISSON,
  SPRING_BOOTS,
} from './programs/java.js';
import { inNode, inPlainNodeRedis } from './programs/node.js';
import { inPhpRedis, inPlainPhp, PHPREDIS, predisVersion } from './programs/php.js';
import { PATIENT, plainOf } from './programs/plain.js';
import { proxied } from './programs/proxied.js';
import { CELERY, inCelery, inPlainCelery, inPython, inRq, PYTHON, RQ } from './programs/python.js';
import { gemVersion, inRuby, inSidekiq } from './programs/ruby.js';

const execute = promisify(execFile);

/** The name of the topology and of its fixture. */
export const TOPOLOGY = 'clients';

/** One version of a client in docs/clients.md. `counting` returns undefined if it is not available on this machine. */
export interface DocumentedClient {
  readonly name: string;
  /** Whether the regular cluster tests include this client. */
  readonly isShort?: boolean;
  /**
   * Additional outage that is allowed for this client, in milliseconds.
   * @default 0
   */
  readonly extra?: number;
  readonly counting: () => Promise<Counting | undefined>;
}

const node = (name: 'ioredis' | 'redis', version?: string) => async (): Promise<Counting | undefined> => {
  if (version === undefined) return inNode(name, false);
  const folder = await installed(name, version);
  return folder === undefined ? undefined : inNode(name, false, folder);
};

const go = (version: string) => async () =>
  (await GoRedis.of(version, join(CACHE, `go-redis-${version}`)))?.counting(false);

const versionOf = (module: string) =>
  JSON.parse(readFileSync(join(root, 'node_modules', module, 'package.json'), 'utf8')).version as string;

/** Returns a Python module's version, optionally with `path` as PYTHONPATH. */
async function pythonVersion(python: string, module: string, path?: string): Promise<string> {
  const env = { ...process.env, ...(path !== undefined && { PYTHONPATH: path }) };
  const { stdout } = await execute(
    python,
    ['-c', `from importlib.metadata import version; print(version('${module}'))`],
    { env },
  );
  return stdout.trim();
}

async function redisPy(path?: string): Promise<DocumentedClient[]> {
  if (PYTHON === undefined || hasCelery(path)) return [];
  const version = await pythonVersion(PYTHON, 'redis', path);
  return [{ name: `redis-py ${version}`, isShort: path === undefined, counting: async () => inPython(false, path) }];
}

async function celery(path?: string): Promise<DocumentedClient[]> {
  if (CELERY === undefined || (path !== undefined && !hasCelery(path))) return [];
  const version = await pythonVersion(CELERY, 'celery', path);
  return [
    { name: `Celery ${version}`, counting: async () => inCelery(false, path) },
    { name: `Celery ${version}, by a proxy in its pod`, counting: async () => proxied(inPlainCelery(path), TOPOLOGY) },
  ];
}

async function rq(): Promise<DocumentedClient[]> {
  if (RQ === undefined) return [];
  const version = await pythonVersion(RQ, 'rq');
  return [{ name: `RQ ${version}, by a proxy in its pod`, counting: async () => proxied(inRq(), TOPOLOGY) }];
}

function currentPython(): DocumentedClient[] {
  const django = (part: 'cache' | 'channels') => async () =>
    hasCurrentPython ? proxied(await inDjango(part), TOPOLOGY) : undefined;
  return [
    {
      name: `redis-py ${pinnedVersion('redis')} with asyncio`,
      counting: async () => (hasCurrentPython ? inAsyncio() : undefined),
    },
    { name: `Django ${pinnedVersion('django')}, by a proxy in its pod`, counting: django('cache') },
    { name: `Channels ${pinnedVersion('channels')}, by a proxy in its pod`, counting: django('channels') },
  ];
}

/** Whether a folder contains Celery. Such a folder has a matching redis-py, and is used only for Celery. */
const hasCelery = (path?: string) => path !== undefined && existsSync(join(path, 'celery'));

function ruby(path?: string): DocumentedClient[] {
  const [redis = '', sidekiq = ''] = [gemVersion('Redis', path), gemVersion('Sidekiq', path)];
  // Older versions do not accept the snippet's options.
  return [
    ...(redis < '5' ? [] : [{ name: `redis-rb ${redis}`, counting: async () => inRuby(path) }]),
    ...(sidekiq < '7' ? [] : bothRoutes(`Sidekiq ${sidekiq}`, async (route) => inSidekiq(route, path))),
  ];
}

function predis(path?: string): DocumentedClient[] {
  const version = predisVersion(path);
  if (version === undefined) return [];
  return [
    { name: `predis ${version}, by a proxy in its pod`, counting: async () => proxied(inPlainPhp(path), TOPOLOGY) },
  ];
}

/** Returns both routes of a client for which the guide recommends the sidecar. */
function bothRoutes(name: string, program: (route: Route) => Promise<Counting> | undefined): DocumentedClient[] {
  const throughSidecar = async () => {
    const counting = await program('sidecar');
    return counting && proxied(counting, TOPOLOGY);
  };
  return [
    { name: `${name}, by a proxy in its pod`, counting: throughSidecar },
    { name: `${name}, by the Sentinels`, counting: async () => program('sentinels') },
  ];
}

export function javaClients(): DocumentedClient[] {
  const java = (name: string, program: (route: Route) => Promise<Counting>) =>
    bothRoutes(name, (route) => (hasJava ? program(route) : undefined));
  return [
    ...SPRING_BOOTS.flatMap((version) => java(`Spring Boot ${version}`, (route) => inSpring(version, route))),
    ...java(`Lettuce ${LETTUCE}`, inLettuce),
    ...java(`Jedis ${JEDIS}`, inJedis),
    ...java(`Redisson ${REDISSON}`, inRedisson),
  ];
}

export function dotnetClients(): DocumentedClient[] {
  if (DOTNET_CLIENTS.length === 0) return bothRoutes('StackExchange.Redis', () => undefined);
  return DOTNET_CLIENTS.flatMap((folder) =>
    bothRoutes(`StackExchange.Redis ${stackExchangeVersion(folder)}`, (route) => inDotnet(folder, route)),
  );
}

/** Returns the clients to test. */
export async function catalogue(): Promise<readonly DocumentedClient[]> {
  return [
    { name: `ioredis ${versionOf('ioredis')}`, isShort: true, counting: node('ioredis') },
    { name: 'ioredis 5.6.1', counting: node('ioredis', '5.6.1') },
    {
      name: `BullMQ ${BULLMQ}`,
      counting: async () => {
        const folder = await installedBullMq();
        return folder === undefined ? undefined : inBullMq(folder);
      },
    },
    // It waits for one second after each failed master lookup, whatever its options.
    { name: `node-redis ${versionOf('redis')}`, isShort: true, extra: 1500, counting: node('redis') },
    {
      name: `node-redis ${versionOf('redis')}, by a proxy in its pod`,
      counting: async () => proxied(inPlainNodeRedis(), TOPOLOGY),
    },
    { name: 'node-redis 5.10.0', counting: node('redis', '5.10.0') },
    { name: 'go-redis 9.17.3', isShort: true, counting: go('v9.17.3') },
    { name: 'go-redis 9.24.1', counting: go('v9.24.1') },
    ...(await redisPy()),
    ...(await Promise.all(foldersIn('PYTHON_CLIENTS').map(redisPy))).flat(),
    ...currentPython(),
    ...(await rq()),
    ...(await celery()),
    ...(await Promise.all(foldersIn('PYTHON_CLIENTS').map(celery))).flat(),
    ...[undefined, ...foldersIn('RUBY_CLIENTS')].flatMap(ruby),
    ...[undefined, ...foldersIn('PHP_CLIENTS')].flatMap(predis),
    {
      name: `phpredis ${PHPREDIS}, by a proxy in its pod`,
      counting: async () => (PHPREDIS ? proxied(inPhpRedis(), TOPOLOGY) : undefined),
    },
    ...javaClients(),
    ...dotnetClients(),
    {
      name: `Valkey Glide ${GLIDE}, by the Service`,
      counting: async () => {
        const folder = await installedGlide();
        return folder === undefined
          ? undefined
          : { ...inGlide(folder), environment: { REDIS_HOST: `${TOPOLOGY}-master` } };
      },
    },
    { name: 'plain, by the Service', counting: async () => plainOf(`${TOPOLOGY}-master`) },
    { name: 'plain, by a proxy in its pod', counting: async () => proxied(PATIENT, TOPOLOGY) },
  ];
}

/** Builds the clients' programs, and prints the name of each client that is not available. */
export async function availableOf(clients: readonly DocumentedClient[]): Promise<Map<string, Counting>> {
  const countings = new Map<string, Counting>();
  for (const { name, counting } of clients) {
    const found = await counting();
    if (found) countings.set(name, found);
    else console.log(`skipped: ${name} is not available`);
  }
  return countings;
}
