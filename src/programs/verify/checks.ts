import { certificates } from './check-certificates.js';
import { delThenGet, getMissing, ping, setThenGet } from './check-contract.js';
import { heldReplies, noBypass, relayAddresses } from './check-durability.js';
import { noPassword, wrongPassword } from './check-passwords.js';
import { readOnlyReplicas, replicatedWrite } from './check-replication.js';
import { quorum, sentinelMesh, sentinelsAgree } from './check-sentinels.js';
import { serverRoles } from './check-servers.js';
import { writeSafety } from './check-write-safety.js';
import type { CommandTarget } from './connection.js';
import type { ProgramSettings } from './job-settings.js';
import type { TestKeys } from './keys.js';
import type { Survey } from './survey.js';

export interface CheckContext {
  readonly settings: ProgramSettings;
  /** A connection to the master through the Sentinels, shared by all checks. */
  readonly client: CommandTarget;
  readonly keys: TestKeys;
  /** The state of all Sentinels and servers. It is collected on first use and then shared. */
  readonly survey: () => Promise<Survey>;
}

/**
 * A health check. `run` resolves with a description of the result if the check passes. It throws `Unhealthy` or a
 * `ReplyError` if the check fails. Any other error makes the result unknown.
 */
export interface Check {
  /** The check's name in the report. */
  readonly name: string;
  readonly run: (context: CheckContext) => Promise<string>;
}

const ALWAYS: readonly Check[] = [
  { name: 'ping', run: ping },
  { name: 'get-missing', run: getMissing },
  { name: 'set-get', run: setThenGet },
  { name: 'del-get', run: delThenGet },
  { name: 'sentinels', run: sentinelsAgree },
  { name: 'sentinel-mesh', run: sentinelMesh },
  { name: 'quorum', run: quorum },
  { name: 'servers', run: serverRoles },
  { name: 'replication', run: replicatedWrite },
  { name: 'read-only', run: readOnlyReplicas },
  { name: 'no-password', run: noPassword },
  { name: 'wrong-password', run: wrongPassword },
  { name: 'write-safety', run: writeSafety },
];

const DURABLE: readonly Check[] = [
  { name: 'relay-addresses', run: relayAddresses },
  { name: 'held-replies', run: heldReplies },
  { name: 'no-bypass', run: noBypass },
];

/** The checks for a topology, in the order in which they run. */
export function checksFor({ tls, fronts }: Pick<ProgramSettings, 'tls' | 'fronts'>): readonly Check[] {
  return [...ALWAYS, ...(fronts ? DURABLE : []), ...(tls ? [{ name: 'certificates', run: certificates }] : [])];
}
