import { isIP } from 'node:net';
import { hasFormat } from '../../schema/tokens.js';
import type { Violation } from '../../schema/violation.js';
import type { AccessSettings } from './access.js';
import { ADDRESS, type ExternalSettings } from './external.js';
import type { NamingSettings } from './naming.js';
import type { StandbySettings } from './standby.js';
import type { TlsSettings } from './tls.js';

/** The second half of the fix for each connection that would leave the cluster unencrypted. */
export const ALLOW_PLAIN_TEXT = "or set 'allowPlainText: true' if that network is private";

/** Whether a Service of this type can be reached from outside the cluster. */
export function isExposed(type: string | undefined): boolean {
  return type === 'LoadBalancer' || type === 'NodePort';
}

/** Whether connections from outside the cluster are encrypted, or need not be. A transition still accepts plain text. */
export function mayBeExposed({ tls, allowPlainText = false }: TlsSettings): boolean {
  return allowPlainText || (tls !== undefined && tls.transition === undefined);
}

export function* plainTextRules(
  settings: TlsSettings & AccessSettings & StandbySettings & ExternalSettings & NamingSettings,
): Generator<Violation> {
  const { tls, allowPlainText, access, standbyOf } = settings;
  const refusal = (path: string[], fix: string): Violation => ({
    path,
    message: `'${path.join('.')}' would send passwords and data out of the cluster unencrypted. ${fix}, ${ALLOW_PLAIN_TEXT}.`,
  });
  const fix = tls ? "Finish 'tls.transition' first" : "Set 'tls'";
  if (!mayBeExposed(settings)) {
    for (const name of ['master', 'read'] as const)
      if (isExposed(access[name]?.type)) yield refusal(['access', name], fix);
    if (access.external) yield refusal(['access', 'external'], fix);
    if (standbyOf) yield refusal(['standbyOf'], standbyOf.tls ? fix : `${fix}, and add 'standbyOf.tls'`);
  } else if (standbyOf && !standbyOf.tls && !allowPlainText) {
    yield refusal(['standbyOf'], "Set 'standbyOf.tls'");
  }
  for (const prop of ['migrateFrom', 'migrateTo'] as const) {
    const other = settings[prop];
    if (!other || other.tls || allowPlainText) continue;
    const addresses = other.server === undefined ? other.sentinels : [other.server];
    // A malformed address has its own error, and may be a URL with a password.
    const outside = addresses.find((address) => hasFormat(ADDRESS, address) && !isInCluster(address, settings));
    if (outside === undefined) continue;
    yield refusal(
      [prop],
      `If ${outside} is in the cluster, write it as SERVICE.NAMESPACE.svc. Otherwise, set '${prop}.tls'`,
    );
  }
}

/** Matches the usual top-level domains, which tell a host such as `redis.internal` from `SERVICE.NAMESPACE`. */
const TOP_LEVEL_DOMAIN =
  /\.(com|net|org|io|biz|edu|gov|cloud|consul|internal|intra|intranet|corp|home|lan|local|localdomain|example|at|au|br|ch|cn|co|de|es|fr|in|jp|nl|pl|ru|se|uk)$/;

/** Whether an address, with an optional port, is certain to stay in the cluster. A token or an IP address may lead anywhere. */
function isInCluster(address: string, { clusterDomain, namespace }: NamingSettings): boolean {
  const host = address.toLowerCase().replace(/:[^:\]]*$/, '');
  if (host.endsWith('.svc') || host.endsWith(`.svc.${clusterDomain.toLowerCase()}`)) return true;
  if (isIP(host) !== 0) return host.startsWith('127.');
  if (namespace !== undefined && /^[^.]+(\.[^.]+)?\.([^.]+)$/.exec(host)?.[2] === namespace) return true;
  return /^[-a-z0-9]+(\.[-a-z0-9]+)?$/.test(host) && !TOP_LEVEL_DOMAIN.test(host);
}
