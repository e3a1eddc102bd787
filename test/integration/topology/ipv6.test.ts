// @module-tag long
import { execFileSync, spawnSync } from 'node:child_process';
import { randomInt } from 'node:crypto';
import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import { pipeline } from 'node:stream';
import { expect, it, onTestFinished } from 'vitest';
import { type AddressBlock, claimAddresses } from '../../../src/cli/rehearse/addresses.js';
import type { Rehearsal } from '../../../src/cli/rehearse/rehearsal.js';
import { GATEWAY_PORT } from '../../../src/contract/ports.js';
import { Drill, Profile, type RedisSentinelProps, Tls } from '../../../src/index.js';
import { hasOpenssl } from '../../support/openssl.js';
import { acknowledged } from './support/master-terms.js';
import { rehearsed } from './support/rehearsed.js';

const hasIpv6 = spawnSync('ip', ['-6', 'address', 'show', 'dev', 'lo'], { encoding: 'utf8' }).stdout?.includes('::1');
const canAddAddresses = process.getuid?.() === 0 && hasIpv6;

/** Adds unique local addresses to the loopback device, which has only one IPv6 address of its own. */
function ipv6Block(): AddressBlock {
  const prefix = `fd6d:${randomInt(0x1000, 0x10000).toString(16)}:`;
  const added = new Set<string>();
  const ip = (verb: string, address: string) => execFileSync('ip', ['address', verb, `${address}/128`, 'dev', 'lo']);
  return {
    address(host) {
      const address = `${prefix}:${host}`;
      if (!added.has(address)) ip('add', address);
      added.add(address);
      return address;
    },
    release() {
      for (const address of added) ip('delete', address);
      added.clear();
    },
  };
}

/** Moves a gateway's HTTP port to its local address. It can listen on only one, and accepts its agent only on loopback. */
const LISTEN_LOCALLY = `--import=data:text/javascript,${encodeURIComponent(`
  import { Server } from 'node:http';
  const { listen } = Server.prototype;
  Server.prototype.listen = function (options) {
    return listen.call(this, { ...options, host: process.env.LOCAL });
  };`).replaceAll("'", '%27')}`;

/** Gives each pod an IPv4 address for the connections between its containers. A pod in an IPv6 cluster has 127.0.0.1. */
async function addLocalAddresses(rehearsal: Rehearsal): Promise<void> {
  const block = await claimAddresses([], []);
  onTestFinished(() => block.release());
  for (const [ordinal, pod] of rehearsal.servers.entries()) {
    const [own, local] = [rehearsal.endpoints.addressOf(pod), block.address(ordinal + 1)];
    Object.assign(rehearsal.container(pod, 'agent').plan.env, { LOCAL: local, BIND: `${own} ${local}` });
    if (!rehearsal.hasContainer(pod, 'gateway')) continue;
    Object.assign(rehearsal.container(pod, 'gateway').plan.env, { LOCAL: local, NODE_OPTIONS: LISTEN_LOCALLY });
    const forwarder = createServer((socket) => pipeline(socket, connect(GATEWAY_PORT, local), socket, () => {}));
    await once(forwarder.listen(GATEWAY_PORT, own), 'listening');
    onTestFinished(() => void forwarder.close());
  }
}

const TOPOLOGIES: Record<string, RedisSentinelProps> = {
  async: { profile: Profile.ASYNC },
  durable: { profile: Profile.DURABLE },
  'durable with TLS': { profile: Profile.DURABLE, tls: Tls.fromSecret() },
};

it.skipIf(!canAddAddresses).for(Object.entries(TOPOLOGIES))(
  'on IPv6, %s replaces a crashed master, and passes the verification with a switchover',
  { timeout: 150_000 },
  async ([, props], { skip }) => {
    skip(props.tls !== undefined && !hasOpenssl(), 'openssl is missing');
    const verification = { drill: Drill.switchover() };
    const rehearsal = await rehearsed({ ...props, verification }, { addresses: ipv6Block() });
    await addLocalAddresses(rehearsal);
    rehearsal.start();
    const master = await rehearsal.healthy();
    const isDurable = props.profile === Profile.DURABLE;
    const writer = rehearsal.writer({ confirm: !isDurable, perSecond: 25 });
    await acknowledged(rehearsal, writer, 25);
    rehearsal.killServer(master);
    const successor = await rehearsal.masterOtherThan(master);
    await rehearsal.healthy();
    expect((await rehearsal.view.info(master, 'replication')).master_host).toMatch(/^fd6d:/);
    await acknowledged(rehearsal, writer, 25);
    const { lost, lostConfirmed } = await writer.report();
    expect(isDurable ? lost : lostConfirmed).toBe(0);
    const job = await rehearsal.verify();
    expect(job?.code, job?.output).toBe(0);
    expect(await rehearsal.healthy()).not.toBe(successor);
  },
);
