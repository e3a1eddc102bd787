import { once } from 'node:events';
import { createServer, type Server, type Socket } from 'node:net';
import { onTestFinished } from 'vitest';
import type { RoutingRole } from '../../../../src/programs/agent/clients/role-feed.js';

/** A fake server and agent whose role changes and failures the test controls. */
export class FakePod {
  static async at(address: string, role: RoutingRole): Promise<FakePod> {
    const pod = new FakePod(role);
    await Promise.all([listen(pod.agent, address, 8380), listen(pod.server, address, 6379)]);
    onTestFinished(() => {
      pod.kill();
      pod.agent.close();
      for (const listener of pod.listeners) listener.destroy();
    });
    return pod;
  }

  private readonly listeners = new Set<Socket>();
  private readonly clients = new Set<Socket>();
  private readonly agent: Server;
  private readonly server: Server;

  private constructor(private role: RoutingRole) {
    this.agent = createServer((socket) => {
      keep(socket, this.listeners);
      // Like the proxy of a service mesh, it sends nothing until the client has sent its first bytes.
      socket.once('data', () => socket.write(`${this.role}\n`));
    });
    this.server = createServer((socket) => {
      keep(socket, this.clients);
      socket.on('data', () => socket.write('+OK\r\n'));
    });
  }

  says(role: RoutingRole): void {
    this.role = role;
    for (const listener of this.listeners) listener.write(`${role}\n`);
  }

  /** Stops the server. The agent keeps running. */
  kill(): void {
    this.server.close();
    for (const client of this.clients) client.destroy();
  }
}

function keep(socket: Socket, all: Set<Socket>): void {
  all.add(socket);
  socket.on('error', () => {});
  socket.on('close', () => all.delete(socket));
  socket.resume();
}

async function listen(server: Server, host: string, port: number): Promise<void> {
  server.listen({ host, port });
  await once(server, 'listening');
}
