import { spawnSync } from 'node:child_process';
import { type Counting, PAUSE_MS, snippetOf, tlsWords } from '../counting.js';

/** Returns the first Python that can import these modules. The one on the PATH may not be Debian's. */
const pythonWith = (module: string) =>
  ['python3', '/usr/bin/python3'].find((python) => spawnSync(python, ['-c', `import ${module}`]).status === 0);
export const PYTHON = pythonWith('redis.sentinel');
export const CELERY = pythonWith('celery, redis.sentinel');
export const RQ = pythonWith('rq');

/** How long a program waits for a job's result before it sends the next job. A failover can lose a job. */
const JOB_SECONDS = 3;

const count = (attempt: string) => `
import time
n = 0
while True:
    n += 1
    try:
        ${attempt}
    except Exception as error:
        print("failed", n, repr(error), flush=True)
    time.sleep(${PAUSE_MS / 1000})
`;

const COUNTING = count('cache.set("count", n); print("ok", n, flush=True)');

/** Returns code that runs a Python module with its arguments, and restarts it when it exits, as Kubernetes does. */
const restarting = (command: string) => `
import ctypes, subprocess, sys, threading
def work():
    while True:
        subprocess.run(
            [sys.executable, "-m", *"${command}".split()],
            preexec_fn=lambda: ctypes.CDLL(None).prctl(1, 9),  # The worker is killed when this program exits.
        )
threading.Thread(target=work, daemon=True).start()`;

/** Returns an entry point that imports the modules, and waits for stdin before it runs the snippet. */
export const mainOf = (modules: string) => `
import sys
import ${modules}
print("loaded", flush=True)
sys.stdin.readline()
import client
`;

export const redisPySnippet = () => snippetOf('python', (text) => text.includes('from redis.sentinel import Sentinel'));

/**
 * Returns the redis-py snippet as a program.
 * @param path the folder of another version. @default - Debian's
 */
export function inPython(hasTls: boolean, path?: string, loop = COUNTING): Counting {
  const snippet = redisPySnippet();
  const [words] = tlsWords('redis-py');
  const text = hasTls
    ? `path = __import__("os").environ["REDIS_CA_FILE"]\n${snippet
        .replace('    **login,\n', `    **login,\n    ${words},\n`)
        .replace('sentinel_kwargs={', `sentinel_kwargs={**dict(${words}), `)}`
    : snippet;
  return {
    files: {
      'client.py': text + loop,
      'main.py': mainOf('redis.sentinel'),
    },
    command: [PYTHON as string, 'main.py'],
    environment: path === undefined ? {} : { PYTHONPATH: path },
  };
}

/** Returns the Celery snippet as a program. A write succeeds when a worker has returned a task's result. */
export function inCelery(hasTls: boolean, path?: string): Counting {
  const plain = snippetOf('python', (text) => text.includes('import SentinelBackend'));
  const [toServers, toSentinels] = tlsWords('Celery');
  const [, ofSentinels] = /^`(.+)` in `sentinel_kwargs`$/.exec(toSentinels) ?? [];
  const snippet = hasTls
    ? `path = __import__("os").environ["REDIS_CA_FILE"]\n${plain
        .replace('asked = {', `asked = {${ofSentinels}, `)
        .concat(`app.conf.${toServers.replace(' = ', ' = app.conf.')}\n`)}`
    : plain;
  const program = withWorker(snippet, path);
  // As docs/clients.md advises. With the system's CAs, a busy machine finishes no task within its timeout.
  return hasTls ? { ...program, environment: { ...program.environment, SSL_CERT_FILE: '/dev/null' } } : program;
}

/** Returns the Celery snippet that does not use Sentinel as a program. */
export const inPlainCelery = (path?: string): Counting =>
  withWorker(
    snippetOf('python', (text) => text.includes('import Celery') && !text.includes('Sentinel')),
    path,
  );

function withWorker(snippet: string, path?: string): Counting {
  const shop = `${snippet}
@app.task(name="echo")
def echo(n):
    return n
`;
  const client = `
from shop import echo
${restarting('celery -A shop worker --pool=solo --loglevel=ERROR --without-mingle --without-gossip')}
${count(`print("ok" if echo.delay(n).get(timeout=${JOB_SECONDS}) == n else "another result", n, flush=True)`)}`;
  return {
    files: { 'shop.py': shop, 'client.py': client, 'main.py': mainOf('celery, redis.sentinel') },
    command: [CELERY as string, 'main.py'],
    environment: path === undefined ? {} : { PYTHONPATH: path },
  };
}

/** Returns the RQ snippet as a program. A write succeeds when a worker has run a job. */
export function inRq(): Counting {
  const client = `
import time
from redis import Redis
from rq import Queue
from settings import REDIS_URL
${restarting('rq.cli worker --config settings --quiet')}
queue = Queue(connection=Redis.from_url(REDIS_URL))
def run(n):
    job = queue.enqueue("math.floor", n)
    deadline = time.monotonic() + ${JOB_SECONDS}
    while job.get_status() != "finished":
        if time.monotonic() > deadline:
            raise TimeoutError("no worker has run the job")
        time.sleep(0.05)
${count('run(n); print("ok", n, flush=True)')}`;
  return {
    files: {
      'settings.py': snippetOf('python', (text) => text.includes('REDIS_URL =')),
      'client.py': client,
      'main.py': mainOf('rq'),
    },
    command: [RQ as string, 'main.py'],
  };
}
