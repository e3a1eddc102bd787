import type { ServiceOptions } from '../../access/services.js';
import type { OtherSite, OtherSiteTls } from '../../mover/feeder-deployment.js';
import { type EntriesOf, either, mapping } from '../../schema/mappings.js';
import { required, text } from '../../schema/value-kind.js';
import { secretRules, type Violation } from '../../schema/violation.js';
import { serviceKeys, serviceRules } from './access.js';
import type { BackupSettings } from './backup.js';
import { addressRules, certificateRules, type ExternalSettings, passwordKey, tlsEntries } from './external.js';
import { peers } from './network.js';
import type { PersistenceSettings } from './persistence.js';

/** The props for disaster recovery in a second cluster. */
export interface StandbyProps {
  /**
   * The other site of an active-standby pair (experimental). Set it on both sites, each with the other's address. A new
   * topology starts as a read-only standby, and a running topology stays active. `cdkrs promote` changes the roles
   * without changing the topology files. To run a site on its own again, set `none`. Do not just remove the key: an
   * active site's servers would not start.
   * @default - no second site
   */
  readonly standbyOf?: OtherSite | 'none';
}

export interface StandbySettings {
  readonly standbyOf?: OtherSite;
  /** Whether the topology has left an active-standby pair (`standbyOf: none`). */
  readonly isFormerSite: boolean;
}

type CheckedSettings = StandbySettings & ExternalSettings & BackupSettings & PersistenceSettings;

export function resolveStandby({ standbyOf }: StandbyProps): StandbySettings {
  return standbyOf === 'none' ? { isFormerSite: true } : { standbyOf, isFormerSite: false };
}

const otherSite = mapping<OtherSite>(
  {
    server: required(text('cache.west.example.com:8390')),
    password: passwordKey,
    tls: mapping<OtherSiteTls>({ ...tlsEntries, serverName: text('cache-bridge') }, 'tls: { name: cache-tls }'),
    service: mapping<ServiceOptions>(serviceKeys, 'service: { type: LoadBalancer }'),
    from: peers,
  },
  'standbyOf: { server: cache.west.example.com:8390 }',
);

export const standbyKeys: EntriesOf<StandbyProps> = {
  standbyOf: { ...either<OtherSite | 'none'>({ none: 'none' }, otherSite), example: otherSite.example },
};

export function* standbyRules(settings: CheckedSettings): Generator<Violation> {
  const { standbyOf } = settings;
  if (!standbyOf) return;
  const { server, password, tls, service } = standbyOf;
  yield* addressRules(['standbyOf', 'server'], server, 'cache.west.example.com:8390');
  if (password) yield* secretRules({ key: 'password', ...password }, ['standbyOf', 'password']);
  if (tls) yield* certificateRules(tls, 'standbyOf');
  if (service) yield* serviceRules(['standbyOf', 'service'], service);
  for (const message of conflicts(settings)) yield { path: ['standbyOf'], message };
}

function* conflicts(settings: CheckedSettings): Generator<string> {
  for (const key of ['migrateFrom', 'migrateTo', 'restore'] as const) {
    if (settings[key] === undefined) continue;
    yield `'standbyOf' must not be combined with '${key}'. Finish that operation first, and then replace '${key}' with 'standbyOf'. Both control which servers accept writes.`;
  }
  if (settings.storage === undefined) {
    yield "'standbyOf' needs volumes. Set 'persistence: { size: 8Gi }'. A site stores its role (active or standby) on the volumes.";
  }
}
