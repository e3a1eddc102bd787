// The last ACL rules of each user that a server has accepted. If all pods restart while the newest rules have a mistake,
// the users still get these. A missing or damaged file only loses that fallback.

import { join } from 'node:path';
import type { SharedUsers } from '../secrets/known-users.js';
import { formatChecked, parseChecked, replaceFileOnDisk } from './durable-files.js';
import { readIfExists } from './file-system.js';

const FILE = 'accepted-rules.json';

type Accepted = SharedUsers['accepted'];

export function readAcceptedRules(dataDir: string): Accepted {
  try {
    return (parseChecked(readIfExists(join(dataDir, FILE))) as { accepted: Accepted } | undefined)?.accepted ?? [];
  } catch {
    return [];
  }
}

export function writeAcceptedRules(dataDir: string, accepted: Accepted): Promise<void> {
  return replaceFileOnDisk(join(dataDir, FILE), formatChecked({ accepted }));
}
