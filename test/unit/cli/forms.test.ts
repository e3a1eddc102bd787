// @module-tag slow
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { Ajv } from 'ajv';
import { describe, expect, it, onTestFinished } from 'vitest';
import { parse, parseAllDocuments } from 'yaml';
import { FORMATS, type Format } from '../../../src/cli/commands/output-formats.js';
import type { KubeObject } from '../../../src/cli/shared/kubernetes.js';
import { type ManifestFile, topologyManifest } from '../../../src/cli/shared/manifests.js';
import type { OutputFormat } from '../../../src/cli/synth/forms/form.js';
import { withoutNamespace } from '../../../src/cli/synth/forms/kustomize.js';
import { outputFormatOf } from '../../../src/cli/synth/run.js';
import { MAX_TOPOLOGY_NAME_LENGTH } from '../../../src/contract/names.js';
import { parseTopology } from '../../../src/topology-file/load.js';
import { EVERY_PROP, TOPOLOGIES } from '../constructs/topologies.js';
import { rendered } from './support/go-template.js';

const ROOT = join(import.meta.dirname, '../../..');

const topology = (file: string, text: string) => topologyManifest(parseTopology(file, text));
const ofCharts = (name: string) => topology(`${name}.yaml`, readFileSync(join(ROOT, `charts/${name}.yaml`), 'utf8'));

const TOPOLOGY_FILES = readdirSync(join(ROOT, 'charts')).filter((file) => file.endsWith('.yaml'));

/** The examples in charts/, and two topologies that use more features. */
const MANIFESTS: readonly ManifestFile[] = [
  ...TOPOLOGY_FILES.map((file) => ofCharts(file.replace(/\.yaml$/, ''))),
  topology(
    'shop-deadbeef.yaml',
    `namespace: caches
registry: registry.example.com:5000
profile: async
sentinels: { separate: { count: 3, size: 100Mi, storageClass: slow } }
persistence: { size: 8Gi, storageClass: fast }
resources: { redis: { cpu: 500m, limits: { cpu: "2" } } }
access: { master: true }
auth: { generated: {} }
metrics: { exporter: { sentinels: true } }
verification: true
`,
  ),
  topologyManifest({ name: 'every', file: 'every.yaml', props: EVERY_PROP }),
];
const NAMED = MANIFESTS.map((manifest) => ({ name: manifest.name, manifest }));

interface Files {
  readonly [path: string]: string;
}

function filesOf(form: OutputFormat, manifest: ManifestFile): Files {
  return Object.fromEntries(form(manifest).map(({ path, bytes }) => [path, bytes.toString()]));
}

const objectsIn = (text: string): KubeObject[] =>
  parseAllDocuments(text, { version: '1.1' })
    .map((document) => document.toJS() as KubeObject | null)
    .filter((object) => object !== null);

/** Normalizes and sorts objects for comparison. */
const sorted = (objects: readonly KubeObject[]) =>
  objects.map((object) => JSON.parse(JSON.stringify(object)) as KubeObject).sort((a, b) => (key(a) < key(b) ? -1 : 1));
const key = ({ kind, metadata }: KubeObject) => `${kind} ${metadata.namespace} ${metadata.name}`;

/** Returns the object as Kustomize would put it into a namespace. */
function within(object: KubeObject, namespace: string | undefined): KubeObject {
  if (namespace === undefined) return object;
  const { subjects } = object as { subjects?: object[] };
  return {
    ...object,
    metadata: { ...object.metadata, namespace },
    ...(subjects && { subjects: subjects.map((subject) => ({ ...subject, namespace })) }),
  };
}

/** Removes the `helm.sh/` annotations. */
function withoutHelm(objects: readonly KubeObject[]): KubeObject[] {
  return objects.map((object) => {
    const { annotations = {}, ...metadata } = object.metadata;
    const others = Object.entries(annotations).filter(([name]) => !name.startsWith('helm.sh/hook'));
    const kept = others.length > 0 ? { annotations: Object.fromEntries(others) } : {};
    return { ...object, metadata: { ...metadata, ...kept } };
  });
}

/** Renders a chart without Helm, with `changes` applied to its default values. */
function chartObjects(files: Files, name: string, changes: object = {}, namespace = 'caches'): KubeObject[] {
  const values = { ...parse(files[`${name}/values.yaml`] ?? ''), ...changes };
  const templates = Object.entries(files).filter(([path]) => /templates\/.*\.yaml$/.test(path));
  return templates.flatMap(([, text]) => objectsIn(rendered(text, { values, namespace })));
}

