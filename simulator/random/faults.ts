import { MIN_LINK_BYTES_PER_SECOND } from '../../src/programs/agent/election/decide/suspicion.js';
import { Random } from '../model/random.js';
import type { Setting } from '../model/setting.js';

/** The target of a fault: a pod's index, or a role that is resolved when the fault is injected. */
export type Victim = number | 'master' | 'replica';

// Each of the following groups maps its kinds of faults to their weights in the random draw.

/** The faults that affect credentials: a new password, a renewed certificate, and a certificate that expires. */
const CHANGES = { 'change-password': 2, 'renew-certificate': 2, 'expire-certificate': 1 };

const FAILURES = {
  'kill-server': 6,
  'kill-server-twice': 2,
  'hang-server': 5,
  'kill-sentinel': 3,
  'hang-sentinel': 3,
  'kill-agent': 4,
  'kill-containers': 3,
  'hang-agent': 4,
  'freeze-pod': 2,
  'starve-pod': 3,
  'slow-disk': 3,
  'delete-pod': 6,
  'kill-pod': 3,
  'crash-node': 4,
  'isolate-node': 5,
  'cut-pair': 4,
  'lose-volume': 2,
  'damage-file': 1,
  'stop-all': 2,
  'roll-all': 1,
  'kill-sentinels': 1,
  'stall-connection': 5,
  'sentinel-failover': 3,
};

/** Faults that could make `detectNodeLoss` mistake a running node for a lost one. */
const FALSE_NODE_LOSSES = { 'pause-node': 4, 'pause-agents': 3, 'lose-packets': 4, 'delay-packets': 3 };

/** The attacks of a hostile client. */
const ATTACKS = { 'forge-hello': 1, 'announce-replica': 1 };

/** Commands that an operator sends to a server. */
const OPERATOR_COMMANDS = { 'rewrite-file': 2, 'disconnect-replicas': 2, 'disconnect-clients': 1, unpause: 1 };

const GATEWAY_FAULTS = { 'kill-gateway': 2, 'hang-gateway': 2 };

/** Faults that leave a pod's processes running, but may keep them from making progress. */
const SICKNESSES = {
  'fail-disk': 5,
  'stall-disk': 5,
  'stall-all-disks': 1,
  'fill-disk': 3,
  'limit-bandwidth': 5,
  'drop-large-packets': 4,
  'block-server-port': 3,
  'block-sentinel-port': 1,
  'block-agent-port': 2,
  'step-clock': 4,
};

/** The failures that can follow a sickness. */
const COMPLICATIONS: readonly FaultKind[] = ['kill-server', 'kill-agent', 'delete-pod', 'crash-node', 'isolate-node'];

/** The relative probability with which each kind of fault is drawn. */
const WEIGHTS = {
  ...FAILURES,
  ...OPERATOR_COMMANDS,
  ...GATEWAY_FAULTS,
  ...FALSE_NODE_LOSSES,
  ...ATTACKS,
  ...CHANGES,
  ...SICKNESSES,
  'hang-other-agents': 1,
  switchover: 1,
};

export const KINDS = kindsOf(WEIGHTS);

export type FaultKind = keyof typeof WEIGHTS;

export type SecretChange = keyof typeof CHANGES;

export function isChange(kind: FaultKind): kind is SecretChange {
  return kind in CHANGES;
}

export interface Fault {
  /** The time at which the fault is injected, in milliseconds. */
  readonly at: number;
  readonly kind: FaultKind;
  readonly victim: Victim;
  /** The duration in milliseconds, or Infinity for a permanent fault. */
  readonly lasts: number;
  /** A random number in [0, 1) that determines the fault's details. */
  readonly chance: number;
}

export function describeFault({ at, kind, victim, lasts }: Fault): string {
  const target = typeof victim === 'number' ? `pod ${victim}` : `the ${victim}`;
  return `at ${(at / 1000).toFixed(3)} s ${kind}, ${target}, ${lasts === Number.POSITIVE_INFINITY ? 'permanently' : `${lasts} ms`}`;
}

/** The end of the fault period, in milliseconds. */
export const FAULTS_END = 35_000;
const FIRST_FAULT = 4000;

/**
 * The fraction of runs that change the password or the certificate. It is small because a new certificate takes a
 * minute or two to roll out, which makes these runs slow.
 *
 * The changes use a separate random number generator, so they do not affect a seed's other faults.
 */
const CHANGES_SHARE = 0.15;

