import type { Construct } from 'constructs';
import { objectNames } from '../../../contract/names.js';
import { AGENT_PORT } from '../../../contract/ports.js';
import {
  USER_LIST_KEY,
  USERS_REVISION_ANNOTATION,
  type UserList,
  type UserSecretsPlan,
  userSecretName,
} from '../../../contract/users.js';
import { SecretJob } from '../../auth/generated-secret.js';
import { listedUsers, secretsOf } from '../../auth/password.js';
import { contentHash } from '../../kube/json.js';
import { addConfigMap, metadata, type PartProps } from '../../kube/objects.js';
import { tlsSecretOf } from '../../tls/tls.js';
import { applicationRules } from '../acl.js';
import { aclPropsOf, hasUserSecrets, sentinelPods, serverPods } from '../members.js';
import type { TopologySettings } from '../settings.js';

/** Adds the ConfigMap with the applications' users. It exists without users too, so that the first one restarts no pod. */
export function addUserList(scope: Construct, settings: TopologySettings, part: PartProps): void {
  const list = userListOf(settings);
  const annotations = { ...part.annotations, [USERS_REVISION_ANNOTATION]: list.revision };
  const meta = metadata({ ...part, annotations }, objectNames(settings.name).users);
  addConfigMap(scope, 'Users', meta, { data: { [USER_LIST_KEY]: `${JSON.stringify(list, undefined, 2)}\n` } });
}

/** Adds the Job that gives each user a Secret with only its password and the CA. */
export function addUserSecrets(scope: Construct, settings: TopologySettings, part: PartProps, image: string): void {
  if (!hasUserSecrets(settings)) return;
  const { name: topology, auth, tls } = settings;
  const certificate = tls && tlsSecretOf(topology, tls);
  const runningPods = settings.stopped ? [] : [...serverPods(settings), ...sentinelPods(settings)];
  const plan: UserSecretsPlan = {
    users: listedUsers(topology, auth).map(({ name, secret }) => ({
      name,
      secret: userSecretName(topology, name),
      password: secret,
    })),
    ca: certificate && { name: certificate.name, key: certificate.keys.ca },
    agents: [...new Set(runningPods)].map((host) => ({ host, port: AGENT_PORT })),
  };
  const sources = [...plan.users.map(({ password }) => password), ...(plan.ca ? [plan.ca] : [])];
  new SecretJob(scope, 'UserSecrets', {
    ...part,
    name: objectNames(topology).userSecrets,
    writes: plan.users.map(({ secret }) => secret),
    reads: [...new Set(sources.map(({ name }) => name))],
    task: { USER_SECRETS: JSON.stringify(plan) },
    image,
    resources: settings.resources.jobs,
  });
}

function userListOf(settings: TopologySettings): UserList {
  const { name: topology, auth } = settings;
  const { servers } = secretsOf(topology, auth);
  const listed = listedUsers(topology, auth);
  const acl = aclPropsOf(settings);
  const { defaultUser = auth.users ? 'drained' : 'open' } = auth;
  const content: Omit<UserList, 'revision'> = {
    defaultUser: defaultUser === 'used' ? 'open' : defaultUser,
    passwordKey: servers?.key,
    users: (auth.users ?? []).map((user, index) => {
      const secret = listed[index]?.secret;
      const passwordKey = secret?.name === servers?.name ? secret?.key : undefined;
      return { name: user.name, passwordKey, rules: applicationRules(user, acl) };
    }),
  };
  return { revision: `users-${contentHash(content)}`, ...content };
}
