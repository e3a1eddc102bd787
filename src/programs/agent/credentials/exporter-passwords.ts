import { existsSync } from 'node:fs';
import { request } from 'node:http';
import { internalLogin } from '../../../redis/internal-users.js';
import { sendRequest } from '../../runtime/http.js';
import { replaceFile } from '../common/files.js';
import type { AgentSettings } from '../config/agent-settings.js';
import type { Passwords } from '../secrets/passwords.js';
import { dialsTls } from '../secrets/tls-store.js';
import { type AgentEvent, errorEvent } from '../state/events.js';

/** The interval between attempts to write the file or to reload the exporter. */
const RELOAD_RETRY_MS = 1000;
const RELOAD_TIMEOUT_MS = 1000;
/** The exporter's endpoint for reloading its password file. */
const RELOAD_PATH = '/-/reload';

/**
 * Creates an empty password file if there is none, because the exporter exits without one. With an empty file, the
 * exporter keeps running and reports the server as down.
 */
export function prepareExporter({ exporter }: AgentSettings, log: (event: AgentEvent) => void): void {
  if (exporter && !existsSync(exporter.passwordsFile)) write(exporter.passwordsFile, '{}', log);
}

/**
 * Keeps the exporter's password file up to date. The file maps the URLs of the pod's server and Sentinel to their
 * passwords. After each change, the agent asks the exporter to reload the file. It retries until that succeeds, because
 * the exporter may not be running yet.
 */
export class ExporterPasswords {
  private written?: string;
  /** Whether the exporter has yet to reload the latest file. */
  private needsReload = false;
  private triedAt = -Infinity;
  private isReloading = false;

  constructor(
    private readonly settings: AgentSettings,
    private readonly passwords: Passwords,
    private readonly log: (event: AgentEvent) => void,
  ) {}

  /** Updates the password file and reloads the exporter if needed. Returns when to call this method again. */
  tick(now: number): number {
    const { exporter } = this.settings;
    if (!exporter) return Infinity;
    const wanted = this.fileContent();
    const isNew = wanted !== this.written;
    if ((isNew || this.needsReload) && now - this.triedAt >= RELOAD_RETRY_MS) {
      this.triedAt = now;
      if (isNew && write(exporter.passwordsFile, wanted, this.log)) {
        this.written = wanted;
        this.needsReload = true;
      }
      if (this.needsReload) void this.reload(exporter.port);
    }
    return isNew || this.needsReload ? this.triedAt + RELOAD_RETRY_MS : Infinity;
  }

  private fileContent(): string {
    const { local, serverPort, sentinelPort } = this.settings;
    const scheme = dialsTls(this.settings) ? 'rediss' : 'redis';
    const { user, password } = internalLogin('exporter', this.passwords.used);
    const entries = [serverPort, sentinelPort].map((port) => [`${scheme}://${user}@${local}:${port}`, password]);
    return JSON.stringify(Object.fromEntries(entries));
  }

  private async reload(port: number): Promise<void> {
    if (this.isReloading) return;
    this.isReloading = true;
    const { written } = this;
    const options = { host: this.settings.local, port, path: RELOAD_PATH, timeout: RELOAD_TIMEOUT_MS, agent: false };
    const response = await sendRequest(request(options)).catch(() => undefined);
    response?.resume();
    this.isReloading = false;
    if (response?.statusCode === 200 && written === this.written) this.needsReload = false;
  }
}

function write(path: string, text: string, log: (event: AgentEvent) => void): boolean {
  try {
    replaceFile(path, text);
    return true;
  } catch {
    log(errorEvent(`volume: ${path} cannot be written, so the exporter keeps using the previous passwords`));
    return false;
  }
}
