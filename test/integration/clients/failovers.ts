import type { Rehearsal } from '../../../src/cli/rehearse/rehearsal.js';
import { Auth, type RedisSentinelProps } from '../../../src/index.js';
import type { Counting } from '../../e2e/clients/counting.js';
import { Application, SECRET, SLOW_START_MS } from '../topology/support/application.js';
import { rehearsed } from '../topology/support/rehearsed.js';
import { RehearsedSidecar } from '../topology/support/sidecar.js';

/** The timeout of a test that may first have to download and compile its clients. */
export const WITH_DOWNLOAD = { timeout: 900_000 };

const USER = 'counter';

/** An ACL user for the application, with the default permissions. */
export const WITH_USER = { auth: Auth.fromSecret(undefined, { users: [{ name: USER }] }) };

/** An ACL user with only the key of a counting program, and the keys that docs/clients.md lists for Redisson. */
export const WITH_RESTRICTED_USER = {
  auth: Auth.fromSecret(undefined, { users: [{ name: USER, keys: ['count', 'test1', 'test2'], channels: ['count'] }] }),
};

/** A rehearsal with a sidecar proxy, for applications that are bound to it. */
export class BoundTopology {
  private sidecarAddress = '';

  private constructor(
    readonly rehearsal: Rehearsal,
    private readonly props: RedisSentinelProps,
  ) {}

  /** Creates the topology without starting it. Applications log in as the ACL user if `props` includes `WITH_USER`. */
  static async of(props: RedisSentinelProps): Promise<BoundTopology> {
    return new BoundTopology(await rehearsed(props, props.auth && { secret: SECRET }), props);
  }

  /** Starts the servers and the proxy, and returns the master. */
  async start(): Promise<string> {
    this.rehearsal.start();
    const sidecar = await RehearsedSidecar.of(this.props, this.rehearsal);
    sidecar.start();
    this.sidecarAddress = sidecar.address;
    const master = await this.rehearsal.healthy();
    await this.rehearsal.until(
      () => sidecar.output.includes(`master/${master}`),
      () => `the sidecar finds no master: ${sidecar.output}`,
    );
    return master;
  }

  /** Starts a program with the variables of both the sidecar and the Sentinels. */
  run(program: Counting): Application {
    const environment = { ...program.environment, REDIS_HOST: this.sidecarAddress, REDIS_PORT: '6379' };
    return Application.of(this.rehearsal, { ...program, environment }, this.props.auth && USER);
  }

  /** Replaces the master by a switchover and then by a crash. Calls `check` before, between and after them. */
  async throughFailovers(check: (stage: string) => Promise<unknown>): Promise<void> {
    const { rehearsal } = this;
    await check('at the start');
    const first = await rehearsal.healthy();
    await rehearsal.replacePod(first);
    await rehearsal.masterOtherThan(first);
    await check('after a switchover');
    const second = await rehearsal.healthy();
    rehearsal.killServer(second);
    await rehearsal.masterOtherThan(second);
    await check('after a crash');
  }

  /** Waits until each of the counting programs has made ten more writes. */
  async expectWrites(applications: Readonly<Record<string, Application>>, stage: string): Promise<void> {
    const waits = Object.entries(applications).map(([name, { written, failed }]) => {
      const before = written.length;
      return this.rehearsal.until(
        () => written.length > before + 10,
        () => `${name} does not write ${stage}: ${failed.slice(-5).join('\n')}`,
        before === 0 ? { timeoutMs: SLOW_START_MS } : {},
      );
    });
    await Promise.all(waits);
  }

  /** Returns the commands, keys and channels that any server or Sentinel has denied to the application's user. */
  async denials(): Promise<string[]> {
    const { servers, view } = this.rehearsal;
    const logs = await Promise.all(
      servers.flatMap((pod) => [view.redis(pod, 'ACL', 'LOG', '128'), view.sentinel(pod, 'ACL', 'LOG', '128')]),
    );
    const field = (entry: string[], name: string) => String(entry[entry.indexOf(name) + 1]);
    return (logs.flat() as string[][])
      .filter((entry) => field(entry, 'username') === USER)
      .map((entry) => field(entry, 'object'));
  }
}
