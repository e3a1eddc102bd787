import { type Counting, PAUSE_MS, snippetOf, tlsWords } from '../counting.js';

/** The write loop that follows the snippet. */
const COUNTING = `
for (let n = 1; ; n++) {
  await redis.set('count', String(n)).then(() => console.log('ok', n), (error) => console.log('failed', n, error.message));
  await new Promise((resolve) => setTimeout(resolve, ${PAUSE_MS}));
}
`;

/** Returns an entry point that loads the package, and waits for stdin before it runs the snippet. */
const mainOf = (name: string) => `
import '${name}';
import { once } from 'node:events';
console.log('loaded');
await once(process.stdin, 'data');
await import('./client.mjs');
`;

const CA = 'const ca = readFileSync(process.env.REDIS_CA_FILE);\n';

/** Functions that add the documented TLS options to each snippet. */
const WITH_TLS = {
  ioredis: (snippet: string) => {
    const [servers, sentinels] = tlsWords('ioredis').map((words) => words.replaceAll('`', ''));
    return snippet.replace('  failoverDetector:', `  ${servers}, ${sentinels},\n  failoverDetector:`);
  },
  redis: (snippet: string) => {
    const [, words] = /^nodeClientOptions: \{ socket: \{ (.+) \} \}$/.exec(tlsWords('node-redis')[0]) ?? [];
    return snippet.replaceAll('socket: {', `socket: { ${words},`);
  },
};

/**
 * Returns the ioredis or node-redis snippet as a program.
 * @param parent a folder with another version of the package
 */
export function inNode(name: 'ioredis' | 'redis', hasTls: boolean, parent?: string, loop = COUNTING): Counting {
  const plain = snippetOf('js', (text) => text.includes(` from '${name}';`));
  const snippet = hasTls ? WITH_TLS[name](plain).replace('const redis =', `${CA}const redis =`) : plain;
  if (hasTls && !snippet.includes('{ ca') && !snippet.includes('true, ca'))
    throw new Error(`${name}: TLS has no place`);
  return programOf(snippet, name, parent, loop);
}

/** Returns the node-redis snippet that does not use Sentinel as a program. */
export const inPlainNodeRedis = (): Counting =>
  programOf(
    snippetOf('js', (text) => text.includes('{ createClient }')),
    'redis',
  );

function programOf(snippet: string, name: string, parent?: string, loop = COUNTING): Counting {
  return {
    files: { 'client.mjs': snippet + loop, 'main.mjs': mainOf(name) },
    command: [process.execPath, 'main.mjs'],
    parent,
  };
}