/** Planned operations, as opposed to failures. */
const PLANNED: readonly FaultKind[] = ['delete-pod', 'roll-all', 'switchover', 'change-password', 'renew-certificate'];
/** Faults that must not lose an acknowledged write in any profile, even when combined with a planned stop. */
const HARMLESS: ReadonlySet<FaultKind> = new Set([
  ...PLANNED,
  'slow-disk',
  'limit-bandwidth',
  'kill-agent',
  'kill-sentinel',
  'hang-sentinel',
]);

/**
 * Whether a schedule has only faults that must not lose an acknowledged write. A link below the minimum rate counts as
 * broken, so the profile's bound on the loss applies instead.
 */
export function losesNothing(setting: Setting, faults: readonly Fault[]): boolean {
  const breaksLink = ({ kind, chance }: Fault) =>
    kind === 'limit-bandwidth' && limitedBandwidth(setting, chance) < MIN_LINK_BYTES_PER_SECOND;
  return faults.every((fault) => HARMLESS.has(fault.kind) && !breaksLink(fault));
}

/** Returns the bytes per second of a throttled link: 10 to 90% of the write rate, depending on `chance`. */
export function limitedBandwidth({ writers, writeEveryMs, writeBytes = 0 }: Setting, chance: number): number {
  return ((1000 * writers * writeBytes) / writeEveryMs) * (0.1 + 0.8 * chance);
}

function failuresOf({ policy }: Setting): FaultKind[] {
  return kindsOf({
    ...FAILURES,
    ...(policy.detectNodeLoss && FALSE_NODE_LOSSES),
    ...(policy.isDurable && GATEWAY_FAULTS),
  });
}

/** Generates the list of faults for a seed. If `only` is given, the faults are chosen from those kinds. */
export function drawFaults(setting: Setting, only?: readonly FaultKind[]): Fault[] {
  if (setting.isSick) return drawSickFaults(setting, only);
  const random = new Random(setting.seed, 'faults');
  const { severity } = setting;
  const count =
    severity === 'few' ? 1 + random.below(2) : severity === 'many' ? 2 + random.below(5) : 4 + random.below(8);
  // Swarm testing: each seed uses a random subset of the kinds, so that rare combinations also occur.
  const known = failuresOf(setting);
  const kinds = known.filter((kind) => random.chance(kind === 'kill-server' || severity === 'few' ? 0.8 : 0.5));
  const planned = severity === 'few' && random.chance(0.25);
  const failures = kindsOf(FAILURES);
  const possible =
    only ?? (planned ? failures.filter((kind) => HARMLESS.has(kind)) : kinds.length > 0 ? kinds : failures);
  let faults: Fault[] = [];
  for (let index = 0; index < count; index++) {
    const kind = pickWeighted(possible, random);
    const at =
      severity === 'few'
        ? 2 * FIRST_FAULT + index * 14_000 + random.between(0, 6000)
        : random.between(FIRST_FAULT, FAULTS_END - 6000);
    faults.push({
      at: Math.round(at),
      kind,
      victim: random.chance(0.55)
        ? 'master'
        : random.chance(0.3)
          ? 'replica'
          : random.below(setting.servers + setting.separateSentinels),
      lasts: Math.round(Math.min(random.scaled(300, 20_000), FAULTS_END - at)),
      chance: random.next(),
    });
  }
  if (random.chance(0.2) && !planned && only === undefined) {
    const kind = random.pick(['crash-node', 'isolate-node'] as const);
    const at = Math.round(random.between(FIRST_FAULT, FAULTS_END));
    faults.push({
      at,
      kind,
      victim: random.pick(['master', 'replica'] as const),
      lasts: Number.POSITIVE_INFINITY,
      chance: random.next(),
    });
  }
  if (only === undefined) faults.push(...drawChanges(setting));
  if (only === undefined && severity === 'beyond') faults.push(...drawCommands(setting, faults));
  if (setting.hostile) faults.push(...drawAttacks(setting));
  if (setting.isDense) faults = compress(setting, faults);
  if (setting.switchovers) faults.push(...drawSwitchovers(setting, faults));
  return faults.sort((one, other) => one.at - other.at);
}

/**
 * Generates one sickness that usually outlasts the deadline for progress. Unless the severity is `few`, more sicknesses
 * and failures begin while it lasts.
 */
