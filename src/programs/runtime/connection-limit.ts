import type { Server, Socket } from 'node:net';

/**
 * Limits the number of open connections to `server`. Above the limit, the client IP address with the most connections
 * loses its oldest one. If new connections were refused instead, one client could lock out all others by keeping idle
 * connections open.
 * @param isProtected returns true for a TCP connection that must stay open
 */
export function limitConnections(server: Server, limit: number, isProtected: (socket: Socket) => boolean): void {
  const addresses = new Map<Socket, string | undefined>();
  server.on('connection', (socket: Socket) => {
    addresses.set(socket, socket.remoteAddress);
    socket.once('close', () => addresses.delete(socket));
    if (addresses.size <= limit) return;
    const byClient = new Map<string | undefined, Socket[]>();
    for (const [open, address] of addresses) {
      if (!isProtected(open)) byClient.set(address, [...(byClient.get(address) ?? []), open]);
    }
    const [oldest = socket] = [...byClient.values()].sort((a, b) => b.length - a.length)[0] ?? [];
    addresses.delete(oldest);
    oldest.destroy();
  });
}
