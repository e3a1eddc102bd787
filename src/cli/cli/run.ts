import type { CliLogin } from '../../contract/cli-login.js';
import type { cliCommand } from '../commands/operations.js';
import { type OptionsOf, UsageError } from '../shared/command.js';
import { asInvoked, Kubectl } from '../shared/kubectl.js';
import { targetOf } from '../shared/target.js';
import { describeSilence, findMaster, findPod, observeRunning, runInAgent } from '../status/agents.js';
import type { ObservedPod } from '../status/observation.js';
import session from './session.sh';

type CliOptions = OptionsOf<typeof cliCommand>;

/** The options of redis-cli and valkey-cli that take a value. */
const WITH_VALUE =
  /^(-[adDhinprstuX]|--(cacert|cacertdir|cert|cursor|eval|key|name|pass|sni|top|user|show-pushes|lru-test|intrinsic-latency|tls-.*|vset-.*|(.*-)?(count|pattern|percentiles|rdb|samples|timeout)))$/;
const PASSWORD_OPTIONS = ['-a', '--pass', '-u'];
/** The commands that take a password. */
const WITH_PASSWORD = [
  /^(AUTH|(HELLO|MIGRATE)( .*)? AUTH2?|ACL SETUSER .* [<>]\S+)( |$)/i,
  /(^| )(CONFIG SET|SENTINEL SET) (.* )?(requirepass|masterauth|primaryauth|auth-pass|sentinel-pass) /i,
];
/** The commands that replace the master without waiting for the agents or the replicas. */
const CHANGES_MASTER = /^(SENTINEL FAILOVER|FAILOVER|REPLICAOF|SLAVEOF)( |$)/i;
/** The options that make redis-cli read standard input even if a command is given as arguments. */
const READS_INPUT = ['-x', '-X', '--pipe'];

/** Runs redis-cli in a pod, attached to this process's standard streams. Returns its exit status. */
export async function run(operand: string, args: readonly string[], options: CliOptions): Promise<number> {
  const target = targetOf(operand, options);
  const { json, user, sentinel, timeout } = options;
  const { flags, words } = parseCliArguments(args);
  if (flags.some((flag) => PASSWORD_OPTIONS.includes(flag)) || WITH_PASSWORD.some((pattern) => pattern.test(words))) {
    throw new UsageError(
      "The command contains a password, which would appear in the API server's audit log. Log in with --user, or send the command through standard input.",
    );
  }
  if (CHANGES_MASTER.test(words)) {
    throw new UsageError(
      asInvoked(
        `This command can lose acknowledged writes. To change the master without loss, run cdk8s-redis-sentinel switchover ${operand}`,
      ),
    );
  }
  const kubectl = new Kubectl({ ...target.kubectl, timeout });
  const pod = choosePod(await observeRunning(target.name, kubectl, timeout), options).name;
  const container = sentinel ? 'sentinel' : 'redis';
  const login = await runInAgent<CliLogin>(kubectl, pod, ['cli-login', container, ...(user ? [user] : [])]);
  const isInteractive = process.stdin.isTTY && process.stdout.isTTY;
  // Forward standard input only if redis-cli needs it. Otherwise kubectl would consume the input of a shell loop.
  const readsInput = args.length === 0 || args.some((arg) => READS_INPUT.includes(arg));
  const streams = isInteractive ? ['-it'] : readsInput ? ['-i'] : [];
  const cliArgs = [...login.options, ...(args.length > 0 ? ['-e'] : []), ...(json ? ['--json'] : []), ...args];
  // With `images.shell`, the shell is on the PATH but not in /bin.
  const command = ['sh', '-c', session, 'session.sh', login.passwordFile, ...cliArgs];
  return kubectl.attach(['exec', ...streams, pod, '-c', container, '--', ...command]);
}

/** Splits the arguments of redis-cli into the names of its options, and the command that follows them. */
function parseCliArguments(args: readonly string[]): { flags: string[]; words: string } {
  const rest = [...args];
  const flags: string[] = [];
  while (rest[0]?.startsWith('-')) flags.push(rest.splice(0, WITH_VALUE.test(rest[0]) ? 2 : 1)[0] ?? '');
  return { flags, words: rest.join(' ') };
}

function choosePod(pods: readonly ObservedPod[], { pod, sentinel }: CliOptions): ObservedPod {
  const separate = pods.filter(({ component }) => component === 'sentinel');
  const candidates =
    sentinel && separate.length > 0 ? separate : pods.filter(({ component }) => component === 'server');
  if (pod !== undefined) return findPod(candidates, pod);
  if (!sentinel) return findMaster(pods, 'Use --pod to choose a server, or a longer --timeout on a busy node.').pod;
  const running = candidates.find(
    ({ agent }) => agent?.known?.sentinels[agent.known.plan.nearest]?.contact === 'answered',
  );
  if (!running) throw new Error(describeSilence(candidates) ?? 'No Sentinel replies. Run status to see why.');
  return running;
}
