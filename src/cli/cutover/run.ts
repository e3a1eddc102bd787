import { createHash } from 'node:crypto';
import { closeSync, fsyncSync, openSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { BlockList, isIPv6 } from 'node:net';
import { resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { NetworkPolicyPeer, NetworkPolicySpec } from 'kubernetes-types/networking/v1.js';
import type { CutoverRequest, MigrationSide, MoverEvent } from '../../contract/mover.js';
import { COMPONENT, clientLabels, selector } from '../../contract/names.js';
import { REDIS_PORT } from '../../contract/ports.js';
import { describeReplacement, newDumpName, type Replacement } from '../../contract/replacement.js';
import type { cutoverCommand } from '../commands/recovery.js';
import { announceBest, elect } from '../recover/election.js';
import { surveyVolumes } from '../recover/survey.js';
import { interruptible, type OptionsOf, UsageError } from '../shared/command.js';
import { confirm, contextOf, requireConfirmable } from '../shared/confirm.js';
import type { Kubectl } from '../shared/kubectl.js';
import { type KubeObject, matches, type Pod, type Resource } from '../shared/kubernetes.js';
import { MoverPod } from '../shared/mover-pod.js';
import type { Service } from '../shared/switched-service.js';
import { targetOf } from '../shared/target.js';
import { withSteps } from '../shared/terminal.js';
import { applySwitch, ownerWarning, planSwitch, refuseIfReconciled, type ServiceSwitch } from './switch-service.js';

interface CutoverOptions extends OptionsOf<typeof cutoverCommand> {
  readonly request: CutoverRequest;
  readonly report: (line: string) => void;
}

/**
 * How long to wait after patching a Service before the old master's clients are disconnected. The nodes need this time
 * to update their routing.
 */
const SERVICE_DELAY_MS = 1000;
/** How long to keep asking the migration pod which side accepts writes, after the cutover command has failed. */
const OUTCOME_TIMEOUT_MS = 60_000;
const OUTCOME_POLL_MS = 250;

/** Runs the `cutover` command. If the writes have already moved to the requested side, it only switches the Services. */
export async function run(operand: string, options: OptionsOf<typeof cutoverCommand>): Promise<void> {
  const { back, writersStopped = false, force = false } = options;
  if (options.skipDump && !options.discard) throw new UsageError('--skip-dump needs --discard');
  if (!options.check) requireConfirmable(options);
  const request: CutoverRequest = { to: back ? 'source' : 'target', writersStopped, force };
  const { name, kubectl } = targetOf(operand, options);
  const mover = await MoverPod.find(kubectl, name);
  await withSteps(options.json, (report) => new Cutover(kubectl, mover, { ...options, request, report }).run());
}

class Cutover {
  constructor(
    private readonly kubectl: Kubectl,
    private readonly mover: MoverPod,
    private readonly options: CutoverOptions,
  ) {}

  async run(): Promise<void> {
    const { kubectl, mover } = this;
    const { request, discard: side, skipDump = false, switchService: services = [], report } = this.options;
    if (side) return discardSide(mover, { side, skipDump, confirm: (change) => this.announce(change), report });
    const isBack = request.to === 'source';
    const switches = await Promise.all(services.map((name) => planSwitch(kubectl, mover, name, isBack)));
    if (!this.options.syncSuspended) refuseIfReconciled(switches);
    for (const { service } of isBack ? [] : switches) this.warn(ownerWarning(service));
    if (this.options.check) return this.check(switches);

    const hasMoved = (await mover.writer()) === request.to;
    if (hasMoved) report(`The ${request.to} already accepts writes.`);
    else if (!request.force) await this.check(switches);
    if (hasMoved && switches.length === 0) return;
    const isForcedPromotion = request.force && !hasMoved && mover.isTopology(request.to);
    const survey = isForcedPromotion ? await surveyVolumes({ name: mover.topology, kubectl }) : undefined;
    const best = survey && announceBest(survey, report);
    await this.announce(this.describeChange(hasMoved));
    // From here on, Ctrl-C does not abort the cutover. An abort could leave applications on a side that refuses writes.
    const move = () => interruptible((signal) => this.move(switches, hasMoved, signal));
    return survey && best ? report(await elect(survey, best, move)) : move();
  }

  private async check(switches: readonly ServiceSwitch[]): Promise<void> {
    const { kubectl, mover } = this;
    const { request, compare, ignoreClients, report } = this.options;
    let addresses: readonly string[] = [];
    await mover.send({ command: 'check', ...request, compare }, (event) => {
      if (event.event === 'clients') addresses = event.addresses;
      else this.show(event);
    });
    if (!ignoreClients && mover.isTopology(request.to)) {
      const { problem, warnings } = await checkClients(
        kubectl,
        mover,
        addresses,
        switches.map(({ service }) => service),
      );
      for (const warning of warnings) this.warn(warning);
      if (problem) throw new Error(problem);
    }
    report('The preflight checks have passed.');
  }

  private describeChange(hasMoved: boolean): string {
    const { request, switchService: services = [] } = this.options;
    const [from, to] = [request.to === 'target' ? 'source' : 'target', request.to] as const;
    const move = `This moves the writes from ${this.mover.describe(from)} to ${this.mover.describe(to)}.`;
    return [
      ...(hasMoved ? [] : [move]),
      ...(request.force && !hasMoved ? ['Writes that have not been copied are lost.'] : []),
      ...(services.length > 0 ? [`These Services are switched: ${services.join(', ')}.`] : []),
    ].join(' ');
  }

  private async announce(change: string): Promise<void> {
    const { report, yes } = this.options;
    report(`Context: ${await contextOf(this.kubectl)}. Namespace: ${this.mover.namespace}.`);
    report(change);
    if (!yes) await confirm();
  }

  private async move(switches: readonly ServiceSwitch[], hasMoved: boolean, signal: AbortSignal): Promise<void> {
    const { kubectl, mover } = this;
    const { request, report } = this.options;
    let onOutcome: (isMoved: boolean) => void = () => {};
    const moved = new Promise<boolean>((resolve) => {
      onOutcome = resolve;
    });
    const switching = switches.map(async (planned) => {
      const { name } = planned.service.metadata;
      if (await applySwitch(kubectl, planned, moved)) report(`The Service ${name} routes to the ${request.to}.`);
      else if (await moved) report(`The Service ${name} does not need to be switched back, so it stays as it is.`);
    });
    const cutover = hasMoved ? Promise.resolve() : this.cutOver(() => onOutcome(true), signal);
    const decided = cutover.then(() => onOutcome(true)).finally(() => onOutcome(false));
    for (const result of await Promise.allSettled([decided, ...switching])) {
      if (result.status === 'rejected') throw result.reason;
    }
    if (switches.length === 0) return;
    await sleep(SERVICE_DELAY_MS);
    await mover
      .send({ command: 'disconnect-clients' }, () => {})
      .catch((error: Error) =>
        this.warn(`Some clients may still use the previous master. Repeat this command. ${error.message}`),
      );
  }

  /**
   * Sends the `cutover` command to the migration pod, which moves the writes to the target (or back to the source).
   * @param onMoved called as soon as the writes have moved, so that the Services can be switched without delay
   */
  private async cutOver(onMoved: () => void, signal: AbortSignal): Promise<void> {
    const { request, report } = this.options;
    const onEvent = (event: MoverEvent) => {
      if (event.event === 'writes-moved') onMoved();
      this.show(event);
    };
    try {
      await this.mover.send({ command: 'cutover', ...request }, onEvent);
    } catch (error) {
      // If the migration pod was interrupted after it committed the cutover, the replacement pod completes the cutover.
      const writer = await this.outcome(signal);
      const { message } = error as Error;
      if (writer === undefined)
        throw new Error(
          `${message} It is unknown which side accepts writes. Repeat this command once the mover (the migration's pod) is running.`,
        );
      if (writer !== request.to) throw new Error(`${message} The writes stay on the ${writer}.`);
      report(`${message} The ${writer} accepts writes.`);
    }
  }

  private async outcome(signal: AbortSignal): Promise<MigrationSide | undefined> {
    for (const deadline = Date.now() + OUTCOME_TIMEOUT_MS; ; await sleep(OUTCOME_POLL_MS)) {
      const writer = await this.mover.writer();
      if (writer !== undefined || signal.aborted || Date.now() > deadline) return writer;
    }
  }

  private show({ event, message }: MoverEvent): void {
    if (event === 'warning') this.warn(message);
    else this.options.report(message);
  }

  private warn(warning: string | undefined): void {
    if (warning !== undefined) this.options.report(`Warning: ${warning}`);
  }
}

export interface DiscardOptions {
  readonly side: MigrationSide;
  readonly skipDump: boolean;
  /** Shows the change to the user, and rejects unless the user confirms it. */
  confirm(change: string): Promise<void>;
  report(line: string): void;
}

type DiscardingMover = Pick<MoverPod, 'send' | 'describe' | 'isTopology'>;

/**
 * Runs `cutover --discard`, which replaces the data of one side with a new copy of the other side. A topology keeps the
 * dump of its data on a volume. The dump of an external Redis is written to the current folder.
 */
export async function discardSide(mover: DiscardingMover, options: DiscardOptions): Promise<void> {
  const { side, skipDump, report } = options;
  const { kept, destroyed } = await preview(mover, side);
  await options.confirm(
    describeReplacement({
      kept: { ...kept, name: mover.describe(side === 'source' ? 'target' : 'source') },
      destroyed: { ...destroyed, name: mover.describe(side) },
    }),
  );
  if (!skipDump && !mover.isTopology(side) && destroyed.keys !== 0) {
    const file = resolve(newDumpName(new Date().toISOString()));
    report(`Saving a dump of the ${side} in ${file}.`);
    await saveExternalDump(mover, file).catch(({ message }: Error) => {
      throw new Error(
        `The ${side} could not be dumped, so nothing was changed. ${message}\nIf it does not allow replication, take a snapshot in another way, and add --skip-dump.`,
      );
    });
  }
  await mover.send({ command: 'discard', side, skipDump }, ({ message }) => report(message));
}

async function preview(mover: DiscardingMover, side: MigrationSide): Promise<Replacement> {
  let replacement: Replacement | undefined;
  await mover.send({ command: 'check-discard', side }, (event) => {
    if (event.event === 'replacement') replacement = event.replacement;
  });
  if (!replacement) throw new Error('The mover did not report the number of keys. Nothing was changed.');
  return replacement;
}

/** Writes the dump under a temporary name first, so that a file with the final name is always complete. */
async function saveExternalDump(mover: DiscardingMover, file: string): Promise<void> {
  const partial = `${file}.partial`;
  const descriptor = openSync(partial, 'wx', 0o600);
  const digest = createHash('sha256');
  let expected: string | undefined;
  let failure: unknown;
  try {
    await mover.send({ command: 'dump' }, (event) => {
      if (event.event === 'dump-end') expected = event.sha256;
      if (event.event !== 'dump-chunk' || failure) return;
      const bytes = Buffer.from(event.base64, 'base64');
      digest.update(bytes);
      try {
        writeFileSync(descriptor, bytes);
      } catch (error) {
        failure = error;
      }
    });
    if (failure) throw failure;
    if (digest.digest('hex') !== expected) throw new Error('The transfer was incomplete.');
    fsyncSync(descriptor);
    renameSync(partial, file);
  } finally {
    closeSync(descriptor);
    rmSync(partial, { force: true });
  }
}

export interface ClientCheck {
  /** An error message about the client pods that the NetworkPolicy would block. Undefined if there are none. */
  readonly problem?: string;
  readonly warnings: readonly string[];
}

/**
 * Checks, before a cutover, that the topology's NetworkPolicy admits the client pods of the old master.
 * @param addresses the IP addresses of those clients
 * @param switched the Services that the cutover will point at the topology. The pods that are currently behind these
 *   Services, such as the old proxies, are not checked.
 */
async function checkClients(
  kubectl: Kubectl,
  mover: MoverPod,
  addresses: readonly string[],
  switched: readonly Service[],
): Promise<ClientCheck> {
  const { topology, namespace } = mover;
  if (addresses.length === 0) return { warnings: [] };
  const policies = await kubectl.listTopology<Resource<NetworkPolicySpec>>('networkpolicies', topology);
  const rules = policies
    .filter(({ spec }) => matches(spec.podSelector, selector(topology, 'server')))
    .flatMap(({ spec }) => spec.ingress ?? [])
    .filter(({ ports }) => ports?.some(({ port }) => port === REDIS_PORT));
  if (rules.length === 0 || rules.some(({ from }) => from === undefined)) return { warnings: [] };

  const list = async <T>(...args: string[]): Promise<T[]> =>
    JSON.parse(await kubectl.run(['get', ...args, '-o', 'json'])).items;
  const running = ['pods', '--field-selector=status.phase=Running'];
  // Fall back to the current namespace, because the user may lack permission to list pods in all namespaces.
  const pods = await list<Pod>(...running, '--all-namespaces').catch(() => list<Pod>(...running));
  const namespaces = await list<KubeObject>('namespaces').catch(() => []);
  const clients = pods.filter((pod) => !pod.spec.hostNetwork && ipsOf(pod).some((ip) => addresses.includes(ip)));
  const isReplaced = ({ metadata }: Pod) =>
    metadata.namespace === namespace &&
    switched.some(({ spec }) => spec.selector && matches({ matchLabels: spec.selector }, metadata.labels));
  const isAdmitted = (pod: Pod) =>
    rules.some(({ from = [] }) => from.some((peer) => admits(peer, pod, namespace, namespaces)));
  const blocked = clients.filter((pod) => !isTopologyPod(pod) && !isReplaced(pod) && !isAdmitted(pod));

  const unknown = addresses.filter((address) => !clients.some((pod) => ipsOf(pod).includes(address)));
  const warnings = [
    ...(unknown.length > 0
      ? [`The clients at ${unknown.join(', ')} are not pods that you can list, so they were not checked.`]
      : []),
    ...(clients.some(isReplaced)
      ? ['Clients that connect through a proxy were not checked. They need the client label too.']
      : []),
  ];
  return { warnings, problem: blocked.length > 0 ? describeBlocked(blocked, mover) : undefined };
}

function describeBlocked(pods: readonly Pod[], { topology, namespace }: MoverPod): string {
  const names = pods.map(({ metadata }) => `${metadata.namespace}/${metadata.name}`).join(', ');
  const [label] = Object.entries(clientLabels(topology)).map(([key, value]) => `${key}: "${value}"`);
  const others = pods.some(({ metadata }) => metadata.namespace !== namespace)
    ? ", and list their namespaces in 'network.clients'"
    : '';
  return `The topology's NetworkPolicy would block these clients: ${names}. Add the label ${label} to their pod templates${others}. If they do not need the topology, add --ignore-clients.`;
}

/** Whether a pod belongs to a topology (such as a migration, backup or proxy pod) and not to an application. */
function isTopologyPod({ metadata }: Pod): boolean {
  const { labels = {} } = metadata;
  return COMPONENT in labels && labels['app.kubernetes.io/managed-by'] === 'cdk8s-redis-sentinel';
}

function admits(
  peer: NetworkPolicyPeer,
  pod: Pod,
  topologyNamespace: string,
  namespaces: readonly KubeObject[],
): boolean {
  const { ipBlock, namespaceSelector, podSelector } = peer;
  const { namespace = topologyNamespace, labels } = pod.metadata;
  if (ipBlock)
    return ipsOf(pod).some((ip) => isInside(ip, ipBlock.cidr) && !ipBlock.except?.some((cidr) => isInside(ip, cidr)));
  const namespaceLabels = namespaces.find(({ metadata }) => metadata.name === namespace)?.metadata.labels;
  const isInNamespace = namespaceSelector
    ? matches(namespaceSelector, { ...namespaceLabels, 'kubernetes.io/metadata.name': namespace })
    : namespace === topologyNamespace;
  return isInNamespace && matches(podSelector, labels);
}

function ipsOf({ status }: Pod): string[] {
  return (status?.podIPs ?? []).flatMap(({ ip }) => ip ?? []);
}

function isInside(ip: string, cidr: string): boolean {
  const [network = '', prefix] = cidr.split('/');
  const familyOf = (address: string) => (isIPv6(address) ? 'ipv6' : 'ipv4');
  const block = new BlockList();
  block.addSubnet(network, Number(prefix), familyOf(network));
  return block.check(ip, familyOf(ip));
}
