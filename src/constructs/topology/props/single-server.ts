import type { Violation } from '../../schema/violation.js';
import type { ProfileSettings } from './profile.js';

/** The settings that limit a topology with one server. */
export interface SingleServerSettings extends ProfileSettings, Partial<Record<keyof typeof NEEDS_REPLICAS, unknown>> {
  readonly hasSeparateSentinels: boolean;
  readonly quorum: number;
  readonly minReplicasToWrite: number;
  readonly verification?: { readonly drill?: unknown };
}

/** The props that do not work with one server, and why. */
const NEEDS_REPLICAS = {
  backup: 'Backups are taken from a replica.',
  standbyOf: 'The sites of a pair exist for availability, which one server lacks.',
  migrateFrom: 'A cutover must not depend on one pod.',
  migrateTo: 'A cutover must not depend on one pod.',
};

export const SINGLE_SERVER_WARNING =
  'With `servers: 1`, there is no failover. Redis is down whenever its pod or node is, also in every update. Use 3 servers in production.';

/** Rejects the settings that need more than one server. */
export function* singleServerRules(settings: SingleServerSettings): Generator<Violation> {
  const { name, isDurable } = settings.profile.values;
  if (isDurable) {
    yield {
      path: ['servers'],
      message: `'servers' must be at least 3 in the ${name} profile, got 1. Use 3, or set 'profile: async' or 'profile: cache' for a preview without failover. A durable write needs a second server.`,
    };
    return;
  }
  const unusable = (path: readonly string[], why: string): Violation => ({
    path,
    message: `'${path.join('.')}' must not be set with one server. Remove it, or use 3 servers. ${why}`,
  });
  if (settings.hasSeparateSentinels) yield unusable(['sentinels'], 'More Sentinels do not help without a replica.');
  else if (settings.quorum !== 1) yield unusable(['quorum'], 'There is only one Sentinel.');
  if (settings.minReplicasToWrite > 0) yield unusable(['writeSafety', 'minReplicasToWrite'], 'There is no replica.');
  if (settings.verification?.drill) yield unusable(['verification', 'drill'], 'A failover needs a replica.');
  for (const [prop, why] of Object.entries(NEEDS_REPLICAS))
    if (settings[prop as keyof typeof NEEDS_REPLICAS]) yield unusable([prop], why);
}
