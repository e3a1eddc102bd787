import type { Command } from '../shared/command.js';
import { EXIT } from '../shared/exit-codes.js';
import { FROM_CLUSTER, MANIFESTS_NOTE } from '../shared/in-cluster.js';

export const simulate: Command = {
  name: 'simulate',
  summary: 'Shows what a topology does when something breaks, in virtual time',
  usage: 'FILE|MANIFESTS|PROFILE [--cluster] [--fault NAME]… [--compare FILE|PROFILE,…]',
  notes: [
    'Runs the real agent logic against models of the servers, Sentinels, network and disks (docs/simulation.md). A PROFILE (strict, durable, default or cache) simulates three servers with that profile. FILE may also be the name of a topology in charts/.',
    'Each fault is injected once per seed while clients write. The table shows the longest write outage, the numbers of lost and refused writes, and the recovery time, next to measurements from a real cluster. Without --fault, the most common faults are run.',
    'The same seed always gives the same run, and --explain prints its events.',
    MANIFESTS_NOTE,
    "With --cluster, the topology's settings are read from the cluster, except for topologies in --compare. The faults are still only simulated.",
  ],
  operands: { kind: 'topology', min: 0, max: 1 },
  options: [
    {
      name: '--fault',
      value: 'NAME',
      example: 'master-killed',
      repeatable: true,
      meaning: "a fault from --list (with hyphens for spaces), a comma-separated list, or 'all'; can be repeated",
    },
    { name: '--list', meaning: 'list and describe all faults' },
    {
      name: '--compare',
      value: 'TOPOLOGIES',
      example: 'strict,default',
      meaning: 'other files or profiles to simulate for comparison, separated by commas',
    },
    {
      name: '--seeds',
      value: 'N|A..B',
      example: '1000',
      meaning: 'the random seeds to run: 1 to N, or A to B; default: 100',
    },
    { name: '--load', value: 'N/s', example: '200/s', meaning: 'the total write rate of all clients; default: 200/s' },
    { name: '--write-confirmed', meaning: 'confirm every write with WAIT; default: half of the writes' },
    {
      name: '--nodes',
      value: 'N',
      example: '3',
      meaning: 'the number of nodes; default: as many as there are servers or Sentinels, whichever is more',
    },
    { name: '--zones', value: 'N', example: '3', meaning: 'the number of zones; default: 3' },
    {
      name: '--open',
      meaning: 'print the URL of the interactive simulator, and open it if run on a terminal',
    },
    { name: '--explain', value: 'SEED', example: '17', meaning: 'print the events of one run of one fault' },
    ...FROM_CLUSTER,
  ],
  examples: [
    { command: 'simulate charts/production.yaml', meaning: 'run the most common faults' },
    {
      command: 'simulate strict --compare default,cache --fault partition',
      meaning: 'compare the writes lost in a network partition',
    },
    { command: 'simulate cache.yaml --fault zone-lost --zones 2', meaning: 'lose one of only two zones' },
    { command: 'simulate strict --fault master-killed --explain 17', meaning: 'print the events of one run' },
    { command: 'simulate charts/production.yaml --open', meaning: 'inject faults interactively in a browser' },
  ],
  async run(call) {
    const { runSimulation } = await import('./run.js');
    await runSimulation(call);
    return EXIT.ok;
  },
};
