import { type Counting, PAUSE_MS, snippetOf } from '../counting.js';
import { installed } from './installed.js';

export const GLIDE = '2.6.2';

export const installedGlide = () => installed('@valkey/valkey-glide', GLIDE);

/** Returns the Valkey Glide snippet as a program that connects to `REDIS_HOST`. */
export function inGlide(parent: string): Counting {
  const snippet = snippetOf('js', (text) => text.includes('GlideClient'));
  const main = `
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { GlideClient } from '@valkey/valkey-glide';
console.log('loaded');
await once(process.stdin, 'data');
process.stdin.destroy();
const password = readFileSync(process.env.REDIS_PASSWORD_FILE, 'utf8');
async function connect() {
  ${snippet.replace("'production-master'", 'process.env.REDIS_HOST')}
  return cache;
}
let cache;
for (let n = 1; ; n++) {
  try {
    cache ??= await connect();
    await cache.set('count', String(n));
    console.log('ok', n);
  } catch (error) {
    console.log('failed', n, error.message);
  }
  await new Promise((resolve) => setTimeout(resolve, ${PAUSE_MS}));
}
`;
  return { files: { 'main.mjs': main }, command: [process.execPath, 'main.mjs'], parent };
}
