// The clients of docs/clients.md, configured exactly as on that page. Each program prints `ready`, and then executes one
// request for each line of its input. A request is a JSON array. The reply is `= JSON`, or `! MESSAGE` after an error.
import { join } from 'node:path';
import { CACHE, type Counting, snippetOf } from '../clients/counting.js';
import { installedBullMq } from '../clients/programs/bullmq.js';
import { GoRedis } from '../clients/programs/go.js';
import { inNode } from '../clients/programs/node.js';
import { CELERY, inPython, PYTHON } from '../clients/programs/python.js';

const GO_REDIS = 'v9.24.1';

const nodeLoop = (execute: string) => `
const { createInterface } = await import('node:readline');
const lines = createInterface(process.stdin)[Symbol.asyncIterator]();
console.log('ready');
for await (const line of lines) {
  await (${execute})(...JSON.parse(line)).then(
    (reply) => console.log('=', JSON.stringify(reply ?? null)),
    (error) => console.log('!', error.message),
  );
}
process.exit();
`;

const pythonLoop = (execute: string) => `
import json, sys
print("ready", flush=True)
for line in sys.stdin:
    try:
        print("=", json.dumps(${execute}(*json.loads(line)), default=lambda value: value.decode()), flush=True)
    except Exception as error:
        print("!", repr(error), flush=True)
`;

const GO_LOOP = `
	fmt.Println("ready")
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		var command []any
		json.Unmarshal(lines.Bytes(), &command)
		if reply, err := cache.Do(context.Background(), command...).Result(); err != nil && err != redis.Nil {
			fmt.Println("!", err)
		} else {
			text, _ := json.Marshal(reply)
			fmt.Println("=", string(text))
		}
	}
	return nil
`;

export const LIBRARIES = ['go-redis', 'ioredis', 'redis-py'] as const;
export type Library = (typeof LIBRARIES)[number];

/**
 * Returns the programs that send Redis commands. None of them ever sends `WAIT`.
 * @throws Error if Go or redis-py is missing
 */
export async function commandPrograms(hasTls: boolean): Promise<Record<Library, Counting>> {
  const go = await GoRedis.of(GO_REDIS, join(CACHE, 'go-redis-commands'));
  if (!go || !PYTHON) throw new Error('These tests need Go, and a python3 with redis-py on the PATH.');
  return {
    'go-redis': await go.counting(hasTls, GO_LOOP),
    ioredis: inNode('ioredis', hasTls, undefined, nodeLoop('(...command) => redis.call(...command)')),
    'redis-py': inPython(hasTls, undefined, pythonLoop('cache.execute_command')),
  };
}

/**
 * Returns the programs that enqueue jobs, without TLS. `["enqueue", ID]` adds a job. `["drain"]` starts a worker, and
 * returns the IDs of the jobs that it executed before a final marker job.
 * @throws Error if Celery or BullMQ is missing
 */
export async function queuePrograms(): Promise<Record<'BullMQ' | 'Celery', Counting>> {
  const bullMqFolder = await installedBullMq();
  if (!bullMqFolder || !CELERY)
    throw new Error('These tests need npm, and a python3 with Celery 5.3 or newer on the PATH.');
  return { BullMQ: bullMq(bullMqFolder), Celery: celery(CELERY) };
}

function bullMq(parent: string): Counting {
  const client = `${snippetOf('js', (text) => text.includes(" from 'bullmq';"))}
await worker.pause();
async function drain() {
  const executed = [];
  const done = new Promise((resolve) => worker.on('completed', (_, id) => (id === 'end' ? resolve() : executed.push(id))));
  await queue.add('job', 'end');
  worker.resume();
  await done;
  return executed;
}
${nodeLoop("(verb, id) => (verb === 'drain' ? drain() : queue.add('job', id).then(() => null))")}`;
  return { files: { 'client.mjs': client }, command: [process.execPath, 'client.mjs'], parent };
}

function celery(python: string): Counting {
  const shop = `${snippetOf('python', (text) => text.includes('import SentinelBackend'))}
@app.task(name="record", ignore_result=True)
def record(id):
    with open("executed", "a") as file:
        print(id, file=file)
`;
  const client = `
import ctypes, subprocess, sys, time
from shop import record

def execute(verb, id=None):
    if verb == "enqueue":
        record.delay(id)
        return None
    open("executed", "w").close()
    record.delay("end")
    arguments = "-m celery -A shop --quiet worker --pool=solo --loglevel=ERROR --without-mingle --without-gossip"
    # PR_SET_PDEATHSIG kills the worker when this program exits.
    subprocess.Popen([sys.executable, *arguments.split()], preexec_fn=lambda: ctypes.CDLL(None).prctl(1, 9))
    while "end" not in (executed := open("executed").read().split()):
        time.sleep(0.2)
    return executed
${pythonLoop('execute')}`;
  return { files: { 'shop.py': shop, 'client.py': client }, command: [python, 'client.py'] };
}
