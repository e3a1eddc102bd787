import type { EntriesOf } from '../../schema/mappings.js';
import { named } from '../../schema/value-kind.js';
import { Profile } from '../../server/profile.js';

/** The prop that selects a profile. */
export interface ProfileProps {
  /**
   * A preset that trades consistency against speed and availability: `default`, `strict`, `durable` (safest) or `cache`
   * (fastest). Other settings override the preset's values.
   * @default Profile.DEFAULT
   * @example
   * Profile.STRICT
   */
  readonly profile?: Profile;
}

export type ProfileSettings = Required<ProfileProps>;

export const profileKeys: EntriesOf<ProfileProps> = {
  profile: named({ default: Profile.DEFAULT, strict: Profile.STRICT, durable: Profile.DURABLE, cache: Profile.CACHE }),
};

export function resolveProfile({ profile }: ProfileProps): ProfileSettings {
  return { profile: profile ?? Profile.DEFAULT };
}