/** Writes the files to a temporary folder that is removed after the test. */
function written(files: Files): string {
  const folder = mkdtempSync(join(tmpdir(), 'redis-sentinel-forms-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
  return folder;
}

function command(program: string, ...args: string[]) {
  const { status, stdout, stderr } = spawnSync(program, args, { encoding: 'utf8', maxBuffer: 2 ** 26 });
  return { status, stdout, stderr };
}

const KUBECTL = process.env.KUBECTL ?? 'kubectl';
const hasKustomize = command(KUBECTL, 'kustomize', '--help').status === 0;
const hasHelm = command('helm', 'version').status === 0;

describe.each(NAMED)('$name', ({ name, manifest }) => {
  const plain = sorted(manifest.objects);
  /** A Kustomize base sets the namespace in kustomization.yaml, not in the objects. */
  const { namespace, objects } = withoutNamespace(manifest);
  const open = sorted(objects);

  it.each(FORMATS)('in the %s format, --split gives the same objects', (format: Format) => {
    const [whole, split] = [false, true].map((each) => filesOf(outputFormatOf(format, each, '1.2.3'), manifest));
    const objects = (files: Files = {}) =>
      Object.keys(files)
        .filter((path) => !/(kustomization|fixed|values|Chart)\.yaml$|\.(json|txt|tpl)$/.test(path))
        .map((path) => {
          // Only Helm templates are rendered. In the other formats, braces belong to the alerts.
          const text = files[path] ?? '';
          return { path, objects: objectsIn(format === 'helm' ? rendered(text, ANY) : text) };
        });
    const inOne = objects(whole);
    const inMany = objects(split);
    const folder = format === 'helm' ? `${name}/templates` : name;
    expect(inOne.map(({ path }) => path)).toEqual([
      `${folder}/${name}.k8s.yaml`,
      `${folder}/${name}.programs.k8s.yaml`,
    ]);
    expect(inOne.map(({ objects }) => JSON.stringify(objects).match(/\.cjs(\.part\d+)?":/) !== null)).toEqual([
      false,
      true,
    ]);
    expect(inMany.every(({ objects }) => objects.length === 1)).toBe(true);
    expect(sorted(inMany.flatMap((file) => file.objects))).toEqual(sorted(inOne.flatMap((file) => file.objects)));
    expect(inMany).toHaveLength(manifest.objects.length);
  });

  it('the Kustomize base lists every manifest file and has the same objects', () => {
    for (const split of [false, true]) {
      const files = filesOf(outputFormatOf('kustomize', split, '1.2.3'), manifest);
      const { resources } = parse(files[`${name}/kustomization.yaml`] ?? '') as { resources: string[] };
      expect(sorted(resources.flatMap((file) => objectsIn(files[`${name}/${file}`] ?? '')))).toEqual(open);
    }
  });

  it.runIf(hasKustomize)('kubectl builds the Kustomize base to the same objects', () => {
    const folder = written(filesOf(outputFormatOf('kustomize', true, '1.2.3'), manifest));
    const { status, stdout, stderr } = command(KUBECTL, 'kustomize', join(folder, name));
    expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
    expect(sorted(objectsIn(stdout))).toEqual(sorted(open.map((object) => within(object, namespace))));
  });

  it('the Helm chart gives the same objects with its default values', () => {
    const files = filesOf(outputFormatOf('helm', false, '1.2.3'), manifest);
    expect(sorted(withoutHelm(chartObjects(files, name, {}, manifest.namespace)))).toEqual(plain);
  });

  it.runIf(hasHelm)('helm lints the chart and renders the same objects', () => {
    const folder = join(written(filesOf(outputFormatOf('helm', false, '1.2.3'), manifest)), name);
    const lint = command('helm', 'lint', '--strict', folder);
    expect(lint.status, lint.stdout + lint.stderr).toBe(0);
    const where = ['-n', manifest.namespace ?? 'caches', '--kube-version', '1.29.0'];
    const { status, stdout, stderr } = command('helm', 'template', 'any', folder, ...where);
    expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
    expect(sorted(withoutHelm(objectsIn(stdout)))).toEqual(plain);
  });
});

it.each(Object.entries(TOPOLOGIES))('the Helm chart of %s gives the same objects', (name, props) => {
  const manifest = topologyManifest({ name: 'cache', file: `${name}.yaml`, props: { ...props, name: 'cache' } });
  const files = filesOf(outputFormatOf('helm', false, '1.2.3'), manifest);
  expect(sorted(withoutHelm(chartObjects(files, 'cache', {}, manifest.namespace)))).toEqual(sorted(manifest.objects));
});

const ANY = {
  values: new Proxy({}, { get: () => ANYTHING }) as Record<string, unknown>,
  namespace: 'caches',
};
/** A value that has every property and renders as `any`. */
const ANYTHING: unknown = new Proxy(
  Object.assign(() => {}, { toString: () => 'any' }),
  {
    get: (_, name) => (name === Symbol.toPrimitive ? () => 'any' : ANYTHING),
  },
);

/** Builds an overlay with these lines, and returns its objects. */
function overlay(lines: string, manifest = ofCharts('production')) {
  const folder = written({
    ...filesOf(outputFormatOf('kustomize', false, '1.2.3'), manifest),
    'overlay/kustomization.yaml': `resources: [../production]\n${lines}\n`,
  });
  return objectsIn(command(KUBECTL, 'kustomize', join(folder, 'overlay')).stdout);
}

describe.runIf(hasKustomize)('an overlay of a Kustomize base', () => {
  const { objects } = ofCharts('production');
  const restartPolicies = (of: readonly KubeObject[]) =>
    of.flatMap((object) => {
      const { spec } = object as { spec?: { template?: { spec?: { initContainers?: { restartPolicy: unknown }[] } } } };
      return (spec?.template?.spec?.initContainers ?? []).map(({ restartPolicy }) => restartPolicy);
    });

  it('can set the namespace without changing anything else', () => {
    const move = (named: object) => ({ ...named, namespace: 'caches' });
    const moved = objects.map((object) => ({
      ...object,
      metadata: { ...object.metadata, namespace: 'caches' },
      ...(Array.isArray(object.subjects) && { subjects: object.subjects.map(move) }),
    }));
    expect(sorted(overlay('namespace: caches'))).toEqual(sorted(moved));
  });

  it("can override the topology's namespace completely", () => {
    const text = 'namespace: caches\nverification: true\naccess: { master: true }\nmetrics: { rules: true }\n';
    const moved = JSON.stringify(overlay('namespace: elsewhere', topology('production.yaml', text)));
    expect(moved).toContain('"namespace":"elsewhere"');
    expect(moved).not.toContain('caches');
  });

  it('produces an invalid StatefulSet if it changes a namespace that a certificate contains', () => {
    const text = 'namespace: caches\ntls: { certManager: { issuer: { name: ours } } }\n';
    const moved = overlay('namespace: elsewhere', topology('production.yaml', text));
    expect(new Set(restartPolicies(moved))).toEqual(new Set(['elsewhere']));
  });

  it('can change the registry', () => {
    const images = 'images: [{ name: docker.io/library/redis, newName: registry.example.com/redis }]';
    const text = JSON.stringify(overlay(images));
    expect(text).toContain('"registry.example.com/redis:');
    expect(text).not.toContain('docker.io/library/redis');
  });

  it.each([
    ['namePrefix: staging-', 'staging-Always'],
    ['nameSuffix: -blue', 'Always-blue'],
    ['replicas: [{ name: production, count: 5 }]', 5],
  ])('with %s produces a StatefulSet that the API server rejects', (line, policy) => {
    expect(new Set(restartPolicies(objects))).toEqual(new Set(['Always']));
    expect(new Set(restartPolicies(overlay(line)))).toEqual(new Set([policy]));
  });
});

describe('a Helm chart', () => {
  const manifest = ofCharts('cache');
  const files = filesOf(outputFormatOf('helm', false, '1.2.3'), manifest);
  const schema = JSON.parse(files['cache/values.schema.json'] ?? '');
  const validate = new Ajv({ strict: false }).compile(schema);
  const refusal = (values: object) => {
    validate(values);
    return JSON.stringify(validate.errors);
  };

  it('with another name gives the same objects as a topology of that name', () => {
    const other = topologyManifest({ ...LOADED, name: 'sessions', props: { ...LOADED.props, name: 'sessions' } });
    const withoutHashes = (of: readonly KubeObject[]) =>
      JSON.parse(JSON.stringify(sorted(of)).replaceAll(/-[0-9a-f]{8}(?=["\\])/g, '-HASH'));
    const given = withoutHelm(chartObjects(files, 'cache', { name: 'sessions' }));
    expect(withoutHashes(given)).toEqual(withoutHashes(other.objects));
  });

  const LOADED = parseTopology('cache.yaml', readFileSync(join(ROOT, 'charts/cache.yaml'), 'utf8'));

  it.runIf(hasHelm)('works as a subchart with a condition and the global registry', () => {
    const name = 'n'.repeat(MAX_TOPOLOGY_NAME_LENGTH);
    const text = 'auth: { generated: {} }\nimages: { node: node:26 }\nbackup: { schedule: "0 3 * * *", to: s3:a }';
    const subchart = Object.entries(filesOf(outputFormatOf('helm', false, '1.2.3'), topology(`${name}.yaml`, text)));
    const dependency = { name, version: '*', alias: 'redis', condition: 'redis.enabled' };
    const parent = written({
      'Chart.yaml': JSON.stringify({ apiVersion: 'v2', name: 'shop', version: '1.0.0', dependencies: [dependency] }),
      ...Object.fromEntries(subchart.map(([path, content]) => [`charts/${path}`, content])),
    });
    const render = (values: string) => {
      const { stdout, stderr } = command('helm', 'template', parent, '--kube-version', '1.29.0', '--set', values);
      expect(stderr).toBe('');
      const objects = objectsIn(stdout);
      const images = [...JSON.stringify(objects).matchAll(/"image":"([^"]*)"/g)].map(([, image = '']) => image);
      return {
        objects,
        images,
        jobs: objects.filter(({ kind }) => kind === 'Job').map(({ metadata }) => metadata.name),
      };
    };
    expect(render('redis.enabled=false').objects).toEqual([]);
    const plain = render('redis.enabled=true');
    const mirrored = render('redis.enabled=true,global.imageRegistry=mirror.example.com/hub');
    expect(plain.images).toContain('node:26');
    expect(mirrored.images).toEqual(
      plain.images.map((image) => `mirror.example.com/hub/${image.replace('docker.io/', '')}`),
    );
    expect(mirrored.jobs.map((job) => job.length)).toEqual(plain.jobs.map((job) => job.length));
    expect(new Set([...plain.jobs, ...mirrored.jobs]).size).toBe(6);
  });

  it('has default values that match its schema', () => {
    for (const each of MANIFESTS) {
      const chart = filesOf(outputFormatOf('helm', false, '1.2.3'), each);
      const own = parse(chart[`${each.name}/values.yaml`] ?? '');
      const check = new Ajv({ strict: false }).compile(JSON.parse(chart[`${each.name}/values.schema.json`] ?? ''));
      expect(check(own), JSON.stringify(check.errors)).toBe(true);
    }
  });

  it.each([
    [{ replicas: 5 }, 'the number of servers is part of their configuration: set `servers` in the topology file'],
    [{ memory: '2Gi' }, '`memory` is not a Helm value: set it in the topology file'],
    [{ namespace: 'shop' }, 'the namespace comes from the release'],
    [
      { resources: { server: { redis: { requests: { memory: '2Gi' } } } } },
      'memory also determines settings in redis.conf',
    ],
  ])('rejects %j with the reason', (values, reason) => {
    expect(refusal(values)).toContain(reason);
  });

  it.runIf(hasHelm)('makes helm print the reason for a rejected value', () => {
    const chart = join(written(files), 'cache');
    const { status, stderr } = command(
      'helm',
      'template',
      'any',
      chart,
      '--kube-version',
      '1.29.0',
      '--set',
      'replicas=5',
    );
    expect(status).toBe(1);
    expect(stderr).toContain(
      'the number of servers is part of their configuration: set `servers` in the topology file',
    );
  });

  it.runIf(hasHelm)('is rendered by helm with custom values', () => {
    const chart = join(written(files), 'cache');
    const values = ['name=sessions', 'imageRegistry=registry.example.com', 'resources.server.redis.requests.cpu=2'];
    const set = values.flatMap((value) => ['--set', value]);
    const { stdout, stderr } = command('helm', 'template', 'any', chart, '--kube-version', '1.29.0', ...set);
    expect(stderr).toBe('');
    const objects = objectsIn(stdout);
    const servers = objects.find(({ kind }) => kind === 'StatefulSet');
    expect(servers?.metadata.name).toBe('sessions');
    expect(JSON.stringify(servers)).toContain('"requests":{"cpu":"2",');
    expect(stdout).not.toMatch(/image: "?docker\.io/);
    const jobs = objects.filter(({ kind }) => kind === 'Job').map(({ metadata }) => metadata.name);
    expect(jobs.some((name) => /^sessions-auth-[0-9a-f]{8}$/.test(name))).toBe(true);
  });

  it.runIf(hasHelm)('applies a custom storage class and size', () => {
    const chart = join(written(filesOf(outputFormatOf('helm', false, '1.2.3'), ofCharts('production'))), 'production');
    const where = ['--kube-version', '1.29.0', '--set', 'storage.server.className=fast,storage.server.size=16Gi'];
    const { stdout } = command('helm', 'template', 'any', chart, ...where);
    const [claim] = JSON.stringify(objectsIn(stdout)).match(/"volumeClaimTemplates":\[.*?\]\}?.*?\}\]/) ?? [''];
    expect(claim).toContain('"storageClassName":"fast"');
    expect(claim).toContain('"storage":"16Gi"');
  });

  it('rejects unknown values and invalid names', () => {
    expect(refusal({ replicass: 5 })).toContain('additional');
    expect(refusal({ name: 'Not A Name' })).toContain('pattern');
    expect(refusal({})).toBe('null');
  });

  it("preserves template braces in an object's data", () => {
    const braced = { ...manifest, renamed: () => [CONFIG], objects: [CONFIG] };
    expect(withoutHelm(chartObjects(filesOf(outputFormatOf('helm', false, '1.2.3'), braced), 'cache'))).toEqual([
      CONFIG,
    ]);
  });

  const CONFIG: KubeObject = {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name: 'braces' },
    data: { program: 'a {{ .Values.b }} {{{ c }}} {{- d -}}\n"{{" `x`\n', line: '{{ e }}' },
  };

  it('keeps the ConfigMaps that pods of the previous revision may still need', () => {
    const kept = chartObjects(files, 'cache').filter(
      ({ metadata }) => metadata.annotations?.['helm.sh/resource-policy'] === 'keep',
    );
    const mounted = manifest.objects.filter(({ immutable }) => immutable).map(({ metadata }) => metadata.name);
    expect(mounted.length).toBeGreaterThan(2);
    expect(kept.map(({ metadata }) => metadata.name).sort()).toEqual(mounted.sort());
  });

  it('runs the verification as a Helm test', () => {
    const hooks = chartObjects(files, 'cache').filter(({ metadata }) => metadata.annotations?.['helm.sh/hook']);
    expect(hooks.map(({ kind, metadata }) => [kind, metadata.annotations?.['helm.sh/hook']])).toEqual([
      ['Job', 'test'],
    ]);
  });

  it('prints the connection details in its notes', () => {
    const values = parse(files['cache/values.yaml'] ?? '');
    expect(files['cache/templates/NOTES.txt']).toContain('{{ .Values.name }}-sentinel:26379');
    expect(values).toMatchObject({ name: 'cache', imageRegistry: '' });
  });
});

it('a chart names the engine and its version', () => {
  const files = filesOf(
    outputFormatOf('helm', false, '1.2.3'),
    topology('cache.yaml', 'engine: { valkey: 8.1.4-alpine }\n'),
  );
  const { description, appVersion } = parse(files['cache/Chart.yaml'] ?? '');
  expect([description, appVersion]).toEqual(['A topology of Valkey with Sentinel', '8.1.4']);
});

it('the chart version changes with the content', () => {
  const version = (manifest: ManifestFile) =>
    parse(filesOf(outputFormatOf('helm', false, '1.2.3'), manifest)[`${manifest.name}/Chart.yaml`] ?? '').version;
  expect(version(ofCharts('cache'))).toBe(version(ofCharts('cache')));
  expect(version(topology('cache.yaml', 'memory: 1Gi\n'))).not.toBe(version(topology('cache.yaml', 'memory: 2Gi\n')));
});

it('the format tests cover the topologies in charts/', () => {
  expect(TOPOLOGY_FILES.length).toBeGreaterThan(3);
});
