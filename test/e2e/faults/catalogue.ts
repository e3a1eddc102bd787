import { CHANGES } from './catalogue/changes.js';
import { DISKS } from './catalogue/disks.js';
import { DISTURBANCES } from './catalogue/disturbances.js';
import { FILES } from './catalogue/files.js';
import { tightenedForDurable } from './catalogue/guarantees.js';
import { LARGE } from './catalogue/large.js';
import { NAMES } from './catalogue/names.js';
import { NEIGHBORS } from './catalogue/neighbors.js';
import { NODES } from './catalogue/nodes.js';
import { PODS } from './catalogue/pods.js';
import { SERVERS } from './catalogue/servers.js';
import { SIDECARS } from './catalogue/sidecars.js';
import { VOLUMES } from './catalogue/volumes.js';
import type { CatalogueFault } from './fault.js';

export const CATALOGUE: readonly CatalogueFault[] = [
  ...SERVERS,
  ...PODS,
  ...NODES,
  ...VOLUMES,
  ...DISKS,
  ...FILES,
  ...LARGE,
  ...SIDECARS,
  ...NAMES,
  ...NEIGHBORS,
  ...DISTURBANCES,
  ...CHANGES,
].map((fault) => ({ ...fault, promises: (facts) => tightenedForDurable(fault.promises(facts), facts) }));

export function faultNamed(name: string): CatalogueFault {
  const found = CATALOGUE.find((fault) => fault.name === name);
  if (!found) throw new Error(`there is no fault '${name}'; there are: ${CATALOGUE.map((f) => f.name).join(', ')}`);
  return found;
}
