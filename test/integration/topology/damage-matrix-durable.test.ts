// @module-tag long
import { it } from 'vitest';
import { Profile } from '../../../src/constructs/server/profile.js';
import { checkDamagesOf, DATA_FILES, OTHER_FILES } from './support/damage-matrix.js';

it.each([...DATA_FILES, ...OTHER_FILES])(
  'durable recovers as much data as it can from any damage to %s',
  (file) => checkDamagesOf(file, { profile: Profile.DURABLE }),
  600_000,
);
