import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { conditionsOf } from '../../../contract/conditions.js';
import type { UnmetRequirements } from '../../../contract/requirements.js';
import { AOF_DIR } from '../../../redis/aof-manifest.js';
import type { AgentContext } from '../agent-context.js';
import type { AgentSettings } from '../config/agent-settings.js';
import { Link } from '../connections/link.js';
import { sentinelLink } from '../connections/sentinel-connections.js';
import { log, type WaitTracker } from '../report/log.js';
import { errorEvent } from '../state/events.js';
import { newerFormat, recordFormat } from '../storage/volume-format.js';
import { AnnouncementWatch, testHello } from './hello.js';
import { deniedPath, linkError } from './volume.js';
import { VolumeOwner } from './volume-owner.js';

const RETRY_MS = 1000;
/** The number of equal results in a row that decide the hello test, and the interval between them in milliseconds. */
const HELLO_RESULTS = 3;
export const HELLO_INTERVAL_MS = 200;
/** The interval after a failed hello test. Repeating the test clears the condition if its cause disappears. */
const HELLO_REPEAT_MS = 5000;
/** The agent cannot start without reading these files. A missing file is fine. */
const STATE_FILES = ['epoch', 'incarnation.json'];

/**
 * Tests what the pod needs from its volume, container runtime and engine. Each unmet requirement becomes a condition.
 * docs/platforms.md has the list.
 */
export class Requirements {
  readonly announcements = new AnnouncementWatch();
  private found: UnmetRequirements = {};
  private readonly owner: VolumeOwner;
  private isSentinelTested = false;

  constructor(private readonly settings: AgentSettings) {
    this.owner = new VolumeOwner(settings.dataDir, `${settings.namespace}/${settings.podName}`);
  }

  get unmet(): UnmetRequirements {
    // A container creates its pipe before the file that shows that it is waiting.
    const pipes = this.parts.filter((part) => this.hasRunFile(`${part}.waiting`)).map((part) => `${part}.orders`);
    const pipe = pipes.find((name) => !this.hasRunFile(name));
    const { hello = this.announcements.isIgnored ? 'does not adopt the epoch that the agent announces' : undefined } =
      this.found;
    return { otherOwner: this.owner.otherOwner, ...this.found, hello, pipe: pipe && join(this.settings.runDir, pipe) };
  }

  get isTestingSentinel(): boolean {
    return this.announcements.isPending || (!this.isSentinelTested && this.hasRunFile('sentinel.running'));
  }

  /**
   * Resolves once the agent may use the volume. It waits instead of failing, so that `status` can show the reason. It never
   * resolves if another pod uses the folder: those files stay that pod's, even while it restarts.
   */
  async awaitVolume(waiting: WaitTracker): Promise<void> {
    const { dataDir, hasServer, persistent } = this.settings;
    const block = async (unmet: UnmetRequirements) => {
      this.found = unmet;
      waiting.set('agent', `volume: ${describe(unmet)}`, 'error');
      await sleep(RETRY_MS);
    };
    // A running server needs its restarted agent at once, whatever has happened to the volume.
    const isInUse = this.parts.some((part) => this.hasRunFile(`${part}.running`));
    const inVolume = (name: string) => join(dataDir, name);
    const folders = isInUse ? [] : [dataDir, ...this.parts.map(inVolume), join(dataDir, 'redis', AOF_DIR)];
    for (;;) {
      const access = await deniedPath(folders, STATE_FILES.map(inVolume));
      const format = access || isInUse ? undefined : await newerFormat(dataDir);
      if (!access && !format) break;
      await block({ access, newerFormat: format });
    }
    this.found = {};
    const onWait = (pod: string) => waiting.set('agent', `checking that ${pod} no longer uses this volume`);
    const otherOwner = isInUse ? undefined : await this.owner.claim(onWait);
    while (otherOwner !== undefined) await block({ otherOwner });
    void this.owner.defend();
    if (!isInUse) await recordFormat(dataDir);
    if (hasServer && persistent) void this.testLinks();
  }

  /** Tests the pod's Sentinel as soon as it runs. Resolves once it has passed. */
  async testSentinel(context: AgentContext): Promise<void> {
    const { plan, settings, passwords } = context;
    const link = new Link(sentinelLink(context, plan.nearest));
    let [accepted, ignored] = [0, 0];
    // The test needs a peer. A single server has none, and never announces another master.
    while (accepted < HELLO_RESULTS && plan.sentinels.length > 1) {
      const result = this.hasRunFile('sentinel.running')
        ? await testHello((command) => link.request(command), settings.masterName, plan.sentinelIds)
        : undefined;
      if (result) [accepted, ignored] = result.isAccepted ? [accepted + 1, 0] : [0, ignored + 1];
      if (result?.isAccepted === false && ignored === HELLO_RESULTS) {
        this.report({ hello: passwords.redacted(result.reaction) });
        this.isSentinelTested = true;
      }
      if (ignored >= HELLO_RESULTS) await sleep(HELLO_REPEAT_MS);
      else await sleep(this.hasRunFile('sentinel.running') ? HELLO_INTERVAL_MS : RETRY_MS);
    }
    link.abort();
    this.found = { ...this.found, hello: undefined };
    this.isSentinelTested = true;
  }

  private async testLinks(): Promise<void> {
    const code = await linkError(this.settings.dataDir);
    if (code !== undefined) this.report({ linkError: code });
  }

  private report(unmet: UnmetRequirements): void {
    this.found = { ...this.found, ...unmet };
    log(errorEvent(describe(unmet)));
  }

  /** The names of the pod's engine containers, which are also those of their folders on the volume. */
  private get parts(): string[] {
    const { hasServer, hasSentinel } = this.settings;
    return [...(hasServer ? ['redis'] : []), ...(hasSentinel ? ['sentinel'] : [])];
  }

  private hasRunFile(name: string): boolean {
    return existsSync(join(this.settings.runDir, name));
  }
}

/** Returns the message of the condition, without its final period. */
function describe(unmet: UnmetRequirements): string {
  return conditionsOf({ unmet })[0]?.message.replace(/\.$/, '') ?? '';
}
