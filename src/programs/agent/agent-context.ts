import type { Clock } from './common/clock.js';
import type { AgentSettings } from './config/agent-settings.js';
import type { MemberNames } from './config/member-names.js';
import type { Accounts } from './secrets/accounts.js';
import type { KnownUsers } from './secrets/known-users.js';
import type { Passwords } from './secrets/passwords.js';
import type { EndpointResolver, TlsStore } from './secrets/tls-store.js';
import type { UserPasswords } from './secrets/user-passwords.js';
import type { AgentEvent } from './state/events.js';
import type { PodConfig } from './state/observed-state.js';

export interface AgentContext {
  readonly settings: AgentSettings;
  readonly plan: PodConfig;
  /** The internal password. */
  readonly passwords: Passwords;
  /** The pod's certificate. Undefined without TLS. */
  readonly tlsStore?: TlsStore;
  /** Maps a member's address to the endpoint to connect to. */
  readonly endpointOf: EndpointResolver;
  /** Translates between the members' hostnames and IP addresses. */
  readonly memberNames: MemberNames;
  readonly accounts: Accounts;
  /** The newest list of the applications' users. */
  readonly knownUsers: KnownUsers;
  /** The password hashes of users that have their own Secret. */
  readonly userPasswords: UserPasswords;
  readonly clock: Clock;
  /** Reports that the observed state has changed, so that the agent runs its decision loop soon. */
  changed(): void;
  log(event: AgentEvent): void;
}
