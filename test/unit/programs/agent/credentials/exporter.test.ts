import { mkdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { createServer, type Server } from 'node:http';
import { dirname, join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { readSettings } from '../../../../../src/programs/agent/config/agent-settings.js';
import {
  ExporterPasswords,
  prepareExporter,
} from '../../../../../src/programs/agent/credentials/exporter-passwords.js';
import { Passwords } from '../../../../../src/programs/agent/secrets/passwords.js';
import { type AgentEvent, formatEvent } from '../../../../../src/programs/agent/state/events.js';
import { derivedPassword } from '../../../../../src/redis/internal-users.js';
import { freshAddress } from '../../../../support/agent/addresses.js';
import { temporary } from '../../../../support/agent/engine.js';
import { environment } from '../../../../support/agent/environment.js';
import { until } from '../../../../support/agent/wait.js';

const PORT = 9121;

function stage() {
  const local = freshAddress();
  const file = join(temporary(), 'passwords.json');
  const settings = readSettings(
    environment({ LOCAL: local, EXPORTER_PASSWORDS: file, EXPORTER_PORT: String(PORT), RUN_DIR: temporary() }),
  );
  const passwords = Passwords.load(settings.runDir, { value: 'old "quoted"' }) as Passwords;
  const said: string[] = [];
  const log = (event: AgentEvent) => said.push(formatEvent(event));
  return { local, file, settings, passwords, said, log, read: () => JSON.parse(readFileSync(file, 'utf8')) };
}

/** Starts a fake exporter, and returns the list in which it records its requests. */
async function exporter(host: string, status = () => 200): Promise<string[]> {
  const asked: string[] = [];
  const server: Server = createServer((request, response) => {
    asked.push(`${request.method} ${request.url}`);
    response.writeHead(status()).end();
  });
  await new Promise<void>((resolve) => server.listen(PORT, host, resolve));
  onTestFinished(() => {
    server.close();
  });
  return asked;
}

describe('the password file of the exporter', () => {
  it('is an empty map at first, because the exporter exits if the file is missing', () => {
    const { settings, read, log, file } = stage();
    prepareExporter(settings, log);
    expect(read()).toEqual({});
    expect(statSync(file).mode & 0o077).toBe(0);
  });

  it('is kept across an agent restart', () => {
    const { settings, passwords, read, log } = stage();
    new ExporterPasswords(settings, passwords, log).tick(0);
    prepareExporter(settings, log);
    expect(Object.values(read())).toEqual(Array(2).fill(derivedPassword('old "quoted"', 'exporter')));
  });

  it('is keyed by the user and the target addresses', () => {
    const { settings, passwords, read, log, local } = stage();
    new ExporterPasswords(settings, passwords, log).tick(0);
    expect(Object.keys(read())).toEqual([`redis://exporter@${local}:6379`, `redis://exporter@${local}:26379`]);
  });

  it('is reloaded only after a change', async () => {
    const { settings, passwords, read, log, local } = stage();
    const asked = await exporter(local);
    const told = new ExporterPasswords(settings, passwords, log);
    told.tick(0);
    await until(() => told.tick(0) === Infinity, 'the exporter is told');
    expect(asked).toEqual(['GET /-/reload']);
    expect(told.tick(60_000)).toBe(Infinity);
    passwords.activate('new', 'old "quoted"');
    told.tick(120_000);
    expect(Object.values(read())).toEqual(Array(2).fill(derivedPassword('new', 'exporter')));
    await until(() => told.tick(120_000) === Infinity, 'the exporter is told of the change');
    expect(asked).toHaveLength(2);
  });

  it('has its reload retried once a second while the exporter is down or fails', async () => {
    const { settings, passwords, log, local } = stage();
    let now = 0;
    const told = new ExporterPasswords(settings, passwords, log);
    expect(told.tick(now)).toBe(1000);
    expect(told.tick(500)).toBe(1000);
    let status = 500;
    const asked = await exporter(local, () => status);
    const again = () => {
      now += 1000;
      return told.tick(now);
    };
    await until(() => again() !== Infinity && asked.length > 0, 'it is asked again');
    status = 200;
    await until(() => again() === Infinity, 'it is told');
  });

  it('is written again after a write error', () => {
    const { settings, passwords, read, said, log, file } = stage();
    const told = new ExporterPasswords(settings, passwords, log);
    rmSync(dirname(file), { recursive: true });
    expect(told.tick(0)).toBe(1000);
    expect(said).toEqual([expect.stringContaining('error volume: ')]);
    mkdirSync(dirname(file));
    told.tick(1000);
    expect(Object.values(read())).toHaveLength(2);
  });

  it('is not written if there is no exporter', () => {
    const { passwords, log } = stage();
    const settings = readSettings(environment());
    prepareExporter(settings, log);
    expect(new ExporterPasswords(settings, passwords, log).tick(0)).toBe(Infinity);
  });
});
