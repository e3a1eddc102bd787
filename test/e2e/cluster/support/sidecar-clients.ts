import { expect } from 'vitest';
import { type MasterFault, nodeOf } from './faults.js';
import { record } from './figures.js';
import { type Patient, SidecarJob } from './sidecar-job.js';

/** A fault that is met, besides the load, by clients without any time limit that have a proxy in their Job's pod. */
export class MetBySidecar implements MasterFault {
  /** The longest time that one of them was without an answer, for each injection; ms. */
  readonly longest: number[] = [];
  private job?: SidecarJob;

  /** @param seconds for which they write @param elsewhere on another node than the master */
  constructor(
    private readonly fault: MasterFault,
    private readonly seconds: number,
    private readonly elsewhere = false,
  ) {}

  get name(): string {
    return this.fault.name;
  }

  inject: MasterFault['inject'] = async (master, deployment) => {
    const name = `${this.name.toLowerCase().replaceAll(' ', '-')}-${this.longest.length}`;
    this.job = await SidecarJob.start(deployment, name, this.seconds, this.elsewhere ? nodeOf(master) : undefined);
    await this.fault.inject(master, deployment);
  };

  repair: MasterFault['repair'] = async (master, deployment) => {
    let clients: Patient[] = [];
    try {
      clients = (await this.job?.end()) ?? [];
    } finally {
      await this.fault.repair?.(master, deployment);
    }
    const outages = clients.map(({ longest }) => Math.round(longest));
    record({ kind: 'sidecar', fault: this.name, outages, connections: clients.map(({ connections }) => connections) });
    const errors = clients.flatMap((client) => client.errors);
    expect(errors.filter((error) => !/^-(READONLY|NOREPLICAS)/.test(error))).toEqual([]);
    this.longest.push(Math.max(...outages));
  };
}
