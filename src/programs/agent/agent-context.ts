import type { Accounts } from './auth/accounts.js';
import type { ListedPasswords } from './auth/listed-passwords.js';
import type { Passwords } from './auth/passwords.js';
import type { Clock } from './clock.js';
import type { AgentSettings } from './config/agent-settings.js';
import type { Plan } from './decide/known.js';
import type { AgentEvent } from './events.js';
import type { MemberNames } from './tls/member-names.js';
import type { Reach, Trust } from './tls/trust.js';

/** What most of the agent's parts need to know. */
export interface AgentContext {
  readonly settings: AgentSettings;
  readonly plan: Plan;
  /** Of the servers. */
  readonly passwords: Passwords;
  /** Of the Sentinels: the very same where they have no other. */
  readonly sentinelPasswords: Passwords;
  /** Undefined: there is no TLS. */
  readonly trust?: Trust;
  /** @default - everybody is reached at the very address */
  readonly reach?: Reach;
  /** How others call a member. */
  readonly memberNames: MemberNames;
  readonly accounts: Accounts;
  /** Of the users whose Secrets are their own. Absent: there are no users. */
  readonly listed?: ListedPasswords;
  readonly clock: Clock;
  /** Something is known that was not known before: the decisions are taken again, soon. */
  changed(): void;
  say(event: AgentEvent): void;
}
