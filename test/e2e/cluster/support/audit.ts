import { join } from 'node:path';
import { DATA_DIR } from '../../../../src/contract/paths.js';
import { MEMBER_REDIS_PORT, REDIS_PORT } from '../../../../src/contract/ports.js';
import { isAtLeast } from '../../../../src/contract/versions/version.js';
import { AOF_DIR, MANIFEST } from '../../../../src/redis/aof-manifest.js';
import type { Endpoint } from '../../../../src/redis/endpoint.js';
import { ADMIN_USER } from '../../../../src/redis/internal-users.js';
import { PROGRAMS } from '../../../integration/mover/support/plain-server.js';
import { type AuditedServer, audit, problemsOf } from '../../../support/audit/audit.js';
import type { Deployment } from './deployment.js';
import type { Secret } from './objects.js';

const FOLDER = `${DATA_DIR}/redis/${AOF_DIR}`;
const COPY_TIMEOUT_MS = 300_000;
/** A port forward is slow, so larger data is sampled. */
const MAX_KEYS = 30_000;

/** Audits the copies of a healthy topology on the cluster. Returns the differences, and every copy that could not be audited. */
export async function auditProblems(deployment: Deployment): Promise<string[]> {
  const { kubectl, manifest } = deployment;
  const [password, tls] = await Promise.all([deployment.adminPassword(), tlsOf(deployment)]);
  const program = localProgram(manifest.setting('ENGINE') ?? 'redis', await deployment.engineVersion());
  using forwards = new DisposableStack();
  const serverOf = async (pod: string): Promise<AuditedServer> => {
    const { spec } = JSON.parse(await kubectl.run(['get', 'pod', pod, '-o', 'json']));
    const isRelayed = JSON.stringify(spec).includes(`"containerPort":${MEMBER_REDIS_PORT}`);
    const { port } = forwards.use(await kubectl.forward(pod, isRelayed ? MEMBER_REDIS_PORT : REDIS_PORT));
    const read = (path: string) => kubectl.exec(pod, 'redis', ['cat', path]);
    const copyTo = async (folder: string) => {
      const listed = await read(`${FOLDER}/${MANIFEST}`);
      await kubectl.run(['cp', '-c', 'redis', `${pod}:${FOLDER}`, join(folder, AOF_DIR)], { timeout: COPY_TIMEOUT_MS });
      if (listed !== (await read(`${FOLDER}/${MANIFEST}`))) throw new Error('the manifest has changed');
    };
    return {
      name: pod,
      endpoint: { host: '127.0.0.1', port, user: ADMIN_USER, password, tls },
      files: async (info) => ({ program, configuration: await read(String(info.get('config_file'))), copyTo }),
    };
  };
  const servers: AuditedServer[] = [];
  for (const pod of manifest.serverNames) servers.push(await serverOf(pod));
  return problemsOf(await audit(servers, { maxKeys: MAX_KEYS }));
}

/** Returns the installed engine of this version, or else the newest of its kind. */
function localProgram(kind: string, version: string): string {
  const versionOf = ({ name }: { name: string }) => name.slice(kind.length + 1);
  const installed = PROGRAMS.filter(({ name }) => name.startsWith(kind));
  const newestFirst = installed.toSorted((one, other) => (isAtLeast(versionOf(one), versionOf(other)) ? -1 : 1));
  const program = installed.find((one) => versionOf(one) === version) ?? newestFirst[0];
  if (!program) throw new Error(`The audit needs ${kind}-server ${version} on the PATH or in ENGINES.`);
  return program.path;
}

async function tlsOf({ kubectl, manifest }: Deployment): Promise<Endpoint['tls']> {
  if (manifest.tls === undefined) return undefined;
  const { data = {} } = await kubectl.get<Secret>('secret', manifest.tls);
  const [ca, cert, key] = ['ca.crt', 'tls.crt', 'tls.key'].map((file) => Buffer.from(data[file] ?? '', 'base64'));
  return { ca, cert, key };
}
