import { AGENT_STATUS_VERSION } from '../../contract/agent-status.js';
import { Agent } from './agent.js';
import { Accounts, listedUsers } from './auth/accounts.js';
import { prepareExporter } from './auth/exporter.js';
import { ListedPasswords } from './auth/listed-passwords.js';
import { NO_SECRET, Passwords, readSecret } from './auth/passwords.js';
import { prepareCliLogin } from './cli-login.js';
import { Clock } from './clock.js';
import { type AgentSettings, readSettings } from './config/agent-settings.js';
import { event } from './events.js';
import { Held } from './http/held.js';
import { metrics, metricsBefore } from './http/metrics.js';
import { whyNotReady } from './http/readiness.js';
import { type Pages, servePages } from './http/server.js';
import { awaitAddressChange, readFormerAddresses } from './observe/address-watch.js';
import { locate, writeHosts } from './observe/names.js';
import { planOf } from './observe/plan.js';
import { RoomGauge } from './observe/room.js';
import { promote } from './promote.js';
import { testConnections } from './report/connections.js';
import { say, Waiting } from './report/log.js';
import { RoleFeed, roleOf } from './report/role-feed.js';
import { status } from './report/status.js';
import { requestSwitchover } from './switchover.js';
import { isOf, readCertificate } from './tls/certificate.js';
import { Door } from './tls/door.js';
import { memberNamesOf } from './tls/member-names.js';
import { insideOf, reachAll } from './tls/transition.js';
import { announced, demandsOf, dialsTls, Trust } from './tls/trust.js';

/** The interval at which a missing or invalid Secret is read again at startup. */
const SECRET_AGAIN_MS = 500;
/**
 * The liveness probe fails if the decision loop has not run for this long. It normally runs at least once per second.
 */
const STUCK_MS = 30_000;

/**
 * The readiness result during a TLS transition while the listener is closed, as it briefly is after the engine or the
 * agent starts.
 */
const CLOSED = { reason: 'the pod does not accept clients yet', certain: false };

const USAGE = 'usage: agent.cjs [promote [--incomplete] | status | connect [SERVICE:PORT...] | switchover | cli-login]';

async function main(words: readonly string[]): Promise<void> {
  const settings = readSettings(process.env);
  if (words.length === 0) return run(settings);
  if (words[0] === 'connect') {
    const tests = await testConnections(settings, words.slice(1));
    // A DNS lookup that hangs would otherwise keep the process alive.
    process.stdout.write(`${JSON.stringify(tests)}\n`, () => process.exit(0));
    return;
  }
  if (words[0] === 'switchover') return printResult(() => requestSwitchover(settings, words.slice(1)));
  if (words[0] === 'cli-login') return printResult(async () => prepareCliLogin(settings, words.slice(1)));
  if (!['promote', 'promote --incomplete', 'status'].includes(words.join(' '))) {
    throw new Error(`${USAGE}, got '${words.join(' ')}'`);
  }
  if (words[0] === 'promote') say(await promote(settings, words.length > 1));
  else process.stdout.write(await status(settings));
}

/** Runs a subcommand for the CLI, which reads a result from standard output and an error from standard error. */
async function printResult(subcommand: () => Promise<unknown>): Promise<void> {
  try {
    console.log(JSON.stringify(await subcommand()));
  } catch (error) {
    console.error((error as Error).message);
    process.exitCode = 1;
  }
}

