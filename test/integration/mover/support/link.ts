import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { onTestFinished } from 'vitest';
import type { Endpoint } from '../../../../src/redis/endpoint.js';

/** A TCP proxy to a server that can delay or cut its connections. */
export class Link {
  private readonly sockets = new Set<Socket>();
  private readonly listener = createServer({ noDelay: true }, (client) => this.accept(client));
  private trap?: { readonly command: RegExp; readonly arrives: boolean; readonly sprung: () => void };
  private hook?: { readonly command: RegExp; readonly act: () => void };
  private isCut = false;
  private isHeld = false;
  private readonly upstream = new Set<Socket>();

  static async to({ endpoint }: { readonly endpoint: Endpoint }): Promise<Link> {
    const link = new Link(endpoint);
    await new Promise<void>((resolve) => link.listener.listen(0, '127.0.0.1', resolve));
    onTestFinished(() => {
      link.cut();
      link.listener.close();
    });
    return link;
  }

  private constructor(private readonly server: Endpoint) {}

  get endpoint(): Endpoint {
    return { ...this.server, port: (this.listener.address() as AddressInfo).port };
  }

  /**
   * Cuts the link when a matching command is sent, and resolves then. If `arrives` is true, the server executes the
   * command and only the reply is lost.
   */
  cutAt(command: RegExp, arrives = true): Promise<void> {
    return new Promise((sprung) => {
      this.trap = { command, arrives, sprung };
    });
  }

  /** Calls `act` once, before the command is passed on to the server. */
  onCommand(command: RegExp, act: () => void): void {
    this.hook = { command, act };
  }

  cut(): void {
    this.isCut = true;
    for (const socket of this.sockets) socket.destroy();
  }

  heal(): void {
    this.isCut = false;
  }

  /** Delays everything that the server sends by this time. */
  async hold(ms: number): Promise<void> {
    this.isHeld = true;
    for (const socket of this.upstream) socket.pause();
    await sleep(ms);
    this.isHeld = false;
    for (const socket of this.upstream) socket.resume();
  }

  private accept(client: Socket): void {
    const server = connect({ host: this.server.host, port: this.server.port, noDelay: true });
    for (const socket of [client, server]) {
      this.sockets.add(socket);
      socket.on('error', () => {});
      socket.on('close', () => {
        this.sockets.delete(socket);
        client.destroy();
        server.destroy();
      });
    }
    if (this.isCut) client.destroy();
    let answer = (chunk: Buffer): void => void client.write(chunk);
    server.on('data', (chunk: Buffer) => answer(chunk));
    this.upstream.add(server);
    if (this.isHeld) server.pause();
    client.on('data', (chunk: Buffer) => {
      const { trap, hook } = this;
      if (hook?.command.test(chunk.toString('latin1'))) {
        this.hook = undefined;
        hook.act();
      }
      if (trap?.command.test(chunk.toString('latin1'))) {
        this.trap = undefined;
        answer = () => {
          this.cut();
          trap.sprung();
        };
        if (!trap.arrives) answer(chunk);
      }
      server.write(chunk);
    });
  }
}
