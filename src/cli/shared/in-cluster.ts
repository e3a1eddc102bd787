import type { Option } from './command.js';

/** Of the commands that ask a cluster. */
export const IN_CLUSTER: readonly Option[] = [
  {
    name: '--namespace',
    short: '-n',
    value: 'NAMESPACE',
    example: 'caches',
    meaning: "default: the namespace in the topology's file, else that of the current context",
  },
  { name: '--context', value: 'CONTEXT', example: 'kind-kind', meaning: "kubectl's; the current one unless given" },
];

export const YES: Option = {
  name: '--yes',
  short: '-y',
  meaning: 'do not ask for confirmation; required if standard input is not a terminal',
};
