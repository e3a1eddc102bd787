import type { EntriesOf } from '../../schema/mappings.js';
import { entry } from '../../schema/value-kind.js';
import { named } from '../../schema/values.js';
import { Environment } from '../environment.js';
import { Profile } from '../profile.js';

/** The props that others take their defaults from. */
export interface ProfileProps {
  /**
   * How consistency is weighed against performance and availability.
   * @default Profile.DEFAULT
   */
  readonly profile?: Profile;
  /**
   * What the topology is for: only one for development may have its password in the manifests.
   * @default Environment.PRODUCTION
   */
  readonly environment?: Environment;
}

export interface ProfileSettings {
  /** The profile that defaults came from. */
  readonly profile: Profile;
  /** What the topology is for. */
  readonly environment: Environment;
}

export const profileKeys: EntriesOf<ProfileProps> = {
  profile: entry(
    named({ default: Profile.DEFAULT, strict: Profile.STRICT, cache: Profile.CACHE }),
    'a preset: `default`, `strict` (safest) or `cache` (fastest); other keys override its values',
    'default',
  ),
  environment: entry(
    named({ production: Environment.PRODUCTION, development: Environment.DEVELOPMENT }),
    'only `development` may have a literal password, or none with an open network',
    'production',
  ),
};

export function resolveProfile({ profile, environment }: ProfileProps): ProfileSettings {
  return { profile: profile ?? Profile.DEFAULT, environment: environment ?? Environment.PRODUCTION };
}
