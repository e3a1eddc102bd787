import type { DiffRule, RuleFinding } from './finding.js';
import type { TopologyManifest } from './topology-manifest.js';

export const RESTORE_IN_PLACE = 'To replace the data of a running topology, run `cdkrs restore`';

const LOADS_NOTHING: RuleFinding = {
  kind: 'danger',
  message:
    '`restore` and `migrateFrom` only load data into a new topology. The existing topology keeps its data, and nothing is loaded',
  advice: `To load the data, create a topology with another name. ${RESTORE_IN_PLACE}`,
};

/**
 * The `diff` rules for the keys that connect a topology to another copy of its data. The manifests do not show which
 * side accepts writes, so the removal of such a key is always reported as dangerous.
 */
export const DATA_SOURCES: readonly DiffRule[] = [
  {
    area: 'topology',
    field: 'agent STANDBY',
    read: (topology) => topology.setting('STANDBY'),
    describe: (to) => {
      if (to === 'yes') return 'The topology becomes one site of an active-standby pair';
      const risk =
        to === 'no'
          ? 'The site leaves its pair. If the other site is promoted later, both sites accept writes. A standby stays read-only'
          : '`standbyOf` is removed. The servers of an active site refuse to start without it, and a standby stops receiving data. A site that has lost its volumes starts empty and accepts writes';
      const advice = 'First make this site the active one, and uninstall the other site. Then keep `standbyOf: none`';
      return { kind: 'danger', message: risk, advice: `${advice}. See docs/disaster-recovery.md#remove-a-standby` };
    },
  },
  keyRule('migrateFrom', (topology) => moverDirection(topology) === 'from', LOADS_NOTHING, {
    message:
      'Before the cutover, the topology then stays read-only. After it, the source is no longer kept in sync or read-only, so you cannot roll back',
    advice: 'Apply this only after the cutover. See docs/migration.md#finish-the-migration',
  }),
  keyRule('migrateTo', (topology) => moverDirection(topology) === 'to', 'A mover copies the data to `migrateTo`', {
    message:
      'Before the cutover, the target then stops receiving writes. After it, this topology stays read-only with outdated data, and you cannot roll back',
    advice: 'To keep using this topology, roll back first. See docs/migration.md#migrate-out-of-a-topology',
  }),
  keyRule('restore', isRestored, LOADS_NOTHING, {
    message:
      'An unfinished restore can then leave the topology read-only. After a loss of all volumes, the topology starts empty instead of loading the backup',
    advice: 'You can keep `restore` in the file. Otherwise, first check with `cdkrs status` that it has finished',
  }),
];

function keyRule(
  key: string,
  isSet: (topology: TopologyManifest) => boolean,
  added: string | RuleFinding,
  removed: RuleFinding,
): DiffRule {
  return {
    area: 'topology',
    field: key,
    read: (topology) => (isSet(topology) ? 'set' : undefined),
    describe: (to) =>
      to ? added : { ...removed, kind: 'danger', message: `\`${key}\` is removed. ${removed.message}` },
  };
}

function moverDirection(topology: TopologyManifest): string | undefined {
  const [mover] = topology.workload('mover')?.spec.template.spec.containers ?? [];
  return mover?.env?.find(({ name }) => name === 'DIRECTION')?.value;
}

/** Whether the servers wait for data that neither a mover nor another site provides. Jobs are not read from a cluster. */
function isRestored(topology: TopologyManifest): boolean {
  return topology.setting('RECEIVE') === 'yes' && topology.setting('STANDBY') !== 'yes' && !moverDirection(topology);
}
