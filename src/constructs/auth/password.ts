import { ApiObject } from 'cdk8s';
import { Construct } from 'constructs';
import { withoutPruning } from '../../contract/gitops.js';
import { objectNames } from '../../contract/names.js';
import type { ContainerResources } from '../kube/container.js';
import { KubeSecret } from '../kube/k8s.js';
import { addObject, metadata, type PartProps } from '../kube/objects.js';
import type { DefaultUserSecrets, SecretKey } from '../kube/pod-set.js';
import type { Auth, AuthSource, ListedUser } from './auth.js';
import { GeneratedSecret } from './generated-secret.js';

export interface PasswordProps extends PartProps {
  readonly auth: Auth;
  /** The applications' ACL users. */
  readonly listed: readonly ListedUser[];
  /** The default image of the Job that generates the password. */
  readonly image: string;
  /** The resources of the Job that generates the password. */
  readonly resources: ContainerResources;
}

/**
 * The object that provides the password: a Secret, an ExternalSecret or a Job. Nothing is created for an existing
 * Secret.
 */
export class Password extends Construct {
  /** The Secrets from which pods read the passwords. */
  readonly secrets: DefaultUserSecrets;

  constructor(scope: Construct, id: string, props: PasswordProps) {
    super(scope, id);
    this.secrets = secretsOf(props.topology, props.auth);
    const { servers } = this.secrets;
    if (!servers) return;
    const { source } = props.auth;
    const { name, key } = servers;
    const userKeys = props.listed.flatMap(({ secret }) => (secret.name === name ? secret.key : []));
    // Passwords are never pruned. That includes an ExternalSecret, whose Secret would be deleted with it.
    const meta = { ...metadata(props, name, 'secret'), annotations: withoutPruning(props.annotations) };
    switch (source.kind) {
      case 'none':
      case 'secret':
        break;
      case 'literal':
        addObject(this, 'Resource', KubeSecret, {
          metadata: meta,
          type: 'Opaque',
          stringData: Object.fromEntries([key, ...userKeys].map((each) => [each, source.password])),
        });
        break;
      case 'external':
        new ApiObject(this, 'Resource', {
          apiVersion: 'external-secrets.io/v1',
          kind: 'ExternalSecret',
          metadata: meta,
          spec: externalSecret(source, name, key, userKeys),
        });
        break;
      case 'generated':
        this.node.defaultChild = new GeneratedSecret(this, 'Generated', {
          ...props,
          secretName: name,
          secretKey: key,
          additionalKeys: userKeys,
          length: source.length,
        });
    }
  }
}

/** Returns the application users, each with the Secret key of its password. */
export function listedUsers(topology: string, auth: Auth): ListedUser[] {
  const servers = secretOf(topology, auth.source);
  if (!servers || !auth.users) return [];
  return auth.users.map(({ name, secret = {} }) => {
    const { name: secretName = servers.name, key = secret.name === undefined ? name : 'password' } = secret;
    // The Secret of a literal password is in the manifests, and cdk8s cannot write a key called `constructor`.
    const isUnwritable = key === 'constructor' && auth.source.kind === 'literal' && secretName === servers.name;
    return { name, secret: { name: secretName, key: isUnwritable ? `${key}-password` : key } };
  });
}

export function secretsOf(topology: string, { source, sentinels }: Auth): DefaultUserSecrets {
  const servers = secretOf(topology, source);
  // A Secret that the user provides may lack the key. The pods then start anyway, and log what is missing.
  const others = sentinels?.secret && { ...sentinels.secret, optional: true };
  return { servers, sentinels: sentinels ? others : servers };
}

/**
 * Returns the Secret key with the servers' password. A Secret that the user provides is marked as optional, so that
 * pods start without it and log that it is missing. A Secret that the topology creates is required, so pods wait for
 * it.
 */
function secretOf(topology: string, source: AuthSource): SecretKey | undefined {
  const names = objectNames(topology);
  if (source.kind === 'none') return undefined;
  if (source.kind === 'secret') return { name: source.name ?? names.secret, key: source.key, optional: true };
  const name = source.kind === 'external' ? names.externalSecret : names.secret;
  return { name, key: 'password', optional: false, isGenerated: source.kind === 'generated' };
}

/**
 * Returns the spec of the ExternalSecret. Defaults are written out, so that GitOps tools see no drift.
 * @see https://external-secrets.io/latest/api/externalsecret/
 */
function externalSecret(
  source: Extract<AuthSource, { kind: 'external' }>,
  name: string,
  key: string,
  userKeys: readonly string[],
) {
  const { store, remoteKey, property, refreshInterval } = source;
  const remoteRef = (from: string | undefined) => ({
    key: remoteKey,
    property: from,
    conversionStrategy: 'Default',
    decodingStrategy: 'None',
    metadataPolicy: 'None',
  });
  return {
    refreshInterval: `${refreshInterval?.toSeconds() ?? 3600}s`,
    secretStoreRef: { name: store.name, kind: store.kind ?? 'SecretStore' },
    target: { name, creationPolicy: 'Owner', deletionPolicy: 'Retain' },
    data: [
      { secretKey: key, remoteRef: remoteRef(property) },
      // The entry in the secret store has one property for each user's password, named like the user's Secret key.
      ...userKeys.map((each) => ({ secretKey: each, remoteRef: remoteRef(each) })),
    ],
  };
}
