// @module-tag long
// Follows docs/add-a-team.md. The pods mount BullMQ and Celery from this machine, because no registry is needed then.
import { execFileSync } from 'node:child_process';
import { chmodSync, copyFileSync, mkdtempSync, readFileSync, realpathSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import * as cdk8s from 'cdk8s';
import * as plus from 'cdk8s-plus-34';
import { transformSync } from 'esbuild';
import { expect, it, onTestFinished } from 'vitest';
import { NODE_IMAGE } from '../../../src/constructs/kube/images.js';
import * as library from '../../../src/index.js';
import { documentedMain } from '../../repository/docs/support/apps.js';
import { example } from '../../repository/docs/support/examples.js';
import { root } from '../../repository/docs/support/pages.js';
import { answering, CONFIRMED, CTRL_C } from '../../support/shell.js';
import type { PlainObject } from '../../unit/constructs/synth.js';
import { snippetOf } from '../clients/counting.js';
import { installedBullMq } from '../clients/programs/bullmq.js';
import { currentPackages, hasCurrentPython } from '../clients/programs/current-python.js';
import { Shell } from './support/documented.js';
import { namespaceOf, resultsFolder } from './support/environment.js';
import { provideImages } from './support/images.js';
import { Kubectl } from './support/kubectl.js';
import type { Pod } from './support/objects.js';
import { Pending, until } from './support/wait.js';

const PAGE = 'docs/add-a-team.md';
const [REDIS, DATA] = [namespaceOf('team-redis'), namespaceOf('team-data')];
const NAMESPACES = { '-n redis': `-n ${REDIS}`, '-n data': `-n ${DATA}` };

/** The BullMQ snippet, which logs each finished job and each error. */
const SHOP = `${snippetOf('js', (text) => text.includes(" from 'bullmq';")).replaceAll('{ connection', "{ prefix: 'shop:bull', connection")}
import { appendFileSync } from 'node:fs';
const log = (line) => appendFileSync('/app/shop.log', line + '\\n');
for (const part of [queue, worker]) part.on('error', (error) => log('error ' + error.message));
worker.on('completed', () => log('ok'));
const timer = setInterval(() => queue.add('order', {}, { removeOnComplete: true }).catch((error) => log('error ' + error.message)), 200);
process.on('SIGTERM', () => { clearInterval(timer); worker.close().then(() => process.exit()); });
`;

/** The Celery snippet, with the user name and the prefix. */
const TASKS = `${snippetOf('python', (text) => text.includes('import Celery') && !text.includes('Sentinel')).replace('redis://:', "redis://{os.environ['REDIS_USERNAME']}:")}
app.conf.broker_transport_options = app.conf.result_backend_transport_options = {"global_keyprefix": "data:"}

@app.task(name="echo")
def echo(n):
    return n
`;
const WORKER = `import signal, subprocess, sys, time
from tasks import echo
worker = subprocess.Popen([sys.executable, *"-m celery -A tasks worker --pool=solo --loglevel=WARNING".split()])
stopping = []
signal.signal(signal.SIGTERM, lambda *_: stopping.append(True))
with open("/app/worker.log", "a", buffering=1) as log:
    while not stopping and worker.poll() is None:
        try:
            print("ok" if echo.delay(1).get(timeout=60) == 1 else "error another result", file=log)
        except Exception as error:
            print("error", repr(error), file=log)
        time.sleep(0.5)
    if not stopping:
        print("error the worker has exited", file=log)
worker.terminate()
worker.wait()
`;

/** Runs the page's TypeScript after an edit, and returns its objects. */
function objectsOf(edit: (main: string) => string): PlainObject[] {
  const main = edit(documentedMain(PAGE, 'new RedisSentinel'))
    .replace("name: 'production',", "$& spread: 'preferred',")
    .replaceAll(/(?<=namespace: |deployment\('shop', )'redis'/g, `'${REDIS}'`)
    .replaceAll(/(?<=namespaces: \[|deployment\('worker', )'data'/g, `'${DATA}'`);
  const charts: cdk8s.Chart[] = [];
  class App extends cdk8s.App {
    override synth() {
      charts.push(...this.charts);
    }
  }
  const modules: Record<string, object> = {
    cdk8s: { ...cdk8s, App },
    'cdk8s-plus-33': plus,
    'cdk8s-redis-sentinel': library,
  };
  const { code } = transformSync(main, { loader: 'ts', format: 'cjs' });
  new Function('require', 'module', code)((name: string) => modules[name], {});
  return charts.flatMap((chart) => chart.toJson());
}

/** Gives the page's Deployments their programs. Returns a function that changes the objects, and the folder of the logs. */
async function applications() {
  const work = mkdtempSync(join(resultsFolder(), 'team-'));
  chmodSync(work, 0o777);
  const files = { 'shop.mjs': SHOP, 'tasks.py': TASKS, 'worker.py': WORKER, 'shop.log': '', 'worker.log': '' };
  for (const [name, text] of Object.entries(files)) {
    writeFileSync(join(work, name), text);
    chmodSync(join(work, name), 0o666);
  }
  const python = execFileSync('python3.15', ['-c', 'import sys; print(sys.base_prefix, end="")']).toString();
  // The image lacks time zones and some of the libraries that Python links to.
  copyFileSync('/usr/share/zoneinfo/UTC', join(work, 'UTC'));
  const linked = execFileSync('sh', ['-c', 'ldd bin/python3.15 lib/python3.15/lib-dynload/*.so'], { cwd: python });
  for (const library of new Set(linked.toString().match(/\/\S+\/lib(expat|ffi|mpdec|sqlite3)\.so\S*/g)))
    copyFileSync(library, join(work, basename(library)));
  const mounts = {
    '/app': work,
    '/app/node_modules': join(`${await installedBullMq()}`, 'node_modules'),
    '/node_modules': join(root, 'node_modules'),
    '/python': python,
    '/packages': await currentPackages(),
  };
  chmodSync(mounts['/packages'], 0o755);
  const commands: Record<string, string[]> = {
    shop: ['node', 'shop.mjs'],
    worker: ['/python/bin/python3.15', 'worker.py'],
  };
  const withPrograms = (object: PlainObject) => {
    if (object.kind !== 'Deployment') return object;
    const { spec } = object.spec.template;
    const [container] = spec.containers;
    object.spec.replicas = 1;
    Object.assign(container, {
      image: NODE_IMAGE,
      imagePullPolicy: 'IfNotPresent',
      workingDir: '/app',
      resources: {},
    });
    Object.assign(container, { command: commands[object.metadata.name], securityContext: { runAsUser: 1000 } });
    container.env.push(
      { name: 'PYTHONPATH', value: '/packages' },
      { name: 'PYTHONTZPATH', value: '/app' },
      { name: 'LD_LIBRARY_PATH', value: '/python/lib:/app' },
    );
    for (const [index, [mountPath, path]] of Object.entries(mounts).entries()) {
      spec.volumes.push({ name: `local-${index}`, hostPath: { path: realpathSync(path) } });
      container.volumeMounts.push({ name: `local-${index}`, mountPath });
    }
    return object;
  };
  return {
    withPrograms,
    logOf: (name: string) =>
      readFileSync(join(work, `${name}.log`), 'utf8')
        .split('\n')
        .slice(0, -1),
  };
}

const withoutTeam = (main: string) => main.replace(/^.*(name: 'data'|deployment\('worker'|network: ).*\n/gm, '');

it.runIf(process.env.CLUSTER_NETWORK && hasCurrentPython)(
  'a team is added, widened, rotated and removed, without a restart of a server or an error in the shop',
  async () => {
    const { withPrograms, logOf } = await applications();
    const [redis, data] = [new Kubectl(REDIS), new Kubectl(DATA)];
    const shell = new Shell(REDIS);
    for (const kubectl of [redis, data]) await kubectl.run(['create', 'namespace', kubectl.namespace]);
    onTestFinished(async ({ task }) => {
      if (task.result?.state === 'fail') {
        const logs = `kubectl logs -n ${DATA} deployment/worker --tail=30; kubectl logs deployment/shop --tail=30`;
        console.log((await shell.run(`kubectl get pods,secrets -A; ${logs}; cdkrs diagnose production`)).text);
      }
      await redis.attempt(['delete', 'namespace', REDIS, DATA, '--wait=false']);
    });
    const began = Date.now();
    const done = (step: string) => console.log(`${Math.round((Date.now() - began) / 1000)} s: ${step}`);
    const apply = async (edit: (main: string) => string) => {
      const objects = objectsOf(edit).map(withPrograms);
      await provideImages([...JSON.stringify(objects).matchAll(/"image":"([^"]+)"/g)].map(([, image = '']) => image));
      shell.write({ 'manifests.json': JSON.stringify({ apiVersion: 'v1', kind: 'List', items: objects }) });
      await shell.must('kubectl apply -f manifests.json');
    };
    const works = (name: string) => {
      const before = logOf(name).length;
      const poll = async () => logOf(name).slice(before).includes('ok') || new Pending(logOf(name).slice(-3).join());
      return until(`${name} finishes a job`, 240, poll);
    };
    const servers = async () =>
      (await redis.list<Pod>('pods', 'app.kubernetes.io/component=server')).map(({ metadata, status }) => [
        metadata.uid,
        JSON.stringify(status).match(/"restartCount":\d+/g),
      ]);
    const hurry = () =>
      shell.must('kubectl annotate pods -l app.kubernetes.io/component=server --overwrite hurry=$RANDOM');
    const passwordOf = (user: string) =>
      shell.must(`kubectl get secret production-auth -o jsonpath='{.data.${user}}' | base64 -d`);
    const logins = async (user: string, password: string) => {
      shell.write({ password });
      const replies = await shell.must(`for pod in 0 1 2; do for port in 6379 26379; do
        kubectl exec -i production-$pod -c redis -- redis-cli -p $port -x AUTH ${user} <password & done; done; wait`);
      return replies.match(/^OK/gm)?.length ?? 0;
    };

    await apply(withoutTeam);
    await works('shop');
    await shell.must('kubectl rollout status statefulset/production --timeout=5m');
    const before = await servers();
    const startupLines = logOf('shop').length;
    done('the shop runs');

    // This step waits for the kubelets' own interval.
    await apply((main) => main);
    await shell.must(example('docs/add-a-team.md', 'kubectl wait', NAMESPACES));
    done('the servers accept the team');
    const copy = JSON.parse(await data.run(['get', 'secret', 'production.user.data', '-o', 'json']));
    expect(Object.keys(copy.data).sort()).toEqual(['cdk8s-redis-sentinel.owner', 'data']);
    await data.run(['annotate', 'pods', '--all', 'hurry=1']);
    await works('worker');
    done('the team runs');

    await apply((main) => main.replace("keys: ['data:*']", "keys: ['data:*', '%R~shop:orders:*']"));
    await hurry();
    await shell.until('cdkrs cli production -- ACL DRYRUN data GET shop:orders:1', /^OK/m);
    done('the rules are wider');

    const [oldOfData, oldOfShop] = [await passwordOf('data'), await passwordOf('shop')];
    const rotate = example('docs/add-a-team.md', 'rotate production', NAMESPACES);
    await shell.must(rotate, {
      failures: [130],
      async user(terminal) {
        await CONFIRMED.user?.(terminal);
        await terminal.waitFor(/Updating the Secret/);
        terminal.type(CTRL_C);
      },
    });
    expect([await logins('data', oldOfData), await logins('data', await passwordOf('data'))]).toEqual([6, 6]);
    const [resumed] = await Promise.all([
      shell.must(rotate, answering([/\[y\/N\]/, 'y'])),
      shell.must(example('docs/day-2.md', 'rotate production', { production: 'production --user shop' }), CONFIRMED),
    ]);
    expect.soft(resumed).toMatch(/Continuing an interrupted rotation.*Restarting deployment\/worker/s);
    expect([await logins('data', oldOfData), await logins('shop', oldOfShop)]).toEqual([0, 0]);
    await Promise.all([works('shop'), works('worker')]);
    done('both passwords are rotated');

    expect.soft(logOf('worker').filter((line) => line !== 'ok')).toEqual([]);
    const ofData = await passwordOf('data');
    await data.run(['delete', 'deployment', 'worker']);
    await apply(withoutTeam);
    await hurry();
    await until(
      'the team is refused',
      120,
      async () => (await logins('data', ofData)) === 0 || new Pending('accepted'),
    );
    await shell.must(example('docs/add-a-team.md', 'kubectl delete', NAMESPACES));
    await works('shop');
    done('the team is removed');

    expect.soft(await shell.until('cdkrs status production', /^production: healthy/)).not.toMatch(/ACL users|rotation/);
    expect.soft(await servers()).toEqual(before);
    const shop = logOf('shop').slice(startupLines);
    expect.soft(shop.filter((line) => line !== 'ok')).toEqual([]);
    done(`the shop has finished ${shop.length} jobs, and the team ${logOf('worker').length}`);
  },
  1_200_000,
);
