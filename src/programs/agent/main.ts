import { readFileSync } from 'node:fs';
import { Agent } from './agent.js';
import { RoleFeed, roleOf } from './clients/role-feed.js';
import { prepareCliLogin } from './commands/cli-login.js';
import { collectEvidence } from './commands/diagnose.js';
import { recover } from './commands/recover.js';
import { requestSwitchover } from './commands/switchover.js';
import { revokePassword, testPassword } from './commands/test-password.js';
import { Clock } from './common/clock.js';
import { type AgentSettings, readSettings } from './config/agent-settings.js';
import { memberNamesOf } from './config/member-names.js';
import { podConfigOf } from './config/pod-config.js';
import { prepareExporter } from './credentials/exporter-passwords.js';
import { awaitCertificate, awaitDefaultUser, awaitInternalPassword } from './credentials/startup-secrets.js';
import { testConnections } from './health/connections.js';
import { createEndpoints } from './http/endpoints.js';
import { LongPolls, serveEndpoints } from './http/server.js';
import { awaitAddressChange, readFormerAddresses, resolveMembers, writeHosts } from './peers/dns.js';
import { log, WaitTracker } from './report/log.js';
import { status } from './report/status.js';
import { Requirements } from './requirements/requirements.js';
import { Accounts, userLister } from './secrets/accounts.js';
import { KnownUsers } from './secrets/known-users.js';
import { announcedAddresses } from './secrets/tls-store.js';
import { UserPasswords } from './secrets/user-passwords.js';
import { errorEvent, event } from './state/events.js';
import { DiskUsageGauge } from './storage/disk-usage.js';
import { repairIncarnation } from './storage/incarnation-file.js';
import { DualModeListener } from './tls/dual-mode-listener.js';
import { endpointResolver, internalEndpointOf } from './tls/endpoints.js';

const USAGE =
  'usage: agent.cjs [status | connect [SERVICE:PORT...] | switchover | recover STEP | cli-login | test-password | revoke-password | diagnose SCAN_MS]';

/** The running agent. Undefined until the pod's addresses and secrets are known, and in a subcommand. */
let agent: Agent | undefined;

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
  if (words[0] === 'recover') return printResult(() => recover(settings, words.slice(1)));
  if (words[0] === 'cli-login') return printResult(async () => prepareCliLogin(settings, words.slice(1)));
  if (words[0] === 'test-password') return printResult(() => testPassword(settings, readFileSync(0, 'utf8')));
  if (words[0] === 'revoke-password') return printResult(() => revokePassword(settings, readFileSync(0, 'utf8')));
  if (words[0] === 'diagnose') return printResult(() => collectEvidence(settings, Number(words[1]) || 0));
  if (words.join(' ') !== 'status') throw new Error(`${USAGE}, got '${words.join(' ')}'`);
  process.stdout.write(await status(settings));
}

/** Runs a subcommand for the CLI. Prints the result as JSON on standard output, or the error on standard error. */
async function printResult(subcommand: () => Promise<unknown>): Promise<void> {
  try {
    console.log(JSON.stringify(await subcommand()));
  } catch (error) {
    console.error((error as Error).message);
    process.exitCode = 1;
  }
}

