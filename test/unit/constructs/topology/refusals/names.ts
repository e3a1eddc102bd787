import { Engine, Network, Persistence } from '../../../../../src/index.js';
import type { Refusal } from './refusal.js';

export const NAMES: readonly Refusal[] = [
  {
    fault: 'a name in capitals',
    props: { name: 'Cache' },
    path: ['name'],
    says: /lower-case letters, .* got 'Cache'/,
  },
  {
    fault: 'a name that begins with a digit',
    props: { name: '1cache' },
    path: ['name'],
    says: /begins with a letter/,
  },
  {
    fault: 'a name too long for its suffixes',
    props: { name: 'a'.repeat(41) },
    path: ['name'],
    says: /at most 39/,
  },
  {
    fault: 'a namespace with a dot',
    props: { namespace: 'my.caches' },
    path: ['namespace'],
    says: /got 'my\.caches'/,
  },
  {
    fault: 'a master name with a space',
    props: { masterName: 'my master' },
    path: ['masterName'],
    says: /got 'my master'/,
  },
  {
    fault: 'a cluster domain with a trailing dot',
    props: { clusterDomain: 'cluster.local.' },
    path: ['clusterDomain'],
    says: /without a trailing dot/,
  },
  {
    fault: 'an invalid storage class name',
    props: { persistence: Persistence.appendOnly({ storageClass: 'Fast SSD' }) },
    path: ['persistence', 'storageClass'],
    says: /name of a StorageClass/,
  },
  {
    fault: 'a pattern for namespaces',
    props: { network: Network.clients({ namespaces: ['shop', 'team-*'] }) },
    path: ['network', 'clients', 'namespaces', 1],
    says: /got 'team-\*'/,
  },
  {
    fault: 'a label that the selectors use',
    props: { labels: { 'app.kubernetes.io/name': 'x' } },
    path: ['labels', 'app.kubernetes.io/name'],
    says: /selectors/,
  },
  {
    fault: 'a label with a bad key',
    props: { labels: { 'a b': 'x' } },
    path: ['labels', 'a b'],
    says: /valid Kubernetes keys/,
  },
  {
    fault: 'a label with a bad value',
    props: { labels: { contact: 'shop@example.com' } },
    path: ['labels', 'contact'],
    says: /make it an annotation/,
  },
  {
    fault: 'an annotation with a bad key',
    props: { annotations: { '/x': 'y' } },
    path: ['annotations', '/x'],
    says: /valid Kubernetes keys/,
  },
  {
    fault: 'an unknown eviction policy',
    props: { maxmemoryPolicy: 'lru' as never },
    path: ['maxmemoryPolicy'],
    says: /one of noeviction, .* got 'lru'/,
  },
  {
    fault: 'a policy of a newer Redis',
    props: { maxmemoryPolicy: 'allkeys-lrm', engine: Engine.redis('8.5.9') },
    path: ['maxmemoryPolicy'],
    says: 'got allkeys-lrm. Use allkeys-lru, or redis 8.6.0 or newer.',
  },
  {
    fault: 'a policy of Redis with Valkey',
    props: { maxmemoryPolicy: 'volatile-lrm', engine: Engine.valkey() },
    path: ['maxmemoryPolicy'],
    says: /supported by valkey [\d.]+, got volatile-lrm/,
  },
];
