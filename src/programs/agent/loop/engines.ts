import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { withoutUnknown } from '../../../contract/engine/directives.js';
import { withoutUnknownDenials } from '../../../contract/engine/unsafe-commands.js';
import { SENTINEL_SOCKET_FILE } from '../../../contract/paths.js';
import { SERVER_SOCKET_FILE } from '../../../contract/relay.js';
import { versionIn } from '../../../contract/versions/version.js';
import { internalLogin } from '../../../redis/internal-users.js';
import type { AgentContext } from '../agent-context.js';
import { REFUSE_READS } from '../clients/read-admission.js';
import { commonAclRules } from '../clients/relay-access.js';
import { remove, replaceFile } from '../common/files.js';
import { bindOf } from '../config/agent-settings.js';
import { redisConf, sentinelConf } from '../config/config-files.js';
import { pidFilePath } from '../config/paths.js';
import { newLocalUser } from '../election/role-changer.js';
import type { EngineContainer } from '../engine/container.js';
import type { ServerStart } from '../engine/state-file.js';
import { markSentinelCurrent } from '../peers/dns.js';
import { ownName } from '../secrets/tls-store.js';
import { busyReplyMs } from '../sentinel/decide/down-after.js';
import type { Order, Substitute } from '../state/orders.js';
import { writeSentinelFiles } from '../storage/sentinel-files.js';

type OrderOf<Kind extends Order['do']> = Extract<Order, { do: Kind }>;

/**
 * Starts and kills the pod's server and Sentinel. To start a process, this class writes its configuration file, and
 * then signals the container's launch script through a named pipe.
 */
export class Engines {
  constructor(
    private readonly context: AgentContext,
    private readonly redis: EngineContainer,
    private readonly sentinel: EngineContainer,
    /** Puts the data files in place, and returns the directives that the server needs to load them. */
    private readonly prepareData: (substitute?: Substitute) => Promise<string[]>,
    /** Called just before the server is started. */
    private readonly serverStarted: (run: ServerStart) => void,
  ) {}

  async startServer({ setAside, substitute }: OrderOf<'start-server'>): Promise<void> {
    const run = this.redis.waitingRun;
    if (!run) return;
    const { settings, plan, passwords, accounts, tlsStore } = this.context;
    const directives = await this.prepareData(substitute);
    const template = await readFile(join(settings.configDir, 'redis.conf'), 'utf8');
    const pidFile = pidFilePath(settings.runDir);
    remove(pidFile);
    const { password, userLines } = accounts.serverAuth(commonAclRules(settings));
    const relay = { port: settings.redisPort, socket: join(settings.runDir, SERVER_SOCKET_FILE) };
    // The image may contain a different engine version than the manifest states.
    const version = versionIn(run.version) ?? '';
    const users = userLines.map((line) => withoutUnknownDenials(line, version));
    const config = redisConf({
      template: withoutUnknown(template, settings.engine, version),
      loadDirectives: [REFUSE_READS, ...directives],
      busyReplyMs: busyReplyMs(plan),
      bind: bindOf(settings),
      port: settings.serverPort,
      relay: settings.gatewayPort === undefined ? undefined : relay,
      dir: join(settings.dataDir, 'redis'),
      pidFile,
      // The server announces its host name as soon as TLS starts to be turned on. Otherwise a Sentinel that already
      // uses TLS would list it under both its name and its address.
      me: settings.tls ? ownName(settings) : plan.me,
      auth: { password, userLines: [...users, newLocalUser(settings.passwordsDir)] },
      login: internalLogin('replication', passwords.used),
      tls: tlsStore?.config,
    });
    replaceFile(join(settings.runDir, 'redis.conf'), config);
    this.serverStarted({ token: run.token, aside: setAside === true, substitute });
    this.redis.order('start', run.token);
  }

  killServer(): void {
    const token = this.redis.runningToken;
    if (token !== undefined) this.redis.order('kill', token);
  }

  /** @param keepsContainer whether the container stays up, so that no restart delay can hold back the next Sentinel */
  killSentinel(keepsContainer: boolean): void {
    const token = this.sentinel.runningToken;
    if (token === undefined) return;
    if (keepsContainer) this.sentinel.order('again', token);
    this.sentinel.order('kill', token);
  }

  async startSentinel({ do: _, ...state }: OrderOf<'start-sentinel'>): Promise<void> {
    const run = this.sentinel.waitingRun;
    if (!run) return;
    const { settings, plan, passwords, accounts, tlsStore } = this.context;
    const dir = join(settings.dataDir, 'sentinel');
    const config = sentinelConf({
      template: await readFile(join(settings.configDir, 'sentinel.conf'), 'utf8'),
      bind: bindOf(settings),
      port: settings.sentinelPort,
      redisPort: settings.redisPort,
      socket: join(settings.runDir, SENTINEL_SOCKET_FILE),
      dir,
      masterName: settings.masterName,
      me: plan.nearest,
      servers: plan.servers,
      sentinels: plan.sentinels,
      sentinelIds: plan.sentinelIds,
      auth: accounts.sentinelAuth(),
      serverLogin: internalLogin('sentinel', passwords.used),
      sentinelLogin: internalLogin('sentinel', passwords.used),
      tls: tlsStore?.config,
      ...state,
    });
    await writeSentinelFiles(settings.dataDir, config, plan.servers);
    markSentinelCurrent(settings.runDir);
    this.sentinel.order('start', run.token);
  }
}
