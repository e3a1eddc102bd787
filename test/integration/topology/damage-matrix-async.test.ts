// @module-tag long
import { it } from 'vitest';
import { Profile } from '../../../src/constructs/server/profile.js';
import { checkDamagesOf, FILES_WITH_AOF } from './support/damage-matrix.js';

it.each(FILES_WITH_AOF)(
  'async recovers as much data as it can from any damage to %s',
  (file) => checkDamagesOf(file, { profile: Profile.ASYNC }),
  600_000,
);