async function run(settings: AgentSettings): Promise<void> {
  prepareExporter(settings, log);
  const clock = new Clock();
  const waiting = new WaitTracker(() => clock.realNow());
  const longPolls = new LongPolls();
  const start = { hasNames: false };
  const listeners: DualModeListener[] = [];
  const volume = settings.hasServer && settings.persistent ? new DiskUsageGauge(settings.dataDir) : undefined;
  const requirements = new Requirements(settings);
  const all = createEndpoints(
    clock,
    waiting,
    {
      start,
      volume,
      requirements,
      listeners,
      transition: settings.tls?.transition?.stage,
      revision: settings.revision,
    },
    () => agent,
  );
  const certificate = () => agent?.context.tlsStore?.secureContext;
  await serveEndpoints({ port: settings.agentPort, bind: settings.bind, endpoints: all, longPolls, certificate });
  const roles = new RoleFeed(() => roleOf(all.readyz));
  if (settings.hasServer) await roles.serve(settings.rolePort, settings.bind);
  const resolveAll = () => resolveMembers({ settings, waiting: (reason) => waiting.set('agent', reason) });
  // With TLS, the other containers need the hosts file before they start.
  const early = settings.tls && (await resolveAll());
  if (early) writeHosts(settings, early);
  start.hasNames = true;
  const knownUsers = new KnownUsers(settings);
  const userPasswords = new UserPasswords(settings.passwordsDir, userLister(settings, knownUsers));
  await awaitDefaultUser(knownUsers, userPasswords, waiting);
  const passwords = await awaitInternalPassword(settings, waiting);
  const tlsStore = await awaitCertificate(settings, waiting);
  const addresses = early ?? (await resolveAll());
  await requirements.awaitVolume(waiting);
  waiting.clear('agent');
  const planned = announcedAddresses(settings, addresses);
  const plan = podConfigOf(settings, planned);
  const memberNames = memberNamesOf(settings, addresses, planned, readFormerAddresses(settings.runDir));
  const endpointOf = endpointResolver(settings, tlsStore, addresses);
  const accounts = new Accounts(settings, passwords, knownUsers, userPasswords);
  await repairIncarnation(settings.dataDir, log);
  agent = new Agent(
    {
      settings,
      plan,
      passwords,
      tlsStore,
      endpointOf,
      memberNames,
      accounts,
      knownUsers,
      userPasswords,
      clock,
      log,
      changed: () => agent?.changed(),
    },
    waiting,
    () => {
      longPolls.recheck();
      roles.update();
      if (agent) requirements.announcements.review(agent.observed, agent.memory.announcement);
    },
  );
  log(
    event('agent-started', {
      address: plan.me,
      ordinal: plan.ordinal,
      components: `${settings.hasServer ? 'server' : ''}${settings.hasSentinel ? ' sentinel' : ''}`,
    }),
  );
  await agent.start();
  if (settings.hasSentinel) void requirements.testSentinel(agent.context);
  listeners.push(...createDualModeListeners(settings, agent));
  for (const listener of listeners) listener.start();
  const changed = await awaitAddressChange({ settings }, addresses);
  // All of the agent's state is keyed by address, so the agent exits. The kubelet restarts it without touching the
  // server.
  log(event('addresses-changed', { names: Object.keys(changed).join(','), to: Object.values(changed).join(',') }));
  process.exit(0);
}

/**
 * Creates the listeners that accept both plaintext and TLS. The result is empty unless TLS is being turned on or off.
 */
function createDualModeListeners(settings: AgentSettings, agent: Agent): DualModeListener[] {
  const { bind, serverPort, sentinelPort, hasServer, hasSentinel, downAfter: staleMs } = settings;
  const common = { bind, staleMs, log, stalled: () => agent.stalled() };
  const listener = (of: 'redis' | 'sentinel', port: number) => {
    const inside = internalEndpointOf(settings, of);
    return inside
      ? [new DualModeListener({ ...common, of, port, inside, mayOpen: () => agent.mayAdmitClients(of) })]
      : [];
  };
  return [
    ...(hasServer ? listener('redis', serverPort) : []),
    ...(hasSentinel ? listener('sentinel', sentinelPort) : []),
  ];
}

/** Logs an unexpected error and exits. The kubelet restarts the agent, and the server and Sentinel keep running. */
function fail(error: unknown): never {
  const { message, stack = '' } = error instanceof Error ? error : new Error(String(error));
  const [, where = ''] = stack.split('\n');
  log(errorEvent(`${message} ${where.trim()}`));
  process.exit(1);
}

// The agent is the last container of its pod to be stopped, so the engines have already exited.
for (const signal of ['SIGTERM', 'SIGINT'] as const)
  process.on(signal, async () => {
    await agent?.stop();
    process.exit(0);
  });
process.on('uncaughtException', fail);
process.on('unhandledRejection', fail);
main(process.argv.slice(2)).catch((error: Error) => {
  log(errorEvent(error.message));
  process.exit(1);
});
