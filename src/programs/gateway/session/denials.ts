import type { DeniedClient } from '../../../contract/relay.js';

/** Matches the start of a reply with which the server denies a login, a command, a key or a channel. */
const DENIAL = /^-(NOPERM|WRONGPASS) /;
const MAX_CLIENTS = 64;

/** The clients that the server has denied last. The server's own `ACL LOG` has only the relay's address. */
export class Denials {
  private readonly latest = new Map<string, DeniedClient>();

  /** Records the client if these replies start with a denial. */
  review(replies: string, client: { readonly host: string; readonly credentials?: readonly string[] }): void {
    const code = replies.startsWith('-') ? DENIAL.exec(replies)?.[1] : undefined;
    if (code === undefined) return;
    const { host } = client;
    const user = code === 'NOPERM' ? (client.credentials?.[0] ?? 'default') : undefined;
    const key = `${host} ${user}`;
    this.latest.delete(key);
    this.latest.set(key, { host, user, at: Date.now() });
    if (this.latest.size > MAX_CLIENTS) this.latest.delete(this.latest.keys().next().value as string);
  }

  list(): DeniedClient[] {
    return [...this.latest.values()];
  }
}
