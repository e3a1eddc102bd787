import type { Check } from './check.js';
import { certificates } from './check-certificates.js';
import { delThenGet, getMissing, ping, setThenGet } from './check-contract.js';
import { heldReplies, noBypass, relayAddresses } from './check-durability.js';
import { noPassword, wrongPassword } from './check-passwords.js';
import { readOnlyReplicas, replicatedWrite } from './check-replication.js';
import { quorum, sentinelMesh, sentinelsAgree } from './check-sentinels.js';
import { serverRoles } from './check-servers.js';
import { writeSafety } from './check-write-safety.js';
import type { ProgramSettings } from './job-settings.js';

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
