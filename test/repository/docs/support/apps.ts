import { type Block, blocksOf, read } from './pages.js';

/** The folder of the files that `cdk8s init typescript-app` creates. */
export const TEMPLATE = 'node_modules/cdk8s-cli/templates/typescript-app';

/** Puts the imports of a code block at the top of a main.ts, and its other lines at the end of the chart's constructor. */
function withCode(main: string, code: string): string {
  const imports = /^import .*\n/gm;
  const body = code.replace(imports, '');
  return [...(code.match(imports) ?? []), main.replace(/^ {2}}\n}/m, (end) => `${body}${end}`)].join('');
}

/**
 * Returns a `ts` block as a complete main.ts, as a reader would assemble it.
 * - `ts chart` goes into the chart of a new app. It may omit the import of `RedisSentinel`.
 * - `ts continued` extends the page's first `ts` block, whose construct it calls `redis`.
 */
export function mainOf({ page, words: [form], text }: Block): string {
  if (form === 'chart') {
    const missing = text.includes("'cdk8s-redis-sentinel'")
      ? ''
      : "import { RedisSentinel } from 'cdk8s-redis-sentinel';\n";
    return withCode(read(`${TEMPLATE}/main.ts`).replace('{{ $base }}', 'shop'), missing + text);
  }
  if (form !== 'continued') return text;
  return withCode(documentedMain(page, 'new App()').replace('new RedisSentinel(', 'const redis = $&'), text);
}

/** Returns the first `ts` block of a page that contains `fragment`, as a complete main.ts. */
export function documentedMain(page: string, fragment: string): string {
  const block = blocksOf(page).find(({ language, text }) => language === 'ts' && text.includes(fragment));
  if (!block) throw new Error(`${page} has no TypeScript block that contains '${fragment}'`);
  return mainOf(block);
}

/** The files of a new app. `cdk8s init` itself is not used, because it downloads the Kubernetes schema from GitHub. */
export function newApp(): Record<string, string> {
  const { cdk8s, constructs, 'cdk8s-cli': cli } = JSON.parse(read('package.json')).devDependencies;
  const versions: Record<string, string> = {
    $base: 'shop',
    cdk8s_core_version: cdk8s.slice(1),
    cdk8s_plus_version: '2',
    constructs_version: constructs.slice(1),
    cdk8s_cli_spec: cli,
  };
  const fill = (file: string) => read(`${TEMPLATE}/${file}`).replace(/{{ (\S+) }}/g, (_, key) => versions[key] ?? key);
  const files = ['package.json', 'cdk8s.yaml', 'tsconfig.json', 'main.ts', 'main.test.ts'];
  return Object.fromEntries(files.map((file) => [file, fill(file)]));
}
