// The import rules of src/ and simulator/, for dependency-cruiser. They apply to type imports and subfolders too.

const DECIDE = '^src/programs/.+/decide/';
const PROTOCOL = '^src/programs/agent/protocol/';
const DRIVE = ['^src/programs/.+/drive/', '^src/programs/gateway/release/'];
/**
 * The modules that code in a `decide/` folder may import. biome.json bans clocks, timers and randomness in the same
 * modules.
 */
const PURE = [
  DECIDE,
  PROTOCOL,
  '^src/contract/(?!backups/)',
  '^src/programs/agent/state/',
  '^src/redis/(info|outcome)\\.ts$',
];

/** The other folders of src/ that each folder may import. */
const LAYERS = {
  contract: [],
  redis: ['contract'],
  programs: ['contract', 'redis'],
  constructs: ['contract', 'redis'],
  'topology-file': ['contract', 'constructs'],
  cli: ['contract', 'redis', 'constructs', 'topology-file'],
};

const layerRules = Object.entries(LAYERS).map(([folder, allowed]) => ({
  name: `${folder}-imports`,
  comment: `src/${folder} may import ${allowed.join(', ') || 'no other folder'}. Move shared code to src/contract.`,
  from: { path: `^src/${folder}/` },
  to: { path: '^src/', pathNot: `^src/(${[folder, ...allowed].join('|')})/` },
}));

/** Returns rules that let each of the subfolders of `parent` import only the subfolders before it. */
function orderRules(parent, subfolders) {
  return subfolders.slice(0, -1).map((folder, index) => ({
    name: `${parent.split('/').at(-1)}-order`,
    comment: `In src/${parent}, each folder may import only earlier ones: ${subfolders.join(', ')}.`,
    from: { path: `^src/${parent}/${folder}(/|\\.ts$)` },
    to: { path: `^src/${parent}/(${subfolders.slice(index + 1).join('|')})(/|\\.ts$)`, pathNot: '\\.(sh|lua)$' },
  }));
}

/** Returns a rule that rejects a subfolder or file of `parent` that `orderRules` would not check. */
function listedRule(parent, subfolders) {
  return {
    name: `${parent.split('/').at(-1)}-unlisted`,
    comment: `Give each folder and file of src/${parent} a place in its order, in tools/lint/imports.cjs.`,
    from: { path: `^src/${parent}/` },
    to: { path: `^src/${parent}/`, pathNot: `^src/${parent}/(${subfolders.join('|')})(/|\\.ts$)` },
  };
}

const AGENT = '^src/programs/agent/';
/** The agent's folders, from the bottom. docs/internals.md has the same order. */
const AGENT_ORDER = [
  // The plumbing.
  'common',
  'protocol',
  'state',
  'config',
  'report',
  'secrets',
  'agent-context',
  'storage',
  'connections',
  // The subjects.
  'settings',
  'peers',
  'engine',
  'requirements',
  'health',
  'replication',
  'sentinel',
  'receiving',
  'election',
  'clients',
  'credentials',
  'tls',
  // The wiring.
  'loop',
  'agent',
  'http',
  'commands',
  'main',
];

/** The gateway's folders, from the bottom. */
const GATEWAY_ORDER = [
  'settings',
  'net',
  'front',
  'resp',
  'release',
  'evidence',
  'session',
  'report',
  'start-relay',
  'main',
];

/** The CLI's folders, from the bottom. A subcommand may use the code of an earlier one. */
const CLI_ORDER = [
  'shared',
  'commands',
  'status',
  'backup',
  'backups',
  'cli',
  'client',
  'completion',
  'diagnose',
  'diff',
  'explain',
  'init',
  'convert',
  'monitoring',
  'programs',
  'prune',
  'recover',
  'promote',
  'cutover',
  'follow',
  'rehearse',
  'resize',
  'restore',
  'revoke',
  'rotate',
  'switchover',
  'synth',
  'validate',
  'verify',
  'program',
  'main',
];

