import { RCLONE_IMAGE } from '../../../../src/constructs/kube/images.js';
import { provideImages } from './images.js';
import type { Kubectl } from './kubectl.js';
import { isReady, type KubeObject, type Pod } from './objects.js';
import { Pending, until } from './wait.js';

const PORT = 9000;
const KEY = 'key';
const SECRET = 'secret';

/** Returns an `rclone.conf` whose remote `s3` is the S3 server of this namespace. It works from any namespace. */
export const rcloneConfig = ({ namespace }: Kubectl) => `[s3]
type = s3
provider = Rclone
endpoint = http://store.${namespace}.svc.cluster.local:${PORT}
access_key_id = ${KEY}
secret_access_key = ${SECRET}
`;

/** Starts an S3 server with a bucket named `bucket`. */
export async function startStore(kubectl: Kubectl): Promise<void> {
  await provideImages([RCLONE_IMAGE]);
  const labels = { store: 'yes' };
  const serve = `mkdir -p /data/bucket && exec rclone serve s3 --auth-key ${KEY},${SECRET} --addr :${PORT} --dir-cache-time 1ms /data`;
  const user = { runAsNonRoot: true, runAsUser: 1000, runAsGroup: 1000 };
  const pod = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'store', labels },
    spec: {
      securityContext: { ...user, fsGroup: 1000, seccompProfile: { type: 'RuntimeDefault' } },
      containers: [
        {
          name: 'store',
          image: RCLONE_IMAGE,
          command: ['/bin/sh', '-c', serve],
          env: [{ name: 'HOME', value: '/data' }],
          securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: ['ALL'] } },
          volumeMounts: [{ name: 'data', mountPath: '/data' }],
        },
      ],
      volumes: [{ name: 'data', emptyDir: {} }],
    },
  };
  const service = { metadata: { name: 'store' }, spec: { selector: labels, ports: [{ port: PORT }] } };
  await kubectl.create([{ apiVersion: 'v1', kind: 'Service', ...service }, pod] as KubeObject[]);
  await until('the store', 60, async () =>
    isReady(await kubectl.get<Pod>('pod', 'store')) ? true : new Pending('it is not ready'),
  );
}
