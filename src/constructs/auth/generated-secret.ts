import program from 'program:programs/create-secret/main.ts';
import { Construct } from 'constructs';
import { RECREATED_BY_FLUX } from '../../contract/gitops.js';
import { labels } from '../../contract/names.js';
import { PROGRAM_DIR } from '../../contract/paths.js';
import { type ContainerResources, container, NAMESPACE_VARIABLE, variables } from '../kube/container.js';
import { contentHash } from '../kube/json.js';
import { KubeJob, KubeRole, KubeRoleBinding } from '../kube/k8s.js';
import { addObject, addServiceAccount, addWorkload, metadata, type PartProps } from '../kube/objects.js';
import { IGNORE_DISRUPTIONS, NODE_USER, podTemplate } from '../kube/pod-template.js';
import { addProgram, configMapsVolume } from '../kube/program.js';

const PROGRAM_FILE = 'create-secret.cjs';
/** The directory in which Kubernetes mounts the ServiceAccount token. */
const ACCOUNT_DIR = '/var/run/secrets/kubernetes.io/serviceaccount';

interface SecretJobPartProps extends PartProps {
  /** An image with Node.js 26 or newer. */
  readonly image: string;
  readonly resources: ContainerResources;
}

export interface SecretJobProps extends SecretJobPartProps {
  /** The name of the ServiceAccount and the Role, and the prefix of the Job's name. */
  readonly name: string;
  /** The Secrets that the Job reads and changes. */
  readonly writes: readonly string[];
  /** The other Secrets that the Job reads. @default - none */
  readonly reads?: readonly string[];
  /** The variables that describe the Job's task. */
  readonly task: Readonly<Record<string, string | number>>;
}

/**
 * A Job that writes Secrets. If another application has a Secret of such a name, the Job fails.
 *
 * Its ServiceAccount may create any Secret in the namespace, because RBAC cannot restrict `create` to a name. The
 * ServiceAccount can read only the named Secrets. The Secrets have no owner, so they outlive the topology, like the volumes.
 */
export class SecretJob extends Construct {
  constructor(scope: Construct, id: string, props: SecretJobProps) {
    super(scope, id);
    const { name: account, writes, reads = [] } = props;
    const common = metadata(props, account, 'secret');
    const secrets = { apiGroups: [''], resources: ['secrets'] };

    addServiceAccount(this, 'Account', common);
    addObject(this, 'Role', KubeRole, {
      metadata: common,
      rules: [
        { ...secrets, verbs: ['create'] },
        { ...secrets, resourceNames: [...writes], verbs: ['get', 'patch'] },
        ...(reads.length > 0 ? [{ ...secrets, resourceNames: [...reads], verbs: ['get'] }] : []),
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

export interface GeneratedSecretPartProps extends SecretJobPartProps {
  readonly secretName: string;
  readonly secretKey: string;
  /** Additional keys, each of which gets its own random password. @default - none */
  readonly additionalKeys?: readonly string[];
  /** The number of characters in each password. Each character holds 6 random bits. @default 43 */
  readonly length?: number;
}

/** A Job that creates a Secret with random passwords. If the Secret exists, the Job only adds the missing keys. */
export class GeneratedSecret extends SecretJob {
  constructor(scope: Construct, id: string, props: GeneratedSecretPartProps) {
    const { secretName, secretKey, additionalKeys = [], length = 43 } = props;
    const task = {
      SECRET_NAME: secretName,
      SECRET_KEY: [secretKey, ...additionalKeys].join(' '),
      PASSWORD_LENGTH: length,
    };
    super(scope, id, { ...props, name: secretName, writes: [secretName], task });
  }
}

function template(props: SecretJobProps, account: string, config: readonly string[]) {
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
          ...variables(props.task),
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
