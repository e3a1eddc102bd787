import { type ChildProcess, execFileSync, spawn } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { nameOf } from '../../../../src/cli/rehearse/addresses.js';
import type { Rehearsal } from '../../../../src/cli/rehearse/rehearsal.js';
import type { KubeObject } from '../../../../src/cli/shared/kubernetes.js';
import { Connection } from '../../../../src/redis/connection.js';
import { own } from '../../../support/own-processes.js';
import type { PlainObject } from '../../../unit/constructs/synth.js';
import { Names } from './names.js';
import { HAPROXY_PATH } from './proxy.js';

const PORTS = { master: 6379, read: 6380 } as const;

/** What a test has otherwise than a pod would. */
export interface SidecarChanges {
  /** The last number of its address: no pod has one from 250 on. @default 251 */
  readonly host?: number;
  /** The name that the servers' certificates must hold. @default - that of each server */
  readonly verified?: string;
}

/** The proxy of an application's pod on this machine: the manifest's configuration, with a DNS that knows loopback addresses. */
export class RehearsedSidecar {
  private child?: ChildProcess;
  private readonly folder = mkdtempSync(join(tmpdir(), 'sidecar-'));
  output = '';

  private constructor(
    objects: readonly KubeObject[],
    /** Where it listens. */
    readonly address: string,
    change: (text: string) => string,
  ) {
    const { data } = (objects as PlainObject[]).find(
      ({ kind, metadata }) => kind === 'ConfigMap' && metadata.name.endsWith('-sidecar'),
    );
    mkdirSync(join(this.folder, 'proxy'));
    for (const [file, text] of Object.entries<string>(data)) {
      writeFileSync(join(this.folder, 'proxy', file), change(text));
    }
    onTestFinished(() => this.close());
  }

  /** On an address that no pod has; not started. */
  static async of(
    objects: readonly KubeObject[],
    { sites, servers }: Rehearsal,
    { host = 251, verified }: SidecarChanges = {},
  ): Promise<RehearsedSidecar> {
    const address = sites.addressOf(servers[0] ?? '').replace(/\d+$/, String(host));
    const hosts = servers.map((server) => [`${server}.caches.svc.cluster.local.`, sites.addressOf(server)]);
    const names = await Names.serve(address, Object.fromEntries(hosts));
    const sidecar = new RehearsedSidecar(objects, address, (text) => {
      // All proxies of a machine would share one loopback address, and ask its resolver for names of a cluster.
      const here = text
        .replaceAll('127.0.0.1', address)
        .replace('parse-resolv-conf', `nameserver cluster ${names.address}`)
        .replaceAll('init-addr libc,none', 'init-addr none');
      // The certificate of a rehearsal holds other names than one of a cluster.
      return here.replace(/verifyhost "([\w-]+)[^"]*" sni "[^"]*"/g, (_, server: string) => {
        const name = verified ?? (servers.includes(server) ? nameOf(sites.addressOf(server)) : server);
        return `verifyhost ${name} sni str(${name})`;
      });
    });
    if (sites.tls) {
      mkdirSync(join(sidecar.folder, 'tls'));
      writeFileSync(join(sidecar.folder, 'tls', 'ca.crt'), String(sites.tls.ca));
    }
    return sidecar;
  }

  /** Fails where HAProxy finds fault with the configuration. @returns its warnings */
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

  /** What the server that a client is led to says of itself. @returns undefined where it is led to none */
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
      CLIENTS: '100',
    };
  }

  private close(): void {
    this.child?.kill('SIGKILL');
    rmSync(this.folder, { recursive: true });
  }
}
