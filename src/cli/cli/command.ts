import type { Command } from '../shared/command.js';
import { IN_CLUSTER } from '../shared/in-cluster.js';
import { parseTimeout, REQUEST_TIMEOUT } from '../shared/timeout.js';

export const cli: Command = {
  name: 'cli',
  summary: 'Opens redis-cli on the master of a running topology, or runs one command',
  usage: 'FILE|NAME [--pod POD] [--sentinel] [--user USER] [-n NAMESPACE] [-- COMMAND…]',
  notes: [
    "Runs redis-cli or valkey-cli inside the pod, with the pod's TLS certificate, if any. The password stays in the pod and appears on no command line. Everything after -- is passed to redis-cli. Without COMMAND, the session is interactive or reads commands from standard input.",
    'Uses your kubectl (or KUBECTL) and needs permission to list pods and statefulsets, and to create pods/exec. The exit status is 1 if COMMAND returns an error.',
  ],
  operands: { kind: 'topology', min: 1, max: Number.POSITIVE_INFINITY },
  options: [
    { name: '--pod', value: 'POD', example: 'production-1', meaning: "a pod's name or ordinal; default: the master" },
    { name: '--sentinel', meaning: 'connect to a Sentinel instead of a server' },
    {
      name: '--user',
      value: 'USER',
      example: 'shop',
      meaning: "a user from auth.users; default: 'default', or the read-only 'diagnostics' if 'default' is disabled",
    },
    ...IN_CLUSTER,
    REQUEST_TIMEOUT,
  ],
  examples: [
    { command: 'cli production', meaning: 'an interactive session on the master' },
    { command: 'cli production --pod 1 -- INFO replication', meaning: 'one command on one server' },
    { command: 'cli production --sentinel -- SENTINEL MASTERS', meaning: "a Sentinel's view" },
  ],
  async run({ operands: [operand = '', ...args], json, value, has }) {
    const { targetOf } = await import('../shared/target.js');
    const { runCli } = await import('./run.js');
    const target = targetOf(operand, value('--namespace'), value('--context'));
    const timeout = parseTimeout(value('--timeout'));
    return runCli(target, {
      args,
      json,
      timeout,
      pod: value('--pod'),
      user: value('--user'),
      sentinel: has('--sentinel'),
    });
  },
};