async function run(settings: AgentSettings): Promise<void> {
  prepareExporter(settings, say);
  const clock = new Clock();
  const waiting = new Waiting(() => clock.realNow());
  const held = new Held();
  let agent: Agent | undefined;
  const start = { hasNames: false };
  const doors: Door[] = [];
  const volume = settings.hasServer && settings.persistent ? new RoomGauge(settings.dataDir) : undefined;
  const all = pages(clock, waiting, { start, volume, doors, transition: settings.tls?.transition?.stage }, () => agent);
  await servePages({ port: settings.agentPort, bind: settings.bind, pages: all, held });
  const roles = new RoleFeed(() => roleOf(all.readyz));
  if (settings.hasServer) await roles.serve(settings.rolePort, settings.bind);
  const findAll = () => locate({ settings, waiting: (reason) => waiting.because('agent', reason) });
  // With TLS, the other containers need the hosts file before they start.
  const early = settings.tls && (await findAll());
  if (early) writeHosts(settings, early);
  start.hasNames = true;
  const passwords = await awaitPassword(settings, settings.passwordFile, 'passwords', waiting);
  const sentinelPasswords = await awaitSentinelPassword(settings, passwords, waiting);
  const trust = await awaitCertificate(settings, waiting);
  const addresses = early ?? (await findAll());
  waiting.over('agent');
  const planned = announced(settings, addresses);
  const plan = planOf(settings, planned);
  const memberNames = memberNamesOf(settings, addresses, planned, readFormerAddresses(settings.runDir));
  const reach = reachAll(settings, trust, addresses);
  const { usersDir, keptDir } = settings;
  const listed = usersDir === undefined ? undefined : new ListedPasswords(keptDir, usersDir, listedUsers(settings));
  const accounts = new Accounts(settings, passwords, listed);
  agent = new Agent(
    {
      settings,
      plan,
      passwords,
      sentinelPasswords,
      trust,
      reach,
      memberNames,
      accounts,
      listed,
      clock,
      say,
      changed: () => agent?.changed(),
    },
    waiting,
    () => {
      held.look();
      roles.look();
    },
  );
  say(
    event('watching-over', {
      me: plan.me,
      ordinal: plan.ordinal,
      parts: `${settings.hasServer ? 'server' : ''}${settings.hasSentinel ? ' sentinel' : ''}`,
    }),
  );
  agent.start();
  doors.push(...doorsOf(settings, agent));
  for (const door of doors) door.start();
  const changed = await awaitAddressChange({ settings }, addresses);
  // All of the agent's state is keyed by address, so it starts again. The kubelet restarts it without touching the server.
  say(event('addresses-changed', { names: Object.keys(changed).join(','), to: Object.values(changed).join(',') }));
  process.exit(0);
}

/** Creates the listeners that accept both plaintext and TLS. There are none outside a TLS transition. */
function doorsOf(settings: AgentSettings, agent: Agent): Door[] {
  const { bind, redisPort, sentinelPort, hasServer, hasSentinel, downAfter: staleMs } = settings;
  const common = { bind, staleMs, say, stalled: () => agent.stalled() };
  const door = (of: 'redis' | 'sentinel', port: number) => {
    const inside = insideOf(settings, of);
    return inside ? [new Door({ ...common, of, port, inside, mayOpen: () => agent.mayBeReached(of) })] : [];
  };
  return [...(hasServer ? door('redis', redisPort) : []), ...(hasSentinel ? door('sentinel', sentinelPort) : [])];
}

async function awaitSentinelPassword(
  settings: AgentSettings,
  passwords: Passwords,
  waiting: Waiting,
): Promise<Passwords> {
  const { sentinelPassword: own } = settings;
  if (own === 'same') return passwords;
  return awaitPassword(settings, own === 'none' ? undefined : own.file, 'sentinel-passwords', waiting);
}

async function awaitPassword(
  settings: AgentSettings,
  file: string | undefined,
  name: 'passwords' | 'sentinel-passwords',
  waiting: Waiting,
): Promise<Passwords> {
  if (file === undefined) return Passwords.none();
  for (;;) {
    const secret = readSecret(file);
    const passwords = Passwords.load(settings.keptDir, secret, name);
    if (passwords) return passwords;
    waiting.because(
      'agent',
      secret.missing ? NO_SECRET : `password: ${secret.fault}`,
      secret.missing ? 'waiting' : 'error',
    );
    await new Promise((resolve) => setTimeout(resolve, SECRET_AGAIN_MS));
  }
}

/**
 * Waits until a valid certificate is mounted. No engine starts before that, and there is no fallback to plaintext.
 * Returns undefined without TLS.
 */
async function awaitCertificate(settings: AgentSettings, waiting: Waiting): Promise<Trust | undefined> {
  const { tls, runDir, local } = settings;
  if (!tls) return undefined;
  for (;;) {
    const { value, fault = '', missing } = readCertificate(tls.dir, demandsOf(settings, tls));
    if (value) {
      const isBlind = settings.exporter !== undefined && dialsTls(settings) && !isOf(value, local);
      if (isBlind)
        say(
          event(
            'error',
            {},
            `certificate: it does not include ${local}, so the exporter of this pod cannot connect to its server`,
          ),
        );
      return new Trust({ tls, runDir, local }, value);
    }
    waiting.because('agent', `tls: ${fault}`, missing ? 'waiting' : 'error');
    await new Promise((resolve) => setTimeout(resolve, SECRET_AGAIN_MS));
  }
}

