import { type Counting, PAUSE_MS, snippetOf } from '../counting.js';
import { built, isInstalled, sourceOf } from './built.js';
import { redisPySnippet } from './python.js';

/** A Python that is new enough for Django 6. */
export const CURRENT_PYTHON = ['python3.14', 'python3.13', 'python3.12'].find(isInstalled);

/** Installs python/requirements.txt, and returns its folder. */
function currentPackages(): Promise<string> {
  const install = [String(CURRENT_PYTHON), '-m', 'pip', 'install', '--target=.', '--requirement=requirements.txt'];
  return built({ 'requirements.txt': sourceOf('python/requirements.txt') }, install);
}

/** Returns a program of the folder `python`, which can import the snippet as the module `snippet`. */
async function programOf(file: string, snippet: string): Promise<Counting> {
  return {
    files: { 'main.py': sourceOf(`python/${file}`), 'snippet.py': snippet },
    command: [String(CURRENT_PYTHON), 'main.py', String(PAUSE_MS)],
    environment: { PYTHONPATH: await currentPackages(), DJANGO_SETTINGS_MODULE: 'snippet' },
  };
}

/** Returns the redis-py snippet with the imports that the guide gives for asyncio. */
export const inAsyncio = () =>
  programOf('asyncio_counter.py', redisPySnippet().replace(/from redis\.(retry|sentinel) /g, 'from redis.asyncio.$1 '));

export const inDjango = (part: 'cache' | 'channels' | 'clear') =>
  programOf(
    `django_${part}.py`,
    snippetOf('python', (text) => text.includes('CHANNEL_LAYERS')),
  );
