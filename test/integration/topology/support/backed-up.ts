import { Rehearsal } from '../../../../src/cli/rehearse/rehearsal.js';
import type { RedisSentinelProps } from '../../../../src/constructs/topology/props.js';
import { AGENT_PORT } from '../../../../src/contract/ports.js';
import { SentinelSource } from '../../../../src/programs/backup/take.js';
import { closeAfterTest } from '../../../support/test-cleanup.js';
import { objectsOf } from './rehearsed.js';

const BACKUP_LOGIN = { user: 'backup', password: 'only for backups' } as const;

/** Starts a topology with `backup`, and connects to it as a backup pod does, without the topology's password. */
export async function backedUpRehearsal(props: RedisSentinelProps = {}) {
  const objects = objectsOf({ ...props, backup: { schedule: '0 3 * * *', to: 's3:bucket' } });
  const stringData = { password: BACKUP_LOGIN.password };
  const secret = { apiVersion: 'v1', kind: 'Secret', metadata: { name: 'cache-backup-auth' }, stringData };
  const rehearsal = await Rehearsal.create([...objects, secret], {});
  closeAfterTest(rehearsal);
  rehearsal.start();
  const master = await rehearsal.healthy();
  const { masterName, sentinels, sentinelPort, serverPort, addressOf } = rehearsal.endpoints;
  const source = new SentinelSource({
    masterName,
    sentinels: sentinels.map((pod) => ({ host: addressOf(pod), port: sentinelPort })),
    serverPort,
    agentPort: AGENT_PORT,
    login: () => BACKUP_LOGIN,
  });
  return { rehearsal, master, source };
}
