// The syntax and help of the commands that work without a cluster.

import { Option } from '@commander-js/extra-typings';
import { EXIT } from '../shared/command.js';
import { FORMATS } from './output-formats.js';
import { SOURCE_FORMAT_IDS } from './source-formats.js';
import { clusterCommand, collect, MANIFESTS_NOTE, Subcommand } from './subcommand.js';

const DEVELOPMENT = 'charts/development.yaml';
const CLUSTER = new Option(
  '--cluster',
  'read the running topology through your kubectl (or KUBECTL); nothing is changed',
);

export const initCommand = new Subcommand('init', {
  summary: 'Creates a topology file with comments',
  usage: '[NAME|FILE] [--force]',
  notes: [
    "With NAME, writes NAME.yaml (in charts/ if that folder exists). The default NAME is 'topology'. With FILE, writes to that path. With -, writes to standard output. Optional settings are included as comments. If the folder has a base file, such as _base.yaml, the new file extends it.",
  ],
  examples: [{ command: 'init shop', meaning: "a topology called 'shop', in shop.yaml or charts/shop.yaml" }],
})
  .argument('[file]')
  .option('--force', 'overwrite the file if it exists');

export const convertCommand = new Subcommand('convert', {
  summary: "Converts Helm values or an operator's resources to a topology file",
  usage: 'FILE|- [-o FILE] [--from CHART] [--section KEY]',
  notes: [
    "Reads the values of Bitnami's Redis and Valkey charts, the official Valkey chart and redis-ha. The values may be nested under a parent chart's key, or in a HelmRelease or Application. Also reads the custom resources of the Spotahome and Opstree operators.",
    'A report on standard error lists the keys that were not converted, with the reason and what to do. It also lists the changes that applications need. Plain-text passwords are never copied.',
  ],
  examples: [
    { command: 'convert values.yaml -o charts/shop.yaml', meaning: "a topology called 'shop'" },
    { command: 'convert - < values.yaml', meaning: 'print the result without writing a file' },
  ],
})
  .argument('<file>')
  .option('-o, --output <FILE>', 'the file to write, or a topology name; default: standard output')
  .addOption(
    new Option('--from <CHART>', 'the chart or operator that the file is for, if it cannot be detected').choices(
      SOURCE_FORMAT_IDS,
    ),
  )
  .option('--section <KEY>', "the key with the chart's values, or . for the top level, if it cannot be detected")
  .option('--force', 'overwrite the file if it exists');

export const validateCommand = clusterCommand('validate', {
  summary: 'Checks topologies as synth does, and writes nothing',
  usage: '[FILE…|FOLDER|-] [--cluster]',
  notes: [
    'Reports all errors at once, each with its position, the reason and the fix. FILE may also be the name of a topology in charts/. Without FILE, all topologies in charts/ are checked.',
    'FILE and FOLDER may also contain manifests, such as the output of a cdk8s app. Manifests are checked only for missing objects, failover settings that this release rejects, and images with known vulnerabilities. Their props were already validated at synth.',
    'With --cluster, it checks the failover settings and images of the named running topologies. Use status to check their health.',
  ],
  examples: [
    { command: 'validate charts', meaning: 'before a commit' },
    { command: 'validate dist/', meaning: 'after cdk8s synth' },
    { command: 'validate --json cache.yaml', meaning: 'for scripts: { "valid": …, "problems": […] }' },
  ],
})
  .argument('[files...]')
  .addOption(CLUSTER);

