import program from 'program:programs/create-secret/main.ts';
import { Construct } from 'constructs';
import { RECREATED_BY_FLUX } from '../../contract/gitops.js';
import { labels } from '../../contract/names.js';
import { PROGRAM_DIR } from '../../contract/paths.js';
import { type ContainerResources, container, NAMESPACE_VARIABLE } from '../kube/container.js';
import { contentHash } from '../kube/json.js';
import { KubeJob, KubeRole, KubeRoleBinding } from '../kube/k8s.js';
import { addObject, addServiceAccount, addWorkload, metadata, type PartProps } from '../kube/objects.js';
import { IGNORE_DISRUPTIONS, NODE_USER, podTemplate } from '../kube/pod-template.js';
import { addProgram, configMapsVolume } from '../kube/program.js';

const PROGRAM_FILE = 'create-secret.cjs';
/** The directory in which Kubernetes mounts the ServiceAccount token. */
const ACCOUNT_DIR = '/var/run/secrets/kubernetes.io/serviceaccount';

export interface GeneratedSecretPartProps extends PartProps {
  readonly secretName: string;
  readonly secretKey: string;
  /** Additional keys, each of which gets its own random password. @default - none */
  readonly additionalKeys?: readonly string[];
  /** The number of characters in each password. Each character holds 6 random bits. @default 43 */
  readonly length?: number;
  /** An image with Node.js 26 or newer. */
  readonly image: string;
  readonly resources: ContainerResources;
}

/**
 * A Job that creates a Secret with random passwords. If the Secret exists, the Job only adds the missing keys. If another
 * application has a Secret of that name, the Job fails.
 *
 * Its ServiceAccount may create any Secret in the namespace, because RBAC cannot restrict `create` to a name. The
 * ServiceAccount can read only its own Secret. The Secret has no owner, so it outlives the topology, like the volumes.
 */
export class GeneratedSecret extends Construct {
  constructor(scope: Construct, id: string, props: GeneratedSecretPartProps) {
    super(scope, id);
    const account = props.secretName;
    const common = metadata(props, account, 'secret');

    addServiceAccount(this, 'Account', common);
    addObject(this, 'Role', KubeRole, {
      metadata: common,
      rules: [
        { apiGroups: [''], resources: ['secrets'], verbs: ['create'] },
        { apiGroups: [''], resources: ['secrets'], resourceNames: [props.secretName], verbs: ['get', 'patch'] },
      ],
    });
    addObject(this, 'RoleBinding', KubeRoleBinding, {
      metadata: common,
      roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'Role', name: account },
      subjects: [{ kind: 'ServiceAccount', name: account }],
    });
    const config = addProgram(this, 'Program', props, common, { file: PROGRAM_FILE, text: program });

    const spec = {
      // The API server or the RoleBinding may not be available yet when the Job starts.
      backoffLimit: 6,
      podFailurePolicy: IGNORE_DISRUPTIONS,
      template: template(props, account, config),
    };
    // A Job's template is immutable, so a changed spec creates a new Job. That Job adds any new keys.
    const name = `${account}-${contentHash(spec)}`;
    const annotations = { ...props.annotations, ...RECREATED_BY_FLUX };
    addWorkload(this, 'Resource', KubeJob, { ...common, name, annotations }, spec);
  }
}

function template(props: GeneratedSecretPartProps, account: string, config: readonly string[]) {
  const { secretKey, additionalKeys = [] } = props;
  return podTemplate({
    ...props,
    component: 'secret',
    user: NODE_USER,
    serviceAccount: account,
    token: true,
    restartPolicy: 'Never',
    containers: [
      container({
        name: 'create-secret',
        image: props.image,
        command: ['node', `${PROGRAM_DIR}/${PROGRAM_FILE}`],
        env: [
          NAMESPACE_VARIABLE,
          { name: 'SECRET_NAME', value: props.secretName },
          { name: 'SECRET_KEY', value: [secretKey, ...additionalKeys].join(' ') },
          { name: 'PASSWORD_LENGTH', value: String(props.length ?? 43) },
          { name: 'ACCOUNT_DIR', value: ACCOUNT_DIR },
          { name: 'LABELS', value: JSON.stringify({ ...props.labels, ...labels(props.topology, 'secret') }) },
        ],
        resources: props.resources,
        volumeMounts: [{ name: 'program', mountPath: PROGRAM_DIR, readOnly: true }],
      }),
    ],
    volumes: [configMapsVolume('program', config)],
  });
}
