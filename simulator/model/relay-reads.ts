import type { KeyWatch, Witness } from '../../src/programs/gateway/release/host.js';
import { keyOfEntry } from './history.js';
import { COMMANDS } from './network.js';
import type { Process } from './process.js';
import type { SimulatedServer } from './server.js';

interface Gateway extends Process {
  readonly server: SimulatedServer;
  readonly term?: string;
  dial(onClosed: () => void): { toServer(run: () => void): void; toRelay(run: () => void): unknown; close(): void };
}

/** Reports arrive this much later than the replies on other connections, so that a relay which does not sync fails. */
const REPORT_DELAY_MS = 2;

export class SimulatedKeyWatch implements KeyWatch {
  private readonly connection;
  private readonly pending: ((isComplete: boolean) => void)[] = [];
  private hasSynced = false;

  constructor(
    private readonly gateway: Gateway,
    private readonly changed: (keys?: readonly string[]) => void,
  ) {
    this.connection = gateway.dial(() => {
      for (const done of this.pending.splice(0)) done(false);
    });
    this.connection.toServer(() => gateway.server.keyWatchers.add(this.report));
  }

  sync(done: (isComplete: boolean) => void): void {
    this.pending.push(done);
    this.connection.toServer(() =>
      this.send(() => {
        if (!this.hasSynced) this.changed();
        this.hasSynced = true;
        this.pending.shift()?.(true);
      }),
    );
  }

  close(): void {
    this.gateway.server.keyWatchers.delete(this.report);
    this.connection.close();
  }

  private readonly report = (entry: number): void => this.send(() => this.changed([keyOfEntry(entry)]));

  private send(run: () => void): void {
    const { gateway } = this;
    const { life } = gateway;
    this.connection.toRelay(() =>
      gateway.server.world.events.after(REPORT_DELAY_MS, () => gateway.receive(run, undefined, life)),
    );
  }
}

export class SimulatedWitness implements Witness {
  constructor(
    private readonly gateway: Gateway,
    private readonly peer: Gateway,
  ) {}

  ask(done: (term?: string) => void): void {
    const { gateway, peer } = this;
    const { life } = gateway;
    const since = gateway.server.world.events.now;
    const reply = () => {
      const { term } = peer;
      peer.send(gateway.host, () => gateway.receive(() => done(term), undefined, life), since);
    };
    gateway.network.send(gateway.host, peer.host, () => peer.receive(reply), since, COMMANDS, peer);
  }

  close(): void {}
}
