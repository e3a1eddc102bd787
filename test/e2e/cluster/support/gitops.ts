import { parse } from 'yaml';
import { blocksOf } from '../../../repository/docs/support/pages.js';
import { prepare } from '../examples/support.js';
import type { Deployment } from './deployment.js';
import { Shell } from './documented.js';
import { commandOf, execute, within } from './environment.js';
import { Kubectl } from './kubectl.js';
import type { KubeObject } from './objects.js';
import { Pending, until } from './wait.js';

export const TOOLS = ['argocd', 'flux'] as const;
export type Tool = (typeof TOOLS)[number];

/** For each tool, the kinds in its recipe, and JSONPath templates that read the state of the first kind. */
const RECIPES = {
  argocd: {
    namespace: 'argocd',
    kinds: ['Application'],
    refresh: () => 'argocd.argoproj.io/refresh=normal',
    state: '{.status.sync.revision} {.status.sync.status} {.status.health.status}',
    healthy: 'Synced Healthy',
    message: '{.status.operationState.message}',
  },
  flux: {
    namespace: 'flux-system',
    kinds: ['Kustomization', 'GitRepository'],
    refresh: () => `reconcile.fluxcd.io/requestedAt=${Date.now()}`,
    state: '{.status.lastAppliedRevision} {.status.conditions[?(@.type=="Ready")].status}',
    healthy: 'True',
    message: '{.status.conditions[?(@.type=="Ready")].message}',
  },
} as const;

/** Runs the GITOPS command, and returns its output. */
export async function gitops(...words: string[]): Promise<string> {
  const [program = '', ...args] = commandOf('GITOPS') ?? [];
  return (await execute(program, [...args, ...words])).stdout.trim();
}

/** A Git repository with the topology `production`, which a tool deploys with the recipe from docs/gitops.md. */
export class SyncedRepository {
  /** @param topology a topology file that has all images that the test needs */
  static async create(tool: Tool, purpose: string, topology: string): Promise<SyncedRepository> {
    const repository = new SyncedRepository(tool, await prepare(`${tool}-${purpose}`, `name: production\n${topology}`));
    await repository.shell.must(`git init -q -b main && git remote add origin '${await gitops('repo', repository.name)}'
      git config user.name test && git config user.email test@example.org && git config push.default current`);
    return repository;
  }

  /** The name of the namespace, the Git repository and the tool's objects. */
  readonly name: string;
  readonly shell: Shell;
  /** The real value of each example name in the page's commands. */
  readonly values: Readonly<Record<string, string>>;
  private readonly recipe: (typeof RECIPES)[Tool];
  private readonly control: Kubectl;

  private constructor(
    tool: Tool,
    readonly deployment: Deployment,
  ) {
    this.name = deployment.kubectl.namespace;
    this.shell = new Shell(this.name);
    this.values = { '-n redis': `-n ${this.name}`, 'redis-production': this.name };
    this.recipe = RECIPES[tool];
    this.control = new Kubectl(this.recipe.namespace);
  }

  /** Applies the page's recipe with this repository's names and URL. */
  async connect(edit = (recipe: string) => recipe): Promise<void> {
    const objects = blocksOf('docs/gitops.md')
      .filter(({ text }) => this.recipe.kinds.some((kind) => text.includes(`\nkind: ${kind}\n`)))
      .map(({ text }) =>
        edit(text)
          .replace('dist/', 'dist/production')
          .replaceAll('redis-production', this.name)
          .replaceAll(/(?<=[nN]amespace: )redis\b/g, this.name)
          .replace('https://git.example.com/platform/redis', `${process.env.GITOPS_URL}/${this.name}`),
      );
    await this.control.apply(objects.map((text) => parse(text) as KubeObject));
  }

  /** Commits and pushes a version of the topology file with its manifests. */
  async push(topology: string, format = 'plain'): Promise<void> {
    this.shell.write({ 'charts/production.yaml': topology });
    await this.shell.must(`cdkrs synth --format ${format} && git add . && git commit -qm change && git push -q`);
    await this.refresh(this.recipe.kinds.slice(-1));
  }

  /** Makes the tool read Git and correct any drift now, instead of at its next interval. Does nothing before `connect()`. */
  async refresh(kinds: readonly string[] = this.recipe.kinds): Promise<void> {
    await this.control.attempt(['annotate', '--overwrite', kinds.join(), this.name, this.recipe.refresh()]);
  }

  /** Waits until the tool reports the last commit as applied and healthy, and the rolling update is complete. */
  async synced(seconds = within(420)): Promise<void> {
    const expected = `${(await this.shell.must('git rev-parse HEAD')).trim()} ${this.recipe.healthy}`;
    await this.reports(new RegExp(expected), seconds);
    await this.shell.must('kubectl rollout status statefulset/production --timeout=5m');
  }

  async reports(expected: RegExp, seconds = within(120)): Promise<void> {
    const { kinds, state, message } = this.recipe;
    const poll = async () => {
      const seen = await this.control.run(['get', kinds[0], this.name, '-o', `jsonpath=${state} ${message}`]);
      return expected.test(seen) || new Pending(seen);
    };
    await until(`${this.name} reports ${expected}`, seconds, poll, 2000);
  }

  async delete(): Promise<void> {
    await this.control.run(['delete', this.recipe.kinds.join(), this.name, '--ignore-not-found', '--wait=false']);
    await this.deployment.delete();
  }
}
