import { Engine, Network, Persistence } from '../../../../../src/index.js';
import type { Refusal } from './refusal.js';

export const NAMES: readonly Refusal[] = [
  {
    fault: 'a name in capitals',
    props: { name: 'Cache' },
    path: ['name'],
    message: /lower-case letters, .* got 'Cache'/,
  },
  {
    fault: 'a name that begins with a digit',
    props: { name: '1cache' },
    path: ['name'],
    message: /begins with a letter/,
  },
  {
    fault: 'a name too long for its suffixes',
    props: { name: 'a'.repeat(41) },
    path: ['name'],
    message: /at most 39/,
  },
  {
    fault: 'a namespace with a dot',
    props: { namespace: 'my.caches' },
    path: ['namespace'],
    message: /got 'my\.caches'/,
  },
  {
    fault: 'a master name with a space',
    props: { masterName: 'my master' },
    path: ['masterName'],
    message: /got 'my master'/,
  },
  {
    fault: 'a cluster domain with a trailing dot',
    props: { clusterDomain: 'cluster.local.' },
    path: ['clusterDomain'],
    message: /without a trailing dot/,
  },
  {
    fault: 'an invalid storage class name',
    props: { persistence: Persistence.appendOnly({ storageClass: 'Fast SSD' }) },
    path: ['persistence', 'storageClass'],
    message: /name of a StorageClass/,
  },
  {
    fault: 'a pattern for namespaces',
    props: { network: Network.clients({ namespaces: ['shop', 'team-*'] }) },
    path: ['network', 'clients', 'namespaces', 1],
    message: /got 'team-\*'/,
  },
  {
    fault: 'a label that the selectors use',
    props: { labels: { 'app.kubernetes.io/name': 'x' } },
    path: ['labels', 'app.kubernetes.io/name'],
    message: /selectors/,
  },
  {
    fault: 'a label with a bad key',
    props: { labels: { 'a b': 'x' } },
    path: ['labels', 'a b'],
    message: /valid Kubernetes keys/,
  },
  {
    fault: 'a label with a bad value',
    props: { labels: { contact: 'shop@example.com' } },
    path: ['labels', 'contact'],
    message: /make it an annotation/,
  },
  {
    fault: 'an annotation with a bad key',
    props: { annotations: { '/x': 'y' } },
    path: ['annotations', '/x'],
    message: /valid Kubernetes keys/,
  },
  {
    fault: 'an unknown eviction policy',
    props: { maxmemoryPolicy: 'lru' as never },
    path: ['maxmemoryPolicy'],
    message: /one of noeviction, .* got 'lru'/,
  },
  {
    fault: 'more I/O threads than requested CPUs',
    props: { ioThreads: 4, resources: { redis: { cpu: '3500m' } } },
    path: ['ioThreads'],
    message: "CPU request of 3500m, got 4. Set 'resources: { redis: { cpu: 4 } }'",
  },
  {
    fault: 'no I/O thread',
    props: { ioThreads: 0 },
    path: ['ioThreads'],
    message: "from 1 to 128, got '0'",
  },
  {
    fault: 'a policy of a newer Redis',
    props: { maxmemoryPolicy: 'allkeys-lrm', engine: Engine.redis('8.5.9') },
    path: ['maxmemoryPolicy'],
    message: 'got allkeys-lrm. Use allkeys-lru, or switch to redis 8.6.0 or newer.',
  },
  {
    fault: 'a policy of Redis with Valkey',
    props: { maxmemoryPolicy: 'volatile-lrm', engine: Engine.valkey() },
    path: ['maxmemoryPolicy'],
    message: /supported by valkey [\d.]+, got volatile-lrm/,
  },
];
