import { ClientProcess } from '../clients/client-process.js';
import type { ClientInput, Counting } from '../clients/counting.js';
import { Pending, until } from '../cluster/support/wait.js';

export interface ClientPlan {
  readonly name: string;
  readonly program: Counting;
  readonly told: ClientInput;
  /** A command that runs the program in another network. @default - the test's network */
  readonly within?: readonly string[];
  /** Whether the library sends a command again after a reconnect, so that it can take effect twice. @default false */
  readonly resendsCommands?: boolean;
}

/** A process of programs.ts. It executes one request at a time. */
export class RemoteClient {
  /** The time of each reply that was not an error, in milliseconds of `performance.now()`. */
  readonly replyTimes: number[] = [];
  readonly errors: string[] = [];
  readonly process: ClientProcess;
  private isReady = false;
  private answer?: (reply?: { readonly value: unknown }) => void;

  constructor(readonly plan: ClientPlan) {
    this.process = new ClientProcess(plan.program, plan.told, plan.within, (line) => this.receive(line));
  }

  async start(): Promise<void> {
    let hasBegun = false;
    const poll = async () => {
      if (this.process.isLoaded && !hasBegun) this.process.begin();
      hasBegun = this.process.isLoaded;
      return this.isReady || new Pending(this.lastOutput);
    };
    await until(`${this.plan.name} to start`, 90, poll, 50);
  }

  get lastOutput(): string {
    return [...this.process.failures.slice(-3).map(({ text }) => text), ...this.errors.slice(-1)].join(' | ');
  }

  /** Returns undefined after an error. The request may or may not have taken effect then. */
  send(request: readonly string[]): Promise<{ readonly value: unknown } | undefined> {
    return new Promise((resolve) => {
      this.answer = resolve;
      this.process.writeLine(JSON.stringify(request));
    });
  }

  close(): void {
    this.process.end();
  }

  private receive(line: string): void {
    if (line === 'ready') this.isReady = true;
    if (line.startsWith('= ')) {
      this.replyTimes.push(performance.now());
      this.answer?.({ value: JSON.parse(line.slice(2)) });
    } else if (line.startsWith('! ')) {
      this.errors.push(line.slice(2));
      this.answer?.();
    }
  }
}
