import type { EntriesOf } from '../../schema/mappings.js';
import { named } from '../../schema/value-kind.js';
import { Profile } from '../../server/profile.js';

/** The prop that selects a profile. */
export interface ProfileProps {
  /**
   * A preset that trades consistency against speed and availability. `durable` loses no acknowledged write. `async`
   * replies before a replica has the write. `cache` is for data that can be recomputed.
   * @default Profile.DURABLE
   * @example
   * Profile.CACHE
   */
  readonly profile?: Profile;
}

export type ProfileSettings = Required<ProfileProps>;

export const profileKeys: EntriesOf<ProfileProps> = {
  profile: named({ durable: Profile.DURABLE, async: Profile.ASYNC, cache: Profile.CACHE }),
};

export function resolveProfile({ profile }: ProfileProps): ProfileSettings {
  return { profile: profile ?? Profile.DURABLE };
}
