// @module-tag long
import { expect, it } from 'vitest';
import { Profile } from '../../../src/index.js';
import { type Counting, type Route, snippetOf } from '../../e2e/clients/counting.js';
import { sourceOf } from '../../e2e/clients/programs/built.js';
import { currentPackages, hasCurrentPython, PYTHON } from '../../e2e/clients/programs/current-python.js';
import { mainOf } from '../../e2e/clients/programs/python.js';
import { Application } from '../topology/support/application.js';
import { hasHaproxy } from '../topology/support/proxy.js';
import { healthyRehearsal } from '../topology/support/rehearsed.js';
import { RehearsedSidecar } from '../topology/support/sidecar.js';
import { WITH_DOWNLOAD } from './failovers.js';

const RESTARTS = 4;

interface Case {
  readonly route: Route;
  readonly profile: 'durable' | 'async';
  readonly pool: 'solo' | 'prefork';
}

async function programOf({ route, pool }: Case, host = ''): Promise<Counting> {
  const isIt = (text: string) => text.includes('app = Celery') && text.includes('Sentinel') === (route === 'sentinels');
  const shop = `${snippetOf('python', isIt)}
@app.task(name="work", ignore_result=True)
def work(number):
    __import__("time").sleep(0.02)
    os.write(1, f"ok {number}\\n".encode())
`;
  return {
    files: { 'shop.py': shop, 'client.py': sourceOf('python/celery_tasks.py'), 'main.py': mainOf('celery') },
    command: [PYTHON, 'main.py'],
    environment: { POOL: pool, REDIS_HOST: host, REDIS_PORT: '6379', PYTHONPATH: await currentPackages() },
  };
}

// The tasks must run within seconds. Celery's own redelivery would take an hour.
it.skipIf(!hasCurrentPython || !hasHaproxy).for<Case>([
  { route: 'sentinels', profile: 'durable', pool: 'solo' },
  { route: 'sentinels', profile: 'async', pool: 'prefork' },
  { route: 'sidecar', profile: 'durable', pool: 'prefork' },
  { route: 'sidecar', profile: 'async', pool: 'solo' },
])(
  'the Celery snippet loses no task in planned restarts: $route, $profile, $pool',
  WITH_DOWNLOAD,
  async (one, { annotate }) => {
    const { rehearsal } = await healthyRehearsal({
      profile: one.profile === 'async' ? Profile.ASYNC : Profile.DURABLE,
    });
    const sidecar = one.route === 'sidecar' ? await RehearsedSidecar.of({}, rehearsal) : undefined;
    sidecar?.start();
    const application = Application.of(rehearsal, await programOf(one, sidecar?.address));
    const { written: executed, failed: output } = application;
    const worksOn = (before = executed.length) =>
      rehearsal.until(
        () => executed.length > before + 60,
        () => `no tasks run: ${output.slice(-5).join('\n')}`,
      );
    for (let restart = 0; restart < RESTARTS; restart++) {
      const master = await rehearsal.healthy();
      await worksOn();
      await rehearsal.replacePod(master);
    }
    await worksOn();
    application.sendLine();
    await application.printed(/^stopped$/m);
    const sent = output.flatMap((line) => /^sent (\d+)$/.exec(line)?.[1] ?? []).map(Number);
    const master = await rehearsal.healthy();
    const remaining = async () => ({
      notRun: sent.filter((number) => !executed.includes(number)),
      unacknowledged: await rehearsal.view.redis(master, 'HLEN', 'unacked'),
    });
    const message = output.filter((line) => !line.startsWith('sent ')).join('');
    await expect.poll(remaining, { timeout: 20_000, message }).toEqual({ notRun: [], unacknowledged: 0 });
    await annotate(`${sent.length} tasks, of which ${executed.length - new Set(executed).size} ran twice`);
  },
);
