import { mkdirSync, renameSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { TestRunner } from 'vitest';
import type { Rehearsal } from '../../../src/cli/rehearse/rehearsal.js';
import { discoveryOf } from '../../../src/cli/rehearse/view.js';
import { Auth, Engine, Persistence, Profile, type RedisSentinelProps } from '../../../src/index.js';
import type { Endpoint } from '../../../src/redis/endpoint.js';
import { unpack, type VolumesFixture, type WrittenBy } from '../../fixtures/fixture.js';
import { engineOf, searchPathOf } from '../engines/support.js';
import { PROGRAMS, type Program } from '../mover/support/plain-server.js';
import { rehearsed } from '../topology/support/rehearsed.js';
import { USERS } from '../topology/support/users.js';
import { onVolume } from '../topology/support/volume.js';

export function serverOf({ endpoints }: Rehearsal, pod: string): Endpoint {
  return discoveryOf(endpoints, 5000).server(endpoints.addressOf(pod), endpoints.serverPort);
}

/** Returns an installed engine that is at least as new as the fixture's. Skips the running test if there is none. */
export function programFor({ engine, version }: WrittenBy): Program {
  const program = PROGRAMS.find((one) => engineOf(one).kind === engine && engineOf(one).isAtLeast(version));
  if (!program) TestRunner.getCurrentTest()?.context.skip(`The fixture needs ${engine}-server ${version} or newer.`);
  return program as Program;
}

/** Today's profile for each name in the fixtures. */
const PROFILES: Readonly<Record<string, Profile>> = {
  default: Profile.ASYNC,
  strict: Profile.DURABLE,
  durable: Profile.DURABLE,
};

export interface OpenOptions {
  /** @default - the successor of the profile that wrote the volumes */
  readonly profile?: Profile;
  /** Whether every password in the Secret has changed since the volumes were written. @default false */
  readonly changesPasswords?: boolean;
}

/** Creates a topology on the volumes of a fixture, without starting it. */
export async function onOldVolumes(name: string, { profile, changesPasswords }: OpenOptions = {}) {
  const fixture = unpack<VolumesFixture>(name);
  const searchPath = searchPathOf(programFor(fixture));
  const entries = Object.entries(fixture.secret);
  const secret = Object.fromEntries(entries.map(([key, old]) => [key, changesPasswords ? `new ${key}` : old]));
  const props: RedisSentinelProps = {
    profile: profile ?? PROFILES[fixture.profile],
    engine: Engine[fixture.engine](),
    auth: Auth.fromSecret(undefined, fixture.hasUsers ? { users: USERS } : {}),
    ...(fixture.hasUsers && { backup: { schedule: '0 3 * * *', to: 's3:bucket' } }),
    ...(fixture.hasSnapshots && !profile && { persistence: Persistence.of({ snapshots: {} }) }),
  };
  const rehearsal = await rehearsed(props, { secret, searchPath });
  for (const pod of rehearsal.servers) {
    mkdirSync(dirname(onVolume(rehearsal, pod)), { recursive: true });
    renameSync(join(fixture.folder, pod), onVolume(rehearsal, pod));
  }
  return { rehearsal, fixture, secret };
}
