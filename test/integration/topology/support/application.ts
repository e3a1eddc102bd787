import { spawn } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { Writable } from 'node:stream';
import { expect, onTestFinished } from 'vitest';
import type { Rehearsal } from '../../../../src/cli/rehearse/rehearsal.js';
import { ask } from '../../../../src/redis/connection.js';
import { type ClientInput, type Counting, environmentOf } from '../../../e2e/clients/counting.js';
import { root } from '../../../repository/docs/support/pages.js';
import { own } from '../../../support/own-processes.js';

/** The Secret of a topology with the ACL user `counter`. */
export const SECRET: Readonly<Record<string, string>> = { password: 'a', counter: 'b', verification: 'c' };

/** The time that a JVM may need to start on a busy machine. */
export const SLOW_START_MS = 120_000;

/** A client process that keeps incrementing a counter with a documented snippet. */
export class Application {
  /** The acknowledged counter values. */
  readonly written: number[] = [];
  /** The process's error output. */
  readonly failed: string[] = [];

  private constructor(private readonly input: Writable) {}

  /** Starts the client against a rehearsal, optionally as an ACL user. */
  static of({ endpoints }: Rehearsal, counting: Counting, user?: string): Application {
    const password = (user === undefined ? endpoints.password : SECRET[user]) ?? '';
    const port = endpoints.frontPort ?? endpoints.sentinelPort;
    const sentinels = endpoints.sentinels.map((pod) => `${endpoints.addressOf(pod)}:${port}`);
    const authorities = endpoints.tls && String(endpoints.tls.ca);
    return Application.start({ sentinels, masterName: endpoints.masterName, password, user, authorities }, counting);
  }

  /** Starts the client, and kills it when the test finishes. */
  static start(told: ClientInput, counting: Counting): Application {
    // The folder is inside the repository so that Node.js finds the client libraries.
    const parent = counting.parent ?? join(root, 'build');
    mkdirSync(parent, { recursive: true });
    const folder = mkdtempSync(join(parent, 'client-'));
    const environment = environmentOf(told, folder);
    for (const [name, text] of Object.entries(counting.files)) writeFileSync(join(folder, name), text);
    const [program, ...words] = counting.command;
    const child = own(
      spawn(program, words, { cwd: folder, env: { ...process.env, ...environment, ...counting.environment } }),
    );
    const application = new Application(child.stdin);
    application.sendLine();
    child.stderr.on('data', (chunk) => application.failed.push(String(chunk)));
    createInterface(child.stdout).on('line', (line) => {
      if (line === 'loaded') return;
      const [, ok] = /^ok (\d+)$/.exec(line) ?? [];
      if (ok === undefined) application.failed.push(line);
      else application.written.push(Number(ok));
    });
    onTestFinished(() => {
      child.kill('SIGKILL');
      rmSync(folder, { recursive: true, force: true });
    });
    return application;
  }

  sendLine(): void {
    this.input.write('\n');
  }

  /** Waits until the program has printed a match, and returns the pattern's groups. */
  async printed(pattern: RegExp): Promise<string[]> {
    await expect.poll(() => this.failed.join('\n'), { timeout: SLOW_START_MS }).toMatch(pattern);
    return pattern.exec(this.failed.join('\n'))?.slice(1) ?? [];
  }

  /** Sends a signal to the master, and expects the client's later writes to be on the new master. */
  async survives(rehearsal: Rehearsal, master: string, signal: NodeJS.Signals): Promise<void> {
    const { next, before } = await this.resumes(rehearsal, master, signal);
    const { endpoints } = rehearsal;
    const { user, password, tls, redisPort: port } = endpoints;
    const kept = await ask({ host: endpoints.addressOf(next), port, user, password, tls }, ['GET', 'count']);
    expect(kept.kind === 'reply' ? Number(kept.reply) : this.failed.slice(-5).join('\n')).toBeGreaterThan(before);
  }

  /**
   * Sends a signal to the master, and waits until the client writes again. Returns the new master and the last value
   * before that.
   */
  async resumes(rehearsal: Rehearsal, master: string, signal: NodeJS.Signals) {
    const { written, failed } = this;
    const hint = () => failed.slice(-5).join('\n');
    await rehearsal.until(
      () => written.length > 10,
      () => `nothing is written: ${hint()}`,
    );
    rehearsal.killServer(master, signal);
    const next = await nextMaster(rehearsal, master);
    const before = written.at(-1) ?? 0;
    await rehearsal.until(
      () => (written.at(-1) ?? 0) > before + 10,
      () => `nothing is written any more: ${hint()}`,
    );
    return { next, before };
  }
}

/** Waits until another server is master, and returns it. */
async function nextMaster(rehearsal: Rehearsal, old: string): Promise<string> {
  const others = rehearsal.servers.filter((pod) => pod !== old);
  let next: string | undefined;
  const isThere = async () => {
    const roles = await Promise.all(others.map((pod) => rehearsal.view.role(pod)));
    next = others[roles.indexOf('master')];
    return next !== undefined;
  };
  await rehearsal.until(isThere, `none of ${others.join(', ')} becomes master`);
  return next as string;
}
