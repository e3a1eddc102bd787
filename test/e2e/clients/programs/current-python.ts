import { type Counting, PAUSE_MS, snippetOf } from '../counting.js';
import { built, isInstalled, sourceOf } from './built.js';
import { mainOf, redisPySnippet } from './python.js';

export const PYTHON = 'python3.15';

export const hasCurrentPython = isInstalled(PYTHON);

/** Returns a package's version in python/requirements.txt. */
export const pinnedVersion = (name: string) =>
  new RegExp(`^${name}==(.+)$`, 'm').exec(sourceOf('python/requirements.txt'))?.[1];

/** Installs python/requirements.txt, and returns its folder. */
export function currentPackages(): Promise<string> {
  const install = [PYTHON, '-m', 'pip', 'install', '--target=.', '--requirement=requirements.txt'];
  return built({ 'requirements.txt': sourceOf('python/requirements.txt') }, install);
}

/** Returns a program of the folder `python`, which can import the snippet as the module `snippet`. */
async function programOf(file: string, modules: string, snippet: string): Promise<Counting> {
  return {
    files: { 'main.py': mainOf(modules), 'client.py': sourceOf(`python/${file}`), 'snippet.py': snippet },
    command: [PYTHON, 'main.py', String(PAUSE_MS)],
    environment: { PYTHONPATH: await currentPackages(), DJANGO_SETTINGS_MODULE: 'snippet' },
  };
}

/** Returns the redis-py snippet with the imports that the guide gives for asyncio. */
export const inAsyncio = () =>
  programOf(
    'asyncio_counter.py',
    'redis.asyncio',
    redisPySnippet().replace(/from redis\.(retry|sentinel) /g, 'from redis.asyncio.$1 '),
  );

export const inDjango = (part: 'cache' | 'channels' | 'clear') =>
  programOf(
    `django_${part}.py`,
    'django.core.cache, channels.generic.websocket, redis.asyncio',
    snippetOf('python', (text) => text.includes('CHANNEL_LAYERS')),
  );
