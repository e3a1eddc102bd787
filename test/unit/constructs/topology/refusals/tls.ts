import { Duration } from 'cdk8s';
import { Tls } from '../../../../../src/index.js';
import type { Refusal } from './refusal.js';

const issuer = { name: 'ca' };
const namespace = 'caches';

export const TLS: readonly Refusal[] = [
  {
    fault: 'an invalid TLS Secret name',
    props: { tls: Tls.fromSecret('My_Secret') },
    path: ['tls', 'secret', 'name'],
    message: /got 'My_Secret'/,
  },
  {
    fault: 'an invalid TLS Secret key',
    props: { tls: Tls.fromSecret('cache', { keys: { ca: 'a/b' } }) },
    path: ['tls', 'secret', 'keys', 'ca'],
    message: /got 'a\/b'/,
  },
  {
    fault: 'an invalid issuer name',
    props: { namespace, tls: Tls.certManager({ issuer: { name: 'A B' } }) },
    path: ['tls', 'certManager', 'issuer', 'name'],
    message: /Issuer or ClusterIssuer/,
  },
  {
    fault: 'a cert-manager certificate without a namespace',
    props: { tls: Tls.certManager({ issuer }) },
    path: ['tls', 'certManager'],
    message: /'namespace' must be set if 'tls.certManager'/,
  },
  {
    fault: 'a certificate duration below one hour',
    props: { namespace, tls: Tls.certManager({ issuer, duration: Duration.minutes(30) }) },
    path: ['tls', 'certManager', 'duration'],
    message: /at least 1h.* got '1800 s'/,
  },
  {
    fault: 'a renewBefore longer than the duration',
    props: { namespace, tls: Tls.certManager({ issuer, duration: Duration.hours(2), renewBefore: Duration.hours(3) }) },
    path: ['tls', 'certManager', 'renewBefore'],
    message: /less than 'duration'/,
  },
];
