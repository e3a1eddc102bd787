import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { TemplateFacts } from '../../../src/constructs/agent/config-templates.js';
import { sentinelUsers, serverUsers } from '../../../src/constructs/topology/acl.js';

/** The settings for the configuration templates of three pods with one password and no TLS. */
export const TEMPLATE_FACTS: TemplateFacts = {
  masterName: 'mymaster',
  quorum: 2,
  isDurable: false,
  auth: { servers: true, sentinels: 'same' },
};

/** Writes the topology's ACL templates, but with all permissions for the default user, which the tests log in as. */
export function writeAclTemplates(configDir: string): void {
  const props = { defaultUser: TEMPLATE_FACTS.auth, engine: 'redis', hasMoverUser: true } as const;
  for (const [file, text] of [
    ['users.acl', serverUsers(props)] as const,
    ['sentinel-users.acl', sentinelUsers(props)] as const,
  ]) {
    const users = text.replace(/^user default .*/, 'user default ~* &* +@all').replace(/^user verification .*\n/m, '');
    writeFileSync(join(configDir, file), users);
  }
}