export const synthCommand = new Subcommand('synth', {
  summary: 'Writes the Kubernetes manifests of topologies',
  usage: '[FILE…|-] [-o FOLDER | --stdout] [--format plain|kustomize|helm] [--split]',
  notes: [
    'Writes the folder FOLDER/NAME for each topology FILE, or nothing at all if there is an error. FILE may also be a folder, the name of a topology in charts/, or - for standard input. A topology on standard input must set name.',
    'Subfolders of charts/ are kept: charts/prod/shop.yaml is written to FOLDER/prod/shop. Files and folders that start with _ are skipped; use them for settings shared through extends.',
    'Each folder has two files. NAME.k8s.yaml is the file to review, and NAME.programs.k8s.yaml contains the programs that run in the pods. Apply both: kubectl apply -f FOLDER/NAME. Outdated files from earlier runs are removed.',
    'Without FILE, all topologies in charts/ are written, and the folders of deleted topologies are removed. The command fails if a topology with volumes disappears while a new one appears. That usually means that a file was renamed, which would replace its topology with an empty one.',
    'Warnings go to standard error. They cover images that have known vulnerabilities or are no longer maintained, and changes that are dangerous or that Kubernetes will reject.',
  ],
  examples: [
    { command: 'synth', meaning: 'all of charts/ to dist/' },
    { command: 'synth cache.yaml -o manifests', meaning: 'one topology to a folder' },
    { command: 'synth cache.yaml --format helm -o helm-charts', meaning: 'a chart in helm-charts/cache' },
    { command: 'synth - --stdout < cache.yaml | kubectl apply -f -', meaning: 'straight to the cluster' },
  ],
})
  .argument('[files...]')
  .option('-o, --output <FOLDER>', 'the folder for the manifests; default: dist')
  .addOption(
    new Option('--format <FORMAT>', 'plain, kustomize (a base) or helm (a chart); default: plain').choices(FORMATS),
  )
  .option('--split', 'write one file per object')
  .addOption(
    new Option('--stdout', 'print a YAML stream instead of writing files; with --json, a Kubernetes List').conflicts(
      'output',
    ),
  );

export const diffCommand = clusterCommand('diff', {
  summary: 'Shows what a change will do, before it is applied',
  usage: '[[OLD] NEW] [--cluster] [-n NAMESPACE] [--context CONTEXT] [--format text|markdown]',
  notes: [
    'Gives one forecast for the whole change: which pods are replaced, in which order, and whether writes are safe. It then lists the effects on clients, volumes, guarantees and cost, and the objects that are removed. A change that weakens backups, TLS, authentication, persistence or a NetworkPolicy is dangerous. If Kubernetes would reject a change, it shows what to do instead. With --cluster, it compares every object of the topology, and reports objects of other applications that an apply would overwrite.',
    'With --cluster, the command needs permission to list CronJobs, and to get each kind in the manifests and the Secrets that the topology generates. It exits with 2 if it cannot read one. If you may create pods, it also tries them in a server-side dry run.',
    'OLD and NEW are topology files, names of topologies in charts/, or manifests. Pass manifests as a file, a folder, or - for standard input. Without OLD, NEW is compared with the last output of synth in dist/, or with the running topology (--cluster, -n or --context). Without arguments, all topologies in charts/ are compared.',
    'NEW may be a subfolder of charts/, such as charts/staging. A change that four or more topologies share is shown once; --json lists every topology.',
  ],
  examples: [
    { command: 'diff charts/production.yaml', meaning: 'review an edit before you run synth' },
    { command: 'diff dist/ --cluster', meaning: 'compare the output of a cdk8s app with the cluster' },
    { command: 'diff production -n caches', meaning: 'compare one topology with the cluster' },
    {
      command: 'diff - charts/production.yaml --format markdown < before.yaml',
      meaning: 'compare with the version on the main branch, saved with git show',
    },
  ],
  failure: EXIT.unknown,
})
  .argument('[old]')
  .argument('[new]')
  .option('--cluster', 'compare with the running topology, using your kubectl (or KUBECTL); nothing is changed')
  .addOption(
    new Option('--format <FORMAT>', 'text, or markdown for a pull request comment; default: text').choices([
      'text',
      'markdown',
    ]),
  );