const agentRules = [
  ...orderRules('programs/agent', AGENT_ORDER),
  listedRule('programs/agent', AGENT_ORDER),
  {
    name: 'only-storage-changes-volumes',
    comment: 'Move code that writes or deletes files on the data volume to storage/.',
    from: { path: '^src/', pathNot: `${AGENT}storage/` },
    to: { path: `${AGENT}storage/file-system\\.ts$` },
  },
];

const rules = [
  ...layerRules,
  {
    name: 'product-stands-alone',
    comment: 'The simulator, the tests and the tools are not part of the package.',
    from: { path: '^src/' },
    to: { path: '^(simulator|test|tools|bench)/' },
  },
  {
    name: 'simulator-imports',
    comment: 'The simulator also runs in a browser, without the CLI, the tests and the tools.',
    from: { path: '^simulator/' },
    to: { path: '^(src/cli|test|tools|bench)/' },
  },
  ...orderRules('constructs', [
    'schema',
    'kube',
    'network',
    'tls',
    'auth',
    'metrics',
    'agent',
    'gateway',
    'sentinel',
    'server',
    'access',
    'mover',
    'backup',
    'verification',
    'topology',
  ]),
  ...agentRules,
  ...orderRules('programs/gateway', GATEWAY_ORDER),
  listedRule('programs/gateway', GATEWAY_ORDER),
  ...orderRules('cli', CLI_ORDER),
  listedRule('cli', CLI_ORDER),
  {
    name: 'no-cycles',
    comment: 'Move what both files need, including types, to a third file.',
    from: { path: '^(src|simulator)/' },
    to: { circular: true },
  },
  {
    name: 'gateway-stands-without-agent',
    comment: 'Move code that both programs need to src/programs/runtime.',
    from: { path: '^src/programs/gateway/' },
    to: { path: '^src/programs/agent/' },
  },
  {
    name: 'decide-is-pure',
    comment: 'A decision may use only pure modules, directly or indirectly. Pass it data, and return an order.',
    from: { path: DECIDE },
    to: { pathNot: PURE, reachable: true },
  },
  {
    name: 'protocol-stands-alone',
    comment: 'The safety rules must be readable by themselves. Keep detection and repairs in their subjects.',
    from: { path: PROTOCOL },
    to: { pathNot: [PROTOCOL, '^src/contract/'] },
  },
  {
    name: 'drive-has-no-io',
    comment: 'The driver also runs in the simulator and in a browser. Do I/O through its DriverHost or Transport.',
    from: { path: DRIVE },
    to: { pathNot: '^src/', reachable: true },
  },
  {
    name: 'bridge-stands-without-mover',
    comment: 'Move code that both programs need to src/programs/replication or src/programs/runtime.',
    from: { path: '^src/programs/(bridge|replication)/' },
    to: { path: '^src/programs/mover/' },
  },
  {
    name: 'cdk8s-at-synth-time-only',
    comment: 'cdk8s must not be bundled into the programs that run in pods.',
    from: { path: '^src/(contract|redis|programs)/' },
    to: { path: 'node_modules/(cdk8s[^/]*|constructs)/' },
  },
  {
    name: 'advice-restarts-no-pod',
    comment: "A change to a program restarts every user's pods. Keep alert texts and advisories out of the programs.",
    from: { path: '^src/programs/[^/]+/main\\.ts$' },
    to: { path: '^src/contract/(condition-definitions|versions/(advisories|outdated))\\.ts$', reachable: true },
  },
  {
    name: 'resolvable',
    comment: 'The other rules cannot check an import that does not resolve.',
    from: {},
    to: { couldNotResolve: true, pathNot: '^(program|charts|docstrings|package):' },
  },
];

module.exports = {
  forbidden: rules.map((rule) => ({ severity: 'error', ...rule })),
  options: {
    // Type imports count too.
    tsPreCompilationDeps: true,
    doNotFollow: { path: 'node_modules' },
    enhancedResolveOptions: { exportsFields: ['exports'], conditionNames: ['import', 'require', 'node', 'default'] },
  },
};
