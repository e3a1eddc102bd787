import type { EntriesOf } from '../../schema/mappings.js';
import { named } from '../../schema/values.js';
import { Environment } from '../environment.js';
import { Profile } from '../profile.js';

/** The props that others take their defaults from. */
export interface ProfileProps {
  /**
   * A preset that trades consistency against speed and availability: `default`, `strict` (safest) or `cache` (fastest).
   * Other settings override its values.
   * @default Profile.DEFAULT
   */
  readonly profile?: Profile;
  /**
   * The purpose of the topology: `production` or `development`. Only `development` allows a literal password, or no
   * password on an open network.
   * @default Environment.PRODUCTION
   */
  readonly environment?: Environment;
}

export type ProfileSettings = Required<ProfileProps>;

export const profileKeys: EntriesOf<ProfileProps> = {
  profile: named({ default: Profile.DEFAULT, strict: Profile.STRICT, cache: Profile.CACHE }),
  environment: named({ production: Environment.PRODUCTION, development: Environment.DEVELOPMENT }),
};

export function resolveProfile({ profile, environment }: ProfileProps): ProfileSettings {
  return { profile: profile ?? Profile.DEFAULT, environment: environment ?? Environment.PRODUCTION };
}
