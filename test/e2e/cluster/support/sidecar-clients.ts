import { expect } from 'vitest';
import { type MasterFault, nodeOf } from './faults.js';
import { record } from './figures.js';
import { type ClientExperience, SidecarJob } from './sidecar-job.js';

/** Wraps a fault, and also measures its effect on clients behind a sidecar proxy. */
export class SidecarFault implements MasterFault {
  /** The longest client outage of each repetition, in milliseconds. */
  readonly longest: number[] = [];
  private job?: SidecarJob;

  /**
   * @param seconds how long the clients write
   * @param elsewhere whether they must avoid the master's node
   */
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
    let clients: ClientExperience[] = [];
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
