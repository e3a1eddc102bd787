import { alternatives, type EntriesOf, either, mapping } from '../../schema/mappings.js';
import { size } from '../../schema/quantities.js';
import { count, flag, required, text } from '../../schema/value-kind.js';
import type { Violation } from '../../schema/violation.js';
import { Sentinels, type SeparateSentinelsOptions } from '../sentinels.js';
import { type SingleServerSettings, singleServerRules } from './single-server.js';

/** The props for the number of servers and Sentinels. */
export interface MemberProps {
  /**
   * The number of servers: one master and its replicas. It must be odd unless the Sentinels run in their own pods.
   * For previews, the profiles `async` and `cache` allow one server, which has no failover.
   * @default 3
   */
  readonly servers?: number;
  /**
   * The placement of the Sentinels: one in each server's pod, or in separate pods. Separate pods need the profile
   * `async` or `cache`.
   * @default Sentinels.withServers()
   */
  readonly sentinels?: Sentinels;
  /**
   * The number of Sentinels that must agree that an unresponsive master is down before a failover starts. It must be a
   * majority. A crash needs no such agreement, because the master's own agent reports it. If the quorum is all Sentinels,
   * it is missing whenever one restarts, for example for a new certificate.
   * @default - the smallest majority
   */
  readonly quorum?: number;
  /**
   * Stops all servers and Sentinels, for a change that needs downtime. The volumes are kept. Without persistence, all
   * data is lost.
   * @default false
   */
  readonly stopped?: boolean;
}

export interface MemberSettings
  extends Required<Pick<MemberProps, 'servers' | 'quorum'>>,
    Pick<MemberProps, 'stopped'> {
  /** The number of Sentinels. */
  readonly sentinels: number;
  /** Whether the Sentinels run in their own pods instead of the servers' pods. */
  readonly hasSeparateSentinels: boolean;
}

/** The YAML form of `Sentinels`, as written in a topology file. */
interface SentinelsFields {
  /** Runs the Sentinels in their own pods. This needs the profile `async` or `cache`. */
  readonly separate?: SeparateSentinelsOptions;
}

export const memberKeys: EntriesOf<MemberProps> = {
  servers: count(3),
  sentinels: either(
    { 'with-servers': Sentinels.withServers() },
    alternatives<SentinelsFields, object, Sentinels>(
      {
        separate: mapping<SeparateSentinelsOptions>(
          {
            count: required(count(3)),
            size: size('100Mi'),
            storageClass: text('fast'),
          },
          'separate: { count: 3 }',
        ),
      },
      {},
      ({ separate }) => Sentinels.separate(separate as SeparateSentinelsOptions),
    ),
  ),
  quorum: count(2),
  stopped: flag(),
};

export function majority(sentinels: number): number {
  return Math.floor(sentinels / 2) + 1;
}

/**
 * Returns the number of replicas that form a majority together with the master: 1 with 3 servers, 2 with 5.
 *
 * Any two majorities overlap. If this many replicas have confirmed a write, the majority that elects the next master
 * therefore includes a server with that write.
 */
export function majorityOfReplicas(servers: number): number {
  return Math.floor(servers / 2);
}

export function resolveMembers(props: MemberProps): MemberSettings {
  const servers = props.servers ?? 3;
  const separate = props.sentinels?.separate;
  const sentinels = separate?.count ?? servers;
  return {
    servers,
    sentinels,
    stopped: props.stopped,
    hasSeparateSentinels: separate !== undefined,
    quorum: props.quorum ?? majority(sentinels),
  };
}

/** The maximum number of servers or Sentinels that an agent accepts. */
const MAX_COUNT = 99;

export function* memberRules(settings: MemberSettings & SingleServerSettings): Generator<Violation> {
  const { servers, sentinels, quorum, hasSeparateSentinels } = settings;
  if (servers === 1) return yield* singleServerRules(settings);
  const { name, isDurable } = settings.profile.values;
  // The profile's own minimum would stop all writes after the loss of one of two servers.
  const withoutMinimum = servers <= 2 && name !== 'cache' ? " plus 'writeSafety: { minReplicasToWrite: 0 }'" : '';
  const evenFix = `${isDurable ? "'profile: async' and " : ''}'sentinels: { separate: { count: 3 } }'${withoutMinimum}`;
  if (!Number.isInteger(servers) || servers < 2) {
    yield {
      path: ['servers'],
      message: `'servers' must be a whole number of at least ${isDurable ? `3 in the ${name} profile` : 1}, got ${servers}. Use 3, or 2 with ${evenFix}. A failover needs a replica to promote.`,
    };
  } else if (servers > MAX_COUNT) {
    yield tooMany(['servers'], 'servers', servers, 'The master has to send every write to each replica.');
  } else if (!hasSeparateSentinels && !isOddFrom3(servers)) {
    yield {
      path: ['servers'],
      message: `'servers' must be an odd number of at least 3, got ${servers}. Use ${servers < 3 ? 3 : servers + 1} servers, or ${evenFix}. Each server's pod runs a Sentinel, and a majority of Sentinels must survive the loss of one pod.`,
    };
  }
  if (hasSeparateSentinels && !isOddFrom3(sentinels)) {
    yield {
      path: ['sentinels', 'separate', 'count'],
      message: `'sentinels' must be an odd number of at least 3, got ${sentinels}. Use ${Math.max(3, Math.floor(sentinels / 2) * 2 + 1)}. A majority must survive the loss of one Sentinel, and an even count adds no fault tolerance.`,
    };
  } else if (hasSeparateSentinels && sentinels > MAX_COUNT) {
    yield tooMany(['sentinels', 'separate', 'count'], 'sentinels', sentinels, 'Each Sentinel polls all the others.');
  }
  if (isOddFrom3(sentinels) && (!Number.isInteger(quorum) || quorum < majority(sentinels) || quorum > sentinels)) {
    yield {
      path: ['quorum'],
      message: `'quorum' must be a majority of the ${sentinels} Sentinels (${majority(sentinels)} to ${sentinels}), got ${quorum}. Remove it to use the default. The minority side of a partition must never declare the master down.`,
    };
  }
}

function tooMany(path: readonly string[], prop: string, got: number, why: string): Violation {
  return { path, message: `'${prop}' must be at most ${MAX_COUNT}, got ${got}. Use 3 or 5. ${why}` };
}

export function isOddFrom3(number: number): boolean {
  return Number.isInteger(number) && number >= 3 && number % 2 === 1;
}
