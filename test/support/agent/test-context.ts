import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { redisTemplate, sentinelTemplate } from '../../../src/constructs/agent/config-templates.js';
import type { AgentContext } from '../../../src/programs/agent/agent-context.js';
import { Clock } from '../../../src/programs/agent/common/clock.js';
import { readSettings } from '../../../src/programs/agent/config/agent-settings.js';
import { IDENTITY_NAMES } from '../../../src/programs/agent/config/member-names.js';
import { podConfigOf } from '../../../src/programs/agent/config/pod-config.js';
import { Accounts, userLister } from '../../../src/programs/agent/secrets/accounts.js';
import { KnownUsers } from '../../../src/programs/agent/secrets/known-users.js';
import { Passwords } from '../../../src/programs/agent/secrets/passwords.js';
import { UserPasswords } from '../../../src/programs/agent/secrets/user-passwords.js';
import { formatEvent } from '../../../src/programs/agent/state/events.js';
import { PASSWORD, temporary } from './engine.js';
import { environment } from './environment.js';
import { TEMPLATE_FACTS, writeAclTemplates } from './template-facts.js';

export interface TestContext extends AgentContext {
  readonly said: string[];
}

/** Creates the context of the agent on the first of `servers`. Log lines are collected in the context. */
export function testContext(
  servers: readonly string[],
  changes: Readonly<Record<string, string>> = {},
  { password = PASSWORD, accepted }: { password?: string; accepted?: string } = {},
): TestContext {
  const runDir = temporary();
  const hosts = servers.join(' ');
  const [local = ''] = servers;
  const configDir = temporary();
  writeFileSync(join(configDir, 'redis.conf'), redisTemplate(TEMPLATE_FACTS, ''));
  writeFileSync(join(configDir, 'sentinel.conf'), sentinelTemplate(TEMPLATE_FACTS, ''));
  writeAclTemplates(configDir);
  const passwordFile = join(runDir, 'password');
  writeFileSync(passwordFile, password);
  const own = {
    PASSWORD_FILE: passwordFile,
    KEPT_DIR: runDir,
    CONFIG_DIR: configDir,
    POD_NAME: 'cache-0',
    RUN_DIR: runDir,
    DATA_DIR: temporary(),
    LOCAL: local,
    SERVERS: hosts,
    SENTINELS: hosts,
  };
  const settings = readSettings(environment({ ...own, ...changes }));
  const passwords = Passwords.load(runDir, { value: password }) as Passwords;
  if (accepted !== undefined) passwords.activate(password, accepted);
  const knownUsers = new KnownUsers(settings);
  const userPasswords = new UserPasswords(runDir, userLister(settings, knownUsers));
  userPasswords.refresh();
  const plan = podConfigOf(settings, { servers: settings.servers, sentinels: settings.sentinels });
  const logged: string[] = [];
  return {
    settings,
    plan,
    memberNames: IDENTITY_NAMES,
    endpointOf: (host, port) => ({ host, port }),
    passwords,
    knownUsers,
    userPasswords,
    accounts: new Accounts(settings, passwords, knownUsers, userPasswords),
    clock: new Clock(),
    said: logged,
    log: (event) => logged.push(formatEvent(event)),
    changed: () => {},
  };
}