export const explainCommand = new Subcommand('explain', {
  summary: 'Explains a key of a topology file: type, default, meaning, example',
  usage: '[KEY]',
  notes: [
    'KEY is a top-level key, or a dotted path to a nested key. Without KEY, the command lists the top-level keys.',
  ],
  examples: [
    { command: 'explain', meaning: 'list the top-level keys' },
    { command: 'explain persistence.appendOnly', meaning: 'explain one key and list its nested keys' },
  ],
}).argument('[key]');

export const rehearseCommand = new Subcommand('rehearse', {
  summary: 'Runs a topology on this machine, without Kubernetes, and verifies it',
  usage: '[FILE] [--keep]',
  notes: [
    `FILE is ${DEVELOPMENT} by default. You can also pass the name of a topology in charts/. The command runs the containers as local processes, runs the verification Job if there is one, kills the master, deletes its pod, and counts lost writes. Needs Linux and redis-server or valkey-server.`,
  ],
  examples: [{ command: 'rehearse charts/production.yaml', meaning: 'measure the failover time and the lost writes' }],
})
  .argument('[file]', '', DEVELOPMENT)
  .addOption(new Option('--keep', 'inject no faults; print the addresses, and run until Ctrl-C').conflicts('json'));

export const clientCommand = clusterCommand('client', {
  summary: 'Prints the connection settings for applications',
  usage: 'FILE|NAME|MANIFESTS|- [--cluster] [-n NAMESPACE] [--format FORMAT] [--user NAME]',
  notes: [
    'NAME is a topology in charts/. With --cluster, -n or --context, the settings come from the running topology. The output never contains a password, only the name of its Secret.',
    '--format env prints environment variables. --format values prints Helm values for the application: podLabels, env, volumeMounts and volumes. --format sidecar prints Helm values that add a proxy from 127.0.0.1:6379 to the master, for applications without Sentinel support.',
    MANIFESTS_NOTE,
  ],
  examples: [
    { command: 'client production', meaning: 'environment variables' },
    { command: 'client shop -n caches', meaning: 'the settings of a running topology' },
    { command: 'client charts/production.yaml --format values', meaning: 'Helm values for an application' },
    { command: 'client charts/production.yaml --format sidecar', meaning: 'Helm values that add a sidecar proxy' },
  ],
})
  .argument('<topology>')
  .addOption(
    new Option('--format <FORMAT>', 'env, json, values or sidecar; default: env').choices([
      'env',
      'json',
      'values',
      'sidecar',
    ]),
  )
  .option('--user <NAME>', 'the ACL user for the application, if the topology has several')
  .option('--prefix <PREFIX>', 'the prefix of the variable names; default: REDIS')
  .addOption(CLUSTER);

export const monitoringCommand = new Subcommand('monitoring', {
  summary: 'Prints one set of alert rules and one dashboard for all topologies',
  usage: '[-n NAMESPACE] [--label KEY=VALUE]… [--runbooks URL]',
  notes: [
    "Prints a PrometheusRule and a ConfigMap with a Grafana dashboard. Apply them once per cluster. The alerts cover each topology that sets 'metrics: { rules: { shared: true } }'.",
  ],
  examples: [{ command: 'monitoring -n monitoring --label release=prometheus', meaning: 'for kube-prometheus-stack' }],
})
  .option('-n, --namespace <NAMESPACE>', 'the namespace of both objects')
  .option('--label <KEY=VALUE>', 'a label for both objects, to match the selector of your Prometheus', collect)
  .option('--runbooks <URL>', 'your copy of docs/runbooks.md');

export const exportProgramsCommand = new Subcommand('export-programs', {
  summary: 'Writes the in-pod programs and a Dockerfile, for a custom image',
  usage: '[-o FOLDER]',
  notes: [
    'Build an image from FOLDER, push it, and set images.programs to it. The pods then run no code from ConfigMaps. Build a new image for each version of this project.',
  ],
  examples: [{ command: 'export-programs -o programs-image', meaning: 'the build context for docker build' }],
}).option(
  '-o, --output <FOLDER>',
  'the build context, which must be new or empty; default: programs-image',
  'programs-image',
);
