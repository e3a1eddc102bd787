import { spawnSync } from 'node:child_process';
import { TEMPLATE } from '../../../repository/docs/support/apps.js';
import { ARCHIVE, PACK } from '../../../repository/docs/support/examples.js';
import { read, root } from '../../../repository/docs/support/pages.js';
import { Shell } from '../../../support/shell.js';
import { resultsFolder } from './environment.js';

export const PROGRAMS_IMAGE = 'mirror.example.com/platform/redis-programs:1';

export const canBuildImages =
  Boolean(process.env.BASE_IMAGE && process.env.LOAD_IMAGE) && spawnSync('buildah', ['--version']).status === 0;

/**
 * Creates a project from the template of `cdk8s init`, with the packed package and `charts/company.ts`. The command
 * itself is not used, because it downloads the Kubernetes schema from GitHub. Only the packages that synthesis needs
 * are installed.
 */
export async function createProject(): Promise<Shell> {
  const template = JSON.parse(read(`${TEMPLATE}/package.json`));
  const { cdk8s, constructs } = JSON.parse(read('package.json')).devDependencies;
  const devDependencies = Object.fromEntries(
    ['typescript', 'ts-node', '@types/node'].map((name) => [name, template.devDependencies[name]]),
  );
  const project = new Shell(resultsFolder(), {
    'package.json': JSON.stringify({ ...template, name: 'shop', dependencies: { cdk8s, constructs }, devDependencies }),
    'cdk8s.yaml': read(`${TEMPLATE}/cdk8s.yaml`),
    'tsconfig.json': read(`${TEMPLATE}/tsconfig.json`),
    'company.ts': read('charts/company.ts'),
  });
  await project.must(`${PACK} && npm install --prefer-offline ${ARCHIVE}`);
  return project;
}

/** Runs `cdk8s synth` for the company's chart. `props` is the TypeScript source of the wrapper's props. */
export async function synthesize(project: Shell, props: string): Promise<void> {
  project.write({
    'main.ts': `import { App, Size } from 'cdk8s';
import company from './company';

const app = new App();
company(app, { memory: Size.mebibytes(256), ${props} });
app.synth();
`,
  });
  await project.must(`'${root}/node_modules/.bin/cdk8s' synth`);
}

/** Builds `PROGRAMS_IMAGE` from the installed package, as the archive programs.tar. */
export async function buildProgramsImage(project: Shell): Promise<void> {
  // The vfs driver needs no overlay mounts, which a container may not allow.
  const buildah = 'buildah --root "$PWD/storage" --runroot "$PWD/storage/run" --storage-driver vfs';
  await project.must(`node_modules/.bin/cdkrs export-programs -o programs-image
    base=$(${buildah} pull --quiet "$BASE_IMAGE")
    ${buildah} build --isolation chroot --build-arg BASE="$base" -t oci-archive:programs.tar:${PROGRAMS_IMAGE} programs-image
    rm -rf storage`);
}
