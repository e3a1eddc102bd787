import { randomInt } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type Server } from 'node:net';

/**
 * Returns a host name for a loopback address, such as `0x7f.64.0.1` for `127.64.0.1`. Programs do not recognize this
 * hexadecimal form as an IP address, but the system resolver resolves it without DNS or /etc/hosts.
 */
export function nameOf(address: string): string {
  return address.replace(/^127/, '0x7f');
}

/**
 * A /24 block of loopback addresses that is reserved for one local run of a topology. Each pod gets its own address, so
 * that all pods can use the standard ports.
 */
export interface AddressBlock {
  /** The address in the block whose last octet is `host`, from 1 to 253. */
  address(host: number): string;
  release(): void;
}

/** The port that serves as a lock. To reserve the block 127.x.y.0/24, a process listens on this port at 127.x.y.254. */
const CLAIM_PORT = 26378;
const MAX_ATTEMPTS = 30;

/**
 * Reserves a random /24 block of loopback addresses. Blocks are taken from 127.64.0.0/10, which avoids 127.0.0.1 and
 * Debian's 127.0.1.1.
 * @param hosts the last octets of the addresses that will be used
 * @param ports the ports that must be free on each of those addresses
 */
export async function claimAddresses(hosts: readonly number[], ports: readonly number[]): Promise<AddressBlock> {
  let lastError = '';
  for (let attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
    const prefix = `127.${randomInt(64, 128)}.${randomInt(256)}`;
    const claim = await listen(`${prefix}.254`, CLAIM_PORT).catch((error: Error) => {
      lastError = error.message;
    });
    if (!claim) continue;
    try {
      for (const host of hosts) for (const port of ports) await assertFree(`${prefix}.${host}`, port);
      claim.unref();
      return { address: (host) => `${prefix}.${host}`, release: () => claim.close() };
    } catch (error) {
      lastError = (error as Error).message;
      claim.close();
    }
  }
  throw new Error(
    `No free block of loopback addresses was found in ${MAX_ATTEMPTS} tries (last error: ${lastError}). ` +
      `Stop any server that listens on 0.0.0.0 on ports ${ports.join(' and ')}, or bind it to 127.0.0.1. ` +
      'A rehearsal also needs Linux, which treats all of 127.0.0.0/8 as local.',
  );
}

async function assertFree(host: string, port: number): Promise<void> {
  const probe = await listen(host, port);
  await new Promise((resolve) => probe.close(resolve));
}

async function listen(host: string, port: number): Promise<Server> {
  const server = createServer((socket) => socket.destroy());
  await once(server.listen({ host, port, exclusive: true }), 'listening');
  return server;
}
