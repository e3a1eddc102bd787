import { Names } from '../../contract/names.js';
import { SENTINEL_PORT } from '../../contract/ports.js';
import type { Kubectl } from '../shared/kubectl.js';

interface Port {
  readonly port: number;
  readonly targetPort?: number | string;
}

interface Service {
  readonly metadata: {
    readonly name: string;
    readonly namespace: string;
    readonly annotations?: Readonly<Record<string, string>>;
  };
  readonly spec: { readonly selector?: object; readonly ports: readonly Port[]; readonly clusterIP?: string };
}

interface Deployment {
  readonly spec: {
    readonly template: {
      readonly spec: { readonly containers: readonly { readonly env: readonly { name: string; value?: string }[] }[] };
    };
  };
}

/** What turns a Service; empty where it leads there already. */
export interface Patch {
  readonly name: string;
  readonly patch: readonly object[];
}

/** Where a Service led before. */
const BEFORE = 'redis-sentinel.cdk8s.io/led-to';

/** Longer than a cut, and the wait for one that was broken off, ms. */
const PATCH_TIMEOUT_MS = 150_000;

/** The command is started before the cut, and is told its object after it: to start takes it longer than all the rest. */
export async function lead(
  kubectl: Kubectl,
  { name, patch }: Patch,
  moved: Promise<boolean>,
  tell: (step: string) => void,
): Promise<void> {
  const object = JSON.stringify({ apiVersion: 'v1', kind: 'Service', metadata: { name } });
  const patching =
    patch.length === 0
      ? moved
      : kubectl.run(['patch', '-f', '-', '--type=json', '-p', JSON.stringify(patch)], {
          undisturbed: true,
          timeout: PATCH_TIMEOUT_MS,
          stdin: moved.then((isMoved) => (isMoved ? object : '')),
        });
  const failed = await patching.then(
    () => undefined,
    (error: Error) => error,
  );
  // Without an object it has nothing to do, and says so.
  if (!(await moved)) return;
  if (failed) throw failed;
  tell(`the service ${name} leads there now`);
}

/** @throws Error - where that Service cannot be led, with what to do */
export async function patchOf(kubectl: Kubectl, topology: string, name: string, isBack: boolean): Promise<Patch> {
  const { spec, metadata } = await serviceOf(kubectl, name);
  const replace = (path: string, value: unknown) => ({ op: 'replace', path, value });
  const note = `/metadata/annotations/${BEFORE.replace('/', '~1')}`;
  if (isBack) {
    const before = metadata.annotations?.[BEFORE];
    if (before === undefined)
      throw new Error(`the service '${name}' has led nowhere else: leave out --switch-service ${name}`);
    const { selector, ports } = JSON.parse(before) as Service['spec'];
    return {
      name,
      patch: [replace('/spec/selector', selector), replace('/spec/ports', ports), { op: 'remove', path: note }],
    };
  }
  if (metadata.annotations?.[BEFORE] !== undefined) return { name, patch: [] };
  const names = new Names(topology);
  if (spec.clusterIP === 'None') {
    throw new Error(
      `the service '${name}' is headless: the old servers find each other by it, and would follow the topology. Lead another one there, or one of your own that applications know`,
    );
  }
  const settings = await settingsOfMover(kubectl, names);
  if (settings.get('DIRECTION') === 'out') {
    throw new Error(
      `'${topology}' has a successor, and --switch-service leads to the topology: lead the service '${name}' to the successor yourself`,
    );
  }
  if (hostsOfOrigin(settings).some((host) => isServedBy(host, metadata))) {
    throw new Error(
      `the topology finds its origin by the service '${name}', and would find itself afterwards: give 'migrateFrom' another address, such as the headless service of the same servers, and apply it`,
    );
  }
  // A Service that leads to Sentinels has to lead to ours; one that does not, to the master.
  const isForSentinels = spec.ports.some(({ port }) => port === SENTINEL_PORT);
  const model = await serviceOf(kubectl, isForSentinels ? names.sentinels : names.master).catch((error: Error) => {
    throw new Error(`${error.message}: to lead '${name}' to the master, give the topology 'access: { master: true }'`);
  });
  const [leading] = model.spec.ports;
  const ports = spec.ports.map((port) =>
    isForSentinels && port.port !== SENTINEL_PORT
      ? { ...port, targetPort: 'redis' }
      : { ...port, targetPort: leading?.targetPort },
  );
  const annotations = {
    ...metadata.annotations,
    [BEFORE]: JSON.stringify({ selector: spec.selector, ports: spec.ports }),
  };
  return {
    name,
    patch: [
      { op: 'add', path: '/metadata/annotations', value: annotations },
      replace('/spec/selector', model.spec.selector),
      replace('/spec/ports', ports),
    ],
  };
}

/** By which the mover finds both sides, and what it calls them. */
async function settingsOfMover(kubectl: Kubectl, { mover }: Names): Promise<ReadonlyMap<string, string>> {
  const { spec } = JSON.parse(await kubectl.run(['get', 'deployment', mover, '-o', 'json'])) as Deployment;
  const variables = spec.template.spec.containers.flatMap(({ env }) => env);
  return new Map(variables.map(({ name, value = '' }) => [name, value]));
}

function hostsOfOrigin(settings: ReadonlyMap<string, string>): string[] {
  return ['ORIGIN_SENTINELS', 'ORIGIN_SERVER']
    .flatMap((name) => (settings.get(name) ?? '').split(','))
    .map((address) => address.replace(/:\d+$/, ''));
}

/** `redis`, `redis.shop`, `redis.shop.svc.cluster.local`. */
function isServedBy(host: string, { name, namespace }: Service['metadata']): boolean {
  const [first, second = namespace, third = 'svc'] = host.split('.');
  return first === name && second === namespace && third === 'svc';
}

async function serviceOf(kubectl: Kubectl, name: string): Promise<Service> {
  return JSON.parse(await kubectl.run(['get', 'service', name, '-o', 'json'])) as Service;
}
