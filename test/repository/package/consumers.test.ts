// @module-tag long
import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';

// Packs the library, compiles applications against it with `skipLibCheck: false`, and runs them. Nothing is downloaded:
// the peer dependencies come from this repository.

const root = join(import.meta.dirname, '../../..');
const modules = join(root, 'node_modules');
const folder = mkdtempSync(join(tmpdir(), 'redis-sentinel-consumers-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

/**
 * The compilers to test. A `cdk8s init` project uses the TypeScript 5 from cdk8s-cli, because newer versions do not
 * support `moduleResolution: node10`.
 */
const COMPILERS = {
  'TypeScript 5': dirname(
    createRequire(createRequire(`${modules}/cdk8s-cli/`).resolve('jsii/package.json')).resolve(
      'typescript/package.json',
    ),
  ),
  'this TypeScript': join(modules, 'typescript'),
};
const PLUS = readdirSync(modules).filter((name) => /^cdk8s-plus-\d+$/.test(name));

beforeAll(() => {
  execFileSync('npm', ['pack', '--ignore-scripts', '--silent', '--pack-destination', folder], { cwd: root });
  const [archive = ''] = readdirSync(folder).filter((file) => file.endsWith('.tgz'));
  execFileSync('tar', ['-xzf', join(folder, archive), '-C', folder]);
});

/** The compiler options that `cdk8s init typescript-app` writes, except those that only affect the output. */
const OF_INIT = {
  alwaysStrict: true,
  declaration: true,
  experimentalDecorators: true,
  lib: ['es2016'],
  module: 'CommonJS',
  noEmitOnError: true,
  noImplicitAny: true,
  noUnusedLocals: true,
  resolveJsonModule: true,
  strict: true,
  stripInternal: true,
  target: 'ES2017',
};
const MODERN = { strict: true, target: 'es2022', lib: ['es2022'], types: ['node'] };

interface App {
  readonly what: string;
  readonly compiler: keyof typeof COMPILERS;
  readonly type: 'commonjs' | 'module';
  readonly options: object;
}

/** The project setups to compile. published.test.ts checks the other module resolution modes without compiling. */
const APPS: readonly App[] = [
  { what: 'created by cdk8s init', compiler: 'TypeScript 5', type: 'commonjs', options: OF_INIT },
  {
    what: 'with CommonJS and nodenext',
    compiler: 'this TypeScript',
    type: 'commonjs',
    options: { ...MODERN, module: 'nodenext' },
  },
  {
    what: 'with ES modules and nodenext',
    compiler: 'this TypeScript',
    type: 'module',
    options: { ...MODERN, module: 'nodenext' },
  },
  {
    what: 'with ES modules and bundler resolution',
    compiler: 'this TypeScript',
    type: 'module',
    options: { ...MODERN, module: 'esnext', moduleResolution: 'bundler' },
  },
];

const source = (plus: string) => `import { App, Chart, Duration, Size } from 'cdk8s';
import { Deployment } from '${plus}';
import { Auth, type BindOptions, Profile, RedisSentinel, type RedisSentinelProps } from 'cdk8s-redis-sentinel';

const props: RedisSentinelProps = {
  name: 'cache',
  profile: Profile.DURABLE,
  memory: Size.gibibytes(2),
  auth: Auth.fromSecret('shop-auth'),
  failover: { downAfter: Duration.seconds(3) },
  verification: true,
};
const chart = new Chart(new App(), 'shop');
const cache = new RedisSentinel(chart, 'cache', props);
const options: BindOptions = { prefix: 'CACHE' };
const shop = new Deployment(chart, 'app', { containers: [{ image: 'shop:1' }] });
cache.bind(shop, options);
shop.connections.allowTo(cache);
const servers = cache.serverSet;
// @ts-expect-error The declarations omit the internal members.
cache.settings;
// @ts-expect-error The classes stay distinct without their internal members.
export const wrong: RedisSentinelProps = { tls: Auth.none() };
console.log(JSON.stringify({ servers: servers.node.id, kinds: chart.toJson().map((object: { kind: string }) => object.kind) }));
`;

/** Creates an application that has only the package and its peer dependencies installed. Returns its folder. */
function makeApp({ type, options }: Pick<App, 'type' | 'options'>, plus: string): string {
  const app = mkdtempSync(join(folder, 'app-'));
  const own = join(app, 'node_modules');
  mkdirSync(join(own, '@types'), { recursive: true });
  for (const name of ['cdk8s', 'constructs', plus, '@types/node', 'undici-types']) {
    symlinkSync(join(modules, name), join(own, name));
  }
  execFileSync('cp', ['-r', join(folder, 'package'), join(own, 'cdk8s-redis-sentinel')]);
  writeFileSync(join(app, 'package.json'), JSON.stringify({ name: 'shop', private: true, type }));
  writeFileSync(join(app, 'main.ts'), source(plus));
  const compilerOptions = { ...options, skipLibCheck: false };
  writeFileSync(join(app, 'tsconfig.json'), JSON.stringify({ compilerOptions, files: ['main.ts'] }));
  return app;
}

function compile(app: string, compiler: App['compiler']): string {
  const tsc = join(COMPILERS[compiler], 'bin/tsc');
  return spawnSync(process.execPath, [tsc, '-p', app, '--pretty', 'false'], { cwd: app, encoding: 'utf8' }).stdout;
}

function run(app: string) {
  const { stdout, stderr } = spawnSync(process.execPath, [join(app, 'main.js')], { cwd: app, encoding: 'utf8' });
  expect(stderr).toBe('');
  return JSON.parse(stdout) as { servers: string; kinds: string[] };
}

it.each(APPS)(
  'an app $what, with $compiler, compiles against the package and runs',
  { timeout: 300_000 },
  ({ compiler, ...how }) => {
    const app = makeApp(how, 'cdk8s-plus-27');
    expect(compile(app, compiler)).toBe('');
    const { servers, kinds } = run(app);
    expect(servers).toBe('Servers');
    expect(kinds).toEqual(expect.arrayContaining(['StatefulSet', 'Deployment', 'Job']));
  },
);

it('more than one cdk8s-plus version is installed for these tests', () => {
  expect(PLUS.length).toBeGreaterThan(1);
});

it.each(PLUS)('bind() accepts a workload of %s when no other cdk8s-plus is installed', { timeout: 300_000 }, (plus) => {
  const app = makeApp({ type: 'commonjs', options: { ...MODERN, module: 'nodenext' } }, plus);
  expect(compile(app, 'this TypeScript')).toBe('');
  expect(run(app).kinds).toContain('Deployment');
});

it('import and require() return the same exports', () => {
  const app = makeApp({ type: 'commonjs', options: OF_INIT }, 'cdk8s-plus-27');
  const text = `import { createRequire } from 'node:module';
import * as imported from 'cdk8s-redis-sentinel';
const required = createRequire(import.meta.url)('cdk8s-redis-sentinel');
const names = Object.keys(required);
console.log(JSON.stringify({ names, same: names.every((name) => imported[name] === required[name]) }));
`;
  writeFileSync(join(app, 'both.mjs'), text);
  const { names, same } = JSON.parse(execFileSync(process.execPath, [join(app, 'both.mjs')], { encoding: 'utf8' }));
  expect(same).toBe(true);
  expect(names).toContain('RedisSentinel');
});

it('the CLI runs with the declared dependencies only, and does not contain a copy of them', () => {
  const { dependencies, peerDependencies } = JSON.parse(readFileSync(join(folder, 'package/package.json'), 'utf8'));
  const declared = Object.keys({ ...dependencies, ...peerDependencies });
  const synthWith = (installed: readonly string[]) => {
    const own = join(mkdtempSync(join(folder, 'cli-')), 'node_modules');
    mkdirSync(own);
    // Copies, because Node.js would resolve the imports of a symlinked package in this repository.
    for (const name of installed) cpSync(join(modules, name), join(own, name), { recursive: true });
    cpSync(join(folder, 'package'), join(own, 'cdk8s-redis-sentinel'), { recursive: true });
    const words = [join(own, 'cdk8s-redis-sentinel/build/main.js'), 'synth', '-', '--stdout'];
    return spawnSync(process.execPath, words, { input: 'name: cache\n', encoding: 'utf8' });
  };
  expect(synthWith(declared)).toMatchObject({ status: 0, stdout: expect.stringContaining('kind: StatefulSet') });
  for (const missing of ['cdk8s', 'constructs', 'yaml']) {
    const { stderr } = synthWith(declared.filter((name) => name !== missing));
    expect(stderr).toContain(`Cannot find module '${missing}'`);
  }
});

it('the package contains the runtime files and no build tools', () => {
  const packed = readdirSync(join(folder, 'package/build'));
  expect(packed.sort()).toEqual(['THIRD-PARTY-NOTICES.txt', 'cli.js', 'lib', 'main.js', 'package.json']);
});
