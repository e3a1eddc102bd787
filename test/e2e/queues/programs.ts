// Each program runs a worker and a producer. For each input line `FIRST COUNT`, it enqueues jobs with consecutive IDs.
// It prints `enqueued FIRST COUNT` if that succeeded, and `executed ID` at the end of each job. A job takes 30 ms.
import { spawnSync } from 'node:child_process';
import { type Counting, snippetOf } from '../clients/counting.js';
import { installedBullMq } from '../clients/programs/bullmq.js';
import { CELERY } from '../clients/programs/python.js';

export interface QueueProgram extends Counting {
  readonly name: string;
  /** The number of waiting jobs that keeps the worker busy until the fault. */
  readonly backlog: number;
}

/**
 * Returns the programs, the slowest worker first.
 * @throws Error if a library is missing
 */
export async function workerPrograms(): Promise<QueueProgram[]> {
  const bullMqFolder = await installedBullMq();
  if (!bullMqFolder || !CELERY || !String(spawnSync('sidekiq', ['-V']).stdout).startsWith('Sidekiq 6')) {
    throw new Error('This test needs npm, Sidekiq 6, and a python3 with Celery 5.3 or newer on the PATH.');
  }
  return [celery(CELERY), bullMq(bullMqFolder), sidekiq()];
}

function celery(python: string): QueueProgram {
  const shop = `${snippetOf('python', (text) => text.includes('import SentinelBackend'))}
import time
# By default, Celery waits an hour before it delivers an unacknowledged task again.
app.conf.broker_transport_options = {**options, "visibility_timeout": 10}

@app.task(name="work", ignore_result=True)
def work(id):
    time.sleep(0.03)
    os.write(1, f"executed {id}\\n".encode())
`;
  const client = `
import ctypes, os, subprocess, sys, threading
from shop import work

def supervise():
    arguments = "-m celery -A shop --quiet worker --pool=solo --loglevel=ERROR --without-mingle --without-gossip"
    while True:
        # PR_SET_PDEATHSIG kills the worker when this program exits.
        subprocess.run([sys.executable, *arguments.split()], preexec_fn=lambda: ctypes.CDLL(None).prctl(1, 9))

threading.Thread(target=supervise, daemon=True).start()
for line in sys.stdin:
    first, count = map(int, line.split())
    for id in range(first, first + count):
        try:
            work.delay(id)
            os.write(1, f"enqueued {id} 1\\n".encode())
        except Exception as error:
            print(repr(error), file=sys.stderr)
`;
  return {
    name: 'Celery',
    backlog: 60,
    files: { 'shop.py': shop, 'client.py': client },
    command: [python, 'client.py'],
  };
}

function bullMq(parent: string): QueueProgram {
  const snippet = snippetOf('js', (text) => text.includes(" from 'bullmq';"));
  const client = `${snippet.replace('async (job) => job.data', 'work')}
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
worker.concurrency = 5;
async function work(job) {
  await sleep(30);
  console.log('executed ' + job.data.id);
}
for await (const line of createInterface(process.stdin)) {
  const [first, length] = line.split(' ').map(Number);
  const jobs = Array.from({ length }, (_, n) => ({ name: 'work', data: { id: first + n }, opts: { removeOnComplete: true } }));
  await queue.addBulk(jobs).then(() => console.log('enqueued', line), console.error);
}
`;
  return {
    name: 'BullMQ',
    backlog: 150,
    files: { 'client.mjs': client },
    command: [process.execPath, 'client.mjs'],
    parent,
  };
}

function sidekiq(): QueueProgram {
  const client = `
Redis.silence_deprecations = true
password = File.read(ENV.fetch("REDIS_PASSWORD_FILE"))
sentinels = ENV.fetch("REDIS_SENTINELS").split(",").map do |address|
  host, port = address.split(":")
  { host: host, port: port.to_i, password: password }
end
Sidekiq.redis = { url: "redis://#{ENV.fetch("REDIS_MASTER_NAME")}", password: password, sentinels: sentinels }
Sidekiq.logger.level = Logger::FATAL

class Work
  include Sidekiq::Worker
  def perform(id)
    sleep 0.03
    $stdout.write("executed #{id}\\n")
  end
end

Thread.new do
  $stdin.each_line do |line|
    first, count = line.split.map(&:to_i)
    Sidekiq::Client.push_bulk("class" => Work, "args" => (first...first + count).map { |id| [id] })
    $stdout.write("enqueued #{line}")
  rescue StandardError => error
    warn error
  end
end
`;
  return {
    name: 'Sidekiq',
    backlog: 1000,
    files: { 'client.rb': client },
    command: ['sidekiq', '-c', '25', '-r', './client.rb'],
  };
}