function pages(
  clock: Clock,
  waiting: Waiting,
  {
    start,
    volume,
    doors,
    transition,
  }: {
    readonly start: { readonly hasNames: boolean };
    readonly volume?: RoomGauge;
    readonly doors: readonly Door[];
    /** The stage of the TLS transition, if one is in progress. */
    readonly transition?: string;
  },
  running: () => Agent | undefined,
): Pages {
  const notYet = () => waiting.reasons.get('agent')?.reason ?? 'the agent is starting';
  return {
    livez() {
      const agent = running();
      const late = agent ? clock.realNow() - agent.decidedAt : 0;
      return late > STUCK_MS ? `no decision for ${Math.round(late / 1000)} s` : undefined;
    },
    startedz: () => (start.hasNames ? undefined : notYet()),
    readyz(of) {
      const agent = running();
      if (!agent) return { reason: notYet(), certain: false };
      const reason = whyNotReady(of, agent.known, agent.memory, clock.now());
      const door = doors.find((one) => one.of === (of === 'sentinel' ? of : 'redis'));
      return reason ?? (door?.isOpen === false ? CLOSED : undefined);
    },
    incarnation: () => running()?.incarnation,
    proxyAsks(of) {
      if (of === 'master') running()?.askedByProxy();
    },
    metrics() {
      const agent = running();
      const room = volume?.read();
      if (!agent) return metricsBefore(waiting.reasons, clock.realNow());
      const { known, memory, decision, counters, renewal } = agent;
      const certificate = renewal?.status;
      return metrics({
        known,
        memory,
        decision,
        counters,
        clock,
        certificate,
        clockAheadMs: agent.clocks?.aheadMs,
        memoryLimit: agent.memoryLimit?.status?.limit,
        waiting: waiting.reasons,
        room,
        now: clock.now(),
      });
    },
    status() {
      const agent = running();
      if (!agent) return { version: AGENT_STATUS_VERSION, waiting: waiting.all() };
      const { known, memory, decision } = agent;
      const { why, needs, waiting: server } = decision ?? {};
      const password = agent.passwordChanges.map((change) => change.status.text).join('; ') || 'no password';
      return {
        version: AGENT_STATUS_VERSION,
        canTestConnections: true,
        now: clock.now(),
        incarnation: agent.incarnation?.driver.status,
        waiting: waiting.all(server),
        fenced: memory.durable.fenced,
        isSwitchingOver: memory.handOver.phase !== undefined && memory.handOver.phase !== 'over',
        switchovers: memory.switchover.results,
        isCandidate: memory.durable.candidate !== undefined,
        why: { ...why, password, staleVotes: agent.staleVotes?.why },
        transition,
        ...(doors.length > 0 && { doors: Object.fromEntries(doors.map((door) => [door.of, door.status])) }),
        ...(agent.renewal && { certificate: agent.renewal.status }),
        passwords: agent.passwordStates,
        clockAheadMs: agent.clocks?.aheadMs,
        memoryLimit: agent.memoryLimit?.status,
        settingChanges: agent.settingsGuard.status,
        needs,
        known: { ...known, servers: Object.fromEntries(known.servers), sentinels: Object.fromEntries(known.sentinels) },
        memory,
      };
    },
  };
}

/** Logs an unexpected error and exits. The kubelet restarts the agent, and the engines keep running. */
function fail(error: unknown): never {
  const { message, stack = '' } = error instanceof Error ? error : new Error(String(error));
  const [, where = ''] = stack.split('\n');
  say(event('error', {}, `${message} ${where.trim()}`));
  process.exit(1);
}

// The agent is the last container of its pod to be stopped, so the engines have already exited.
for (const signal of ['SIGTERM', 'SIGINT'] as const) process.on(signal, () => process.exit(0));
process.on('uncaughtException', fail);
process.on('unhandledRejection', fail);
main(process.argv.slice(2)).catch((error: Error) => {
  say(event('error', {}, error.message));
  process.exit(1);
});
