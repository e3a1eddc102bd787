import assert from 'node:assert';
import { type ChildProcess, execFileSync, spawn, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import type { Rehearsal } from '../../../../src/cli/rehearse/rehearsal.js';
import type { KubeObject } from '../../../../src/cli/shared/kubernetes.js';
import { Connection } from '../../../../src/redis/connection.js';
import type { Outcome } from '../../../../src/redis/outcome.js';
import { own } from '../../../support/own-processes.js';
import type { PlainObject } from '../../../unit/constructs/synth.js';
import { type Defer, DnsServer } from './dns-server.js';
import { withTargetPorts } from './service-ports.js';

const CONFIG = 'haproxy.cfg';
/** The HAProxy directive that selects the cluster's DNS server. */
const CLUSTER_DNS = 'parse-resolv-conf';

/** HAProxy is often installed in a folder that is not on a user's PATH. */
export const HAPROXY_PATH = `${process.env.PATH}:/usr/sbin:/usr/local/sbin`;

export const hasHaproxy = spawnSync('haproxy', ['-v'], { env: { PATH: HAPROXY_PATH } }).status === 0;

/** A real HAProxy in front of a rehearsal, with the manifest's configuration. */
export class RehearsedProxy {
  private child?: ChildProcess;
  private readonly folder = mkdtempSync(join(tmpdir(), 'proxy-'));
  output = '';

  /** @param hosts the servers' hostnames, as environment variables */
  private constructor(
    objects: readonly KubeObject[],
    private readonly hosts: Readonly<Record<string, string>>,
    names: DnsServer,
    readonly address: string,
  ) {
    const { data } = (objects as PlainObject[]).find(({ kind, data }) => kind === 'ConfigMap' && CONFIG in data);
    const config = withTargetPorts(data[CONFIG], objects);
    assert(config.includes(CLUSTER_DNS));
    writeFileSync(this.file, config.replace(CLUSTER_DNS, `nameserver cluster ${names.address}`));
    writeFileSync(join(this.folder, 'follow.lua'), data['follow.lua']);
  }

  /**
   * Creates a proxy with its own address and DNS server.
   * @param known whether the servers' hostnames resolve
   */
  static async of(
    objects: readonly KubeObject[],
    { endpoints, servers }: Rehearsal,
    known = true,
    defer: Defer = onTestFinished,
  ): Promise<RehearsedProxy> {
    const [first = ''] = servers;
    const address = endpoints.addressOf(first).replace(/\d+$/, '250');
    const addresses = servers.map(
      (server) => [`${server}.cache.svc.cluster.local.`, endpoints.addressOf(server)] as const,
    );
    const hosts = Object.fromEntries(addresses.map(([name], ordinal) => [`SERVER_${ordinal}`, name]));
    const names = await DnsServer.serve(address, known ? Object.fromEntries(addresses) : {}, defer);
    const proxy = new RehearsedProxy(objects, hosts, names, address);
    defer(() => proxy.close());
    return proxy;
  }

  /** Validates the configuration with `haproxy -c`, and returns the output. */
  check(): string {
    return execFileSync('haproxy', ['-c', '-f', this.file], { env: this.environment, encoding: 'utf8', stdio: 'pipe' });
  }

  start(): void {
    const child = own(spawn('haproxy', ['-db', '-f', this.file], { env: this.environment }));
    for (const stream of [child.stdout, child.stderr]) {
      stream.on('data', (data) => {
        this.output += data;
      });
    }
    this.child = child;
  }

  signal(signal: NodeJS.Signals): void {
    this.child?.kill(signal);
  }

  get running(): boolean {
    return this.child !== undefined && this.child.exitCode === null && this.child.signalCode === null;
  }

  /** Fetches a page from the status port. */
  async get(path: string): Promise<{ status: number; text: string }> {
    const response = await fetch(`http://${this.address}:8404${path}`);
    return { status: response.status, text: await response.text() };
  }

  /** Sends one command through the proxy on a new connection. */
  async ask(command: readonly string[], port: number, password?: string): Promise<Outcome> {
    const connection = Connection.open({ host: this.address, port, password });
    const outcome = await connection.send(command, 5000);
    connection.close();
    return outcome;
  }

  /** Returns the state of each server in a backend, which is `UP` if enabled and otherwise `MAINT`. */
  async states(backend: string): Promise<Record<string, string>> {
    const { text } = await this.get('/metrics?scope=server');
    const lines = text.matchAll(/^haproxy_server_status\{proxy="(\w+)",server="([\w-]+)",state="(\w+)"\} 1$/gm);
    return Object.fromEntries(
      [...lines].filter(([, proxy]) => proxy === backend).map(([, , server, state]) => [server, state]),
    );
  }

  private get file(): string {
    return join(this.folder, 'haproxy.cfg');
  }

  private get environment() {
    return { PATH: HAPROXY_PATH, POD_IP: this.address, LOCAL: this.address, ...this.hosts };
  }

  private close(): void {
    this.child?.kill('SIGKILL');
    rmSync(this.folder, { recursive: true });
  }
}
