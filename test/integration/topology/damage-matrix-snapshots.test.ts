// @module-tag long
import { it } from 'vitest';
import { Persistence } from '../../../src/constructs/kube/persistence.js';
import { Profile } from '../../../src/constructs/server/profile.js';
import { checkDamagesOf, FILES_WITH_SNAPSHOTS } from './support/damage-matrix.js';

const persistence = Persistence.of({ snapshots: { save: ['3600 1'] } });

it.each(FILES_WITH_SNAPSHOTS)(
  'a topology with snapshots recovers as much data as it can from any damage to %s',
  (file) => checkDamagesOf(file, { profile: Profile.ASYNC, persistence }, true),
  600_000,
);
