import { spawn } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { expect, onTestFinished } from 'vitest';
import type { Rehearsal } from '../../../../src/cli/rehearse/rehearsal.js';
import { ask } from '../../../../src/redis/connection.js';
import { type Counting, environmentOf, type Told } from '../../../e2e/clients/counting.js';
import { root } from '../../../repository/docs/support/pages.js';
import { own } from '../../../support/own-processes.js';

/** The content of each Secret key, where the topology has users. */
export const SECRET: Readonly<Record<string, string>> = { password: 'a', counter: 'b', verification: 'c' };

/** A program that runs with the environment that `bind()` gives. */
export class Application {
  /** The numbers that were written. */
  readonly written: number[] = [];
  /** All else that it said. */
  readonly failed: string[] = [];

  /** A client of a rehearsal. @param user its name, where the topology has users */
  static of({ sites }: Rehearsal, counting: Counting, user?: string): Application {
    const password = (user === undefined ? sites.password : SECRET[user]) ?? '';
    const sentinels = sites.sentinels.map((pod) => `${sites.addressOf(pod)}:${sites.sentinelPort}`);
    const authorities = sites.tls && String(sites.tls.ca);
    return Application.start({ sentinels, masterName: sites.masterName, password, user, authorities }, counting);
  }

  /** It ends with the test. */
  static start(told: Told, counting: Counting): Application {
    const application = new Application();
    mkdirSync(join(root, 'build'), { recursive: true });
    // Inside the repository, where the packages for Node are found.
    const folder = mkdtempSync(join(root, 'build', 'client-'));
    const write = (name: string, text: string) => {
      writeFileSync(join(folder, name), text);
      return join(folder, name);
    };
    const environment = environmentOf(told, write);
    for (const [name, text] of Object.entries(counting.files)) write(name, text);
    const [program, ...words] = counting.command;
    const child = own(
      spawn(program, words, { cwd: folder, env: { ...process.env, ...environment, ...counting.environment } }),
    );
    child.stdin.write('\n');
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

  /** It writes now, and goes on with the next master once the first one has gone: those writes are there. */
  async survives(rehearsal: Rehearsal, master: string, signal: NodeJS.Signals): Promise<void> {
    const { next, before } = await this.goesOn(rehearsal, master, signal);
    const { sites } = rehearsal;
    const { user, password, tls, redisPort: port } = sites;
    const kept = await ask({ host: sites.addressOf(next), port, user, password, tls }, ['GET', 'count']);
    expect(kept.kind === 'reply' ? Number(kept.reply) : this.failed.slice(-5).join('\n')).toBeGreaterThan(before);
  }

  /** The same, whatever it is that it counts. @returns the next master's pod, and the last number before it */
  async goesOn(rehearsal: Rehearsal, master: string, signal: NodeJS.Signals) {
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

/** The server that is master once the others have a new one. */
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
