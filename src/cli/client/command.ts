import type { Command } from '../shared/command.js';
import { EXIT } from '../shared/exit-codes.js';
import { clusterOf, FROM_CLUSTER, MANIFESTS_NOTE } from '../shared/in-cluster.js';
import { print, printJson } from '../shared/print.js';

const FORMATS = ['env', 'json', 'values', 'sidecar'] as const;

export const client: Command = {
  name: 'client',
  summary: 'Prints the connection settings for applications',
  usage: 'FILE|NAME|MANIFESTS|- [--cluster] [--format FORMAT] [--prefix PREFIX] [--user NAME]',
  notes: [
    'NAME is a topology in charts/. The output never contains a password, only the name of its Secret.',
    '--format env prints environment variables. --format values prints Helm values for the application: podLabels, env, volumeMounts and volumes. --format sidecar prints Helm values that add a proxy from 127.0.0.1:6379 to the master, for applications without Sentinel support.',
    MANIFESTS_NOTE,
  ],
  operands: { kind: 'topology', min: 1, max: 1 },
  options: [
    { name: '--format', value: 'FORMAT', choices: FORMATS, meaning: 'env, json, values or sidecar; default: env' },
    {
      name: '--user',
      value: 'NAME',
      example: 'shop',
      meaning: 'the ACL user for the application, if the topology has several',
    },
    {
      name: '--prefix',
      value: 'PREFIX',
      example: 'CACHE',
      meaning: 'the prefix of the variable names; default: REDIS',
    },
    ...FROM_CLUSTER,
  ],
  examples: [
    { command: 'client production', meaning: 'environment variables' },
    { command: 'client shop --cluster -n caches', meaning: 'the settings of a running topology' },
    { command: 'client charts/production.yaml --format values', meaning: 'Helm values for an application' },
    { command: 'client charts/production.yaml --format sidecar', meaning: 'Helm values that add a sidecar proxy' },
  ],
  async run(call) {
    const {
      operands: [operand = ''],
      json,
      value,
    } = call;
    const { resolveTopology } = await import('../shared/topology-input.js');
    const { clientText } = await import('./run.js');
    const { settings, client: facts } = await resolveTopology(operand, clusterOf(call));
    const format = json ? 'json' : (value('--format') ?? 'env');
    if (format === 'json') printJson(facts);
    else if (format === 'sidecar') print((await import('./sidecar.js')).sidecarText(settings, facts));
    else print(clientText(facts, format === 'values' ? 'values' : 'env', value('--prefix'), value('--user')));
    return EXIT.ok;
  },
};
