import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { NODE_IMAGE } from '../../../../src/constructs/kube/images.js';
import { clientLabels } from '../../../../src/contract/names.js';
import { IMAGES } from '../../../../src/contract/versions/images.js';
import type { KubeObject } from './objects.js';

const PROGRAM = readFileSync(join(import.meta.dirname, 'patient.cjs'), 'utf8');
const SECURE = { allowPrivilegeEscalation: false, capabilities: { drop: ['ALL'] } };
const POD = (user: number) => ({ runAsNonRoot: true, runAsUser: user, seccompProfile: { type: 'RuntimeDefault' } });

/** Returns a standalone Redis with two Services: `redis-master` for applications, and `redis-old` for the mover. */
export function sourceRedis(
  secret: { readonly name: string; readonly key: string },
  image: string = IMAGES.redis,
): KubeObject[] {
  const labels = { app: 'old-redis' };
  const service = (name: string) => ({
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name },
    spec: { selector: labels, ports: [{ name: 'redis', port: 6379, targetPort: 6379 }] },
  });
  return [service('redis-master'), service('redis-old'), plainRedis(labels.app, secret, image)] as KubeObject[];
}

/**
 * Returns the Deployment of a standalone Redis, whose pod has the label `app: NAME`.
 * @param options further arguments of redis-server
 */
export function plainRedis(
  name: string,
  secret: { readonly name: string; readonly key: string },
  image: string,
  options = '',
): KubeObject {
  const labels = { app: name };
  const start = `exec redis-server --requirepass "$REDIS_PASSWORD" --save "" --dir /tmp ${options}`;
  return {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name },
    spec: {
      selector: { matchLabels: labels },
      template: {
        metadata: { labels },
        spec: {
          securityContext: POD(999),
          containers: [
            {
              name: 'redis',
              image,
              command: ['sh', '-c', start],
              env: [{ name: 'REDIS_PASSWORD', valueFrom: { secretKeyRef: secret } }],
              readinessProbe: { tcpSocket: { port: 6379 }, periodSeconds: 1 },
              // Without a request, a busy node stalls the server, which a cutover counts as its pause.
              resources: { requests: { cpu: '100m' } },
              securityContext: SECURE,
            },
          ],
        },
      },
    },
  } as unknown as KubeObject;
}

/** Returns a Job that writes through the Service `redis-master` for this many seconds. */
export function applicationOf(
  topology: string,
  secret: { readonly name: string; readonly key: string },
  seconds: number,
): KubeObject {
  return {
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: { name: 'application' },
    spec: {
      backoffLimit: 0,
      template: {
        metadata: { labels: clientLabels(topology) },
        spec: {
          restartPolicy: 'Never',
          securityContext: POD(1000),
          containers: [
            {
              name: 'main',
              image: NODE_IMAGE,
              command: ['node', '-e', PROGRAM, String(seconds)],
              env: [
                { name: 'REDIS_HOST', value: 'redis-master' },
                { name: 'REDIS_PORT', value: '6379' },
                { name: 'REDIS_PASSWORD_FILE', value: '/password/password' },
              ],
              securityContext: SECURE,
              volumeMounts: [{ name: 'password', mountPath: '/password' }],
            },
          ],
          volumes: [
            { name: 'password', secret: { secretName: secret.name, items: [{ key: secret.key, path: 'password' }] } },
          ],
        },
      },
    },
  } as unknown as KubeObject;
}
