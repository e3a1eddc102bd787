import { type ChildProcess, execFileSync, spawn } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { nameOf } from '../../../../src/cli/rehearse/addresses.js';
import type { Rehearsal } from '../../../../src/cli/rehearse/rehearsal.js';
import type { KubeObject } from '../../../../src/cli/shared/kubernetes.js';
import type { RedisSentinelProps } from '../../../../src/index.js';
import { Connection } from '../../../../src/redis/connection.js';
import { own } from '../../../support/own-processes.js';
import type { PlainObject } from '../../../unit/constructs/synth.js';
import { type Defer, DnsServer } from './dns-server.js';
import { HAPROXY_PATH } from './proxy.js';
import { objectsOf } from './rehearsed.js';
import { withTargetPorts } from './service-ports.js';

const PORTS = { master: 6379, read: 6380 } as const;

/** Overrides for a rehearsed sidecar proxy. */
export interface SidecarChanges {
  /**
   * The last byte of the proxy's address. No pod uses 250 or above.
   * @default 251
   */
  readonly host?: number;
  /**
   * The hostname that the servers' certificates must match.
   * @default - each server's own hostname
   */
  readonly verified?: string;
}

/** A real HAProxy with the manifest's sidecar configuration, connected to a rehearsal. */
export class RehearsedSidecar {
  private child?: ChildProcess;
  private readonly folder = mkdtempSync(join(tmpdir(), 'sidecar-'));
  output = '';

  private constructor(
    objects: readonly KubeObject[],
    /** The address that replaces 127.0.0.1. */
    readonly address: string,
    change: (text: string) => string,
  ) {
    const { data } = (objects as PlainObject[]).find(
      ({ kind, metadata }) => kind === 'ConfigMap' && metadata.name.endsWith('-sidecar'),
    );
    mkdirSync(join(this.folder, 'proxy'));
    for (const [file, text] of Object.entries<string>(data)) {
      writeFileSync(join(this.folder, 'proxy', file), change(withTargetPorts(text, objects)));
    }
  }

  /** Creates the proxy without starting it. */
  static async of(
    props: RedisSentinelProps,
    { endpoints, servers }: Rehearsal,
    { host = 251, verified }: SidecarChanges = {},
    defer: Defer = onTestFinished,
  ): Promise<RehearsedSidecar> {
    const address = endpoints.addressOf(servers[0] ?? '').replace(/\d+$/, String(host));
    const hosts = servers.map((server) => [`${server}.caches.svc.cluster.local.`, endpoints.addressOf(server)]);
    const names = await DnsServer.serve(address, Object.fromEntries(hosts), defer);
    const objects = objectsOf({ ...props, access: { ...props.access, sidecar: true } });
    const sidecar = new RehearsedSidecar(objects, address, (text) => {
      // Give each proxy its own address and DNS server. Otherwise they would share 127.0.0.1 and query the machine's
      // resolver.
      const here = text
        .replaceAll('127.0.0.1', address)
        .replace('parse-resolv-conf', `nameserver cluster ${names.address}`)
        .replaceAll('init-addr libc,none', 'init-addr none');
      // A rehearsal's certificate has different hostnames than a cluster's.
      return here.replace(/verifyhost "([\w-]+)[^"]*" sni "[^"]*"/g, (_, server: string) => {
        const name = verified ?? (servers.includes(server) ? nameOf(endpoints.addressOf(server)) : server);
        return `verifyhost ${name} sni str(${name})`;
      });
    });
    defer(() => sidecar.close());
    if (endpoints.tls) {
      mkdirSync(join(sidecar.folder, 'tls'));
      writeFileSync(join(sidecar.folder, 'tls', 'ca.crt'), String(endpoints.tls.ca));
    }
    return sidecar;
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

  /** Returns the role of the server behind one of the proxy's ports, or undefined if the request fails. */
  async role(port: 'master' | 'read', password?: string): Promise<string | undefined> {
    const connection = Connection.open({ host: this.address, port: PORTS[port], password });
    const outcome = await connection.send(['ROLE'], 5000);
    connection.close();
    return outcome.kind === 'reply' && Array.isArray(outcome.reply) ? String(outcome.reply[0]) : undefined;
  }

  private get file(): string {
    return join(this.folder, 'proxy', 'sidecar.cfg');
  }

  private get environment() {
    return {
      PATH: HAPROXY_PATH,
      NAMESPACE: 'caches',
      MASTER_PORT: String(PORTS.master),
      READ_PORT: String(PORTS.read),
      CLIENTS: '1000',
    };
  }

  private close(): void {
    this.child?.kill('SIGKILL');
    rmSync(this.folder, { recursive: true });
  }
}