function drawSickFaults({ seed, severity, servers, policy }: Setting, only?: readonly FaultKind[]): Fault[] {
  const random = new Random(seed, 'sickness');
  const sicknesses = only ?? [...kindsOf(SICKNESSES), 'slow-disk'];
  const draw = (kinds: readonly FaultKind[], at: number): Fault => ({
    at: Math.round(at),
    kind: pickWeighted(kinds, random),
    victim: random.chance(0.6) ? 'master' : random.below(servers),
    lasts: Math.round(random.chance(0.75) ? random.between(11_000, 18_000) : random.scaled(500, 11_000)),
    chance: random.next(),
  });
  const first = draw(sicknesses, 2 * FIRST_FAULT + random.between(-1000, 1000));
  const faults = [first];
  const more = { few: 0, many: 1 + random.below(2), beyond: 1 + random.below(3) }[severity];
  for (let index = 0; index < more; index++)
    faults.push(draw(random.chance(0.4) ? sicknesses : COMPLICATIONS, first.at + random.between(0, first.lasts)));
  // Without the other agents, only the Sentinels can replace a sick master.
  if (more > 0 && !policy.isDurable && random.chance(0.2)) faults.push({ ...first, kind: 'hang-other-agents' });
  return faults.sort((one, other) => one.at - other.at);
}

/**
 * Moves the faults closer together. An election takes milliseconds, so faults that are spread over half a minute rarely
 * interrupt one.
 */
function compress({ seed }: Setting, faults: readonly Fault[]): Fault[] {
  const factor = new Random(seed, 'density').scaled(0.01, 0.4);
  return faults.map((fault) => ({
    ...fault,
    at: Math.round(FIRST_FAULT + factor * (fault.at - FIRST_FAULT)),
    lasts: Math.round(fault.lasts / 2),
  }));
}

/**
 * Generates one switchover request at a random time, and another just before or after each fault. Without this timing,
 * a fault would rarely occur during a switchover, which is very short.
 */
function drawSwitchovers({ seed, isDense }: Setting, faults: readonly Fault[]): Fault[] {
  const random = new Random(seed, 'switchovers');
  const offset = () => (random.chance(0.8) ? -random.scaled(1, 200) : random.scaled(1, 3000));
  const end = isDense ? 2 * FIRST_FAULT : FAULTS_END;
  const times = [random.between(FIRST_FAULT, end), ...faults.map(({ at }) => at + offset())];
  return times.map((at) => ({
    at: Math.round(at),
    kind: 'switchover',
    victim: 'master',
    lasts: 0,
    chance: random.next(),
  }));
}

/** Generates an operator's command shortly before or after a third of the faults. */
function drawCommands({ seed, servers, profile }: Setting, faults: readonly Fault[]): Fault[] {
  const random = new Random(seed, 'commands');
  // In the other profiles, CLIENT UNPAUSE ends a switchover's pause, so the loss that follows is the operator's choice.
  const kinds = kindsOf(OPERATOR_COMMANDS).filter((kind) => kind !== 'unpause' || profile === 'durable');
  return faults
    .filter(() => random.chance(1 / 3))
    .map(({ at }) => ({
      at: Math.round(at + random.pick([-1, 1]) * random.scaled(1, 2000)),
      kind: pickWeighted(kinds, random),
      victim: random.chance(0.5) ? 'master' : random.below(servers),
      lasts: 0,
      chance: random.next(),
    }));
}

function drawChanges({ seed }: Setting): Fault[] {
  const random = new Random(seed, 'changes');
  if (!random.chance(CHANGES_SHARE)) return [];
  return [
    {
      at: Math.round(random.between(FIRST_FAULT, FAULTS_END - 10_000)),
      kind: pickWeighted(kindsOf(CHANGES), random),
      victim: 'master',
      lasts: Math.round(random.between(1000, 10_000)),
      chance: random.next(),
    },
  ];
}

/**
 * Generates one attack of each kind. Attacks use a separate random number generator, so they do not affect a seed's
 * other faults.
 */
function drawAttacks({ seed }: Setting): Fault[] {
  const random = new Random(seed, 'attacks');
  return kindsOf(ATTACKS).map((kind) => {
    const at = Math.round(random.between(2 * FIRST_FAULT, FAULTS_END - 6000));
    return { at, kind, victim: 'master', lasts: FAULTS_END - at, chance: random.next() };
  });
}

function pickWeighted(kinds: readonly FaultKind[], random: Random): FaultKind {
  let draw = random.next() * kinds.reduce((sum, kind) => sum + WEIGHTS[kind], 0);
  for (const kind of kinds) {
    draw -= WEIGHTS[kind];
    if (draw < 0) return kind;
  }
  return kinds[0] as FaultKind;
}

function kindsOf(group: Partial<typeof WEIGHTS>): FaultKind[] {
  return Object.keys(group) as FaultKind[];
}
