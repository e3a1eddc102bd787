import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import ask from './scripts/ask.sh';
import askSentinel from './scripts/ask-sentinel.sh';
import busy from './scripts/busy.sh';
import damage from './scripts/damage.sh';
import empty from './scripts/empty.sh';
import fill from './scripts/fill.sh';
import fillDisk from './scripts/fill-disk.sh';
import fillSet from './scripts/fill-set.sh';
import freeDisk from './scripts/free-disk.sh';
import killAtSwitchover from './scripts/kill-at-switchover.sh';
import leftovers from './scripts/leftovers.sh';
import pause from './scripts/pause.sh';
import poorNetwork from './scripts/poor-network.sh';
import putAside from './scripts/put-aside.sh';

/** Scripts that run in a pod of the topology. */
export const IN_POD = {
  'ask.sh': ask,
  'ask-sentinel.sh': askSentinel,
  'damage.sh': damage,
  'empty.sh': empty,
  'fill.sh': fill,
  'fill-disk.sh': fillDisk,
  'fill-set.sh': fillSet,
  'free-disk.sh': freeDisk,
  'leftovers.sh': leftovers,
  'put-aside.sh': putAside,
};

/** Scripts that run in a node agent, with a container ID as their first argument. */
export const ON_NODE = {
  'kill-at-switchover.sh': killAtSwitchover,
  'pause.sh': pause,
  'poor-network.sh': poorNetwork,
};

/** Scripts that run in a separate pod. */
export const IN_OTHER_POD = { 'busy.sh': busy };

/** Programs that run in the client pod. */
export const IN_CLIENT = {
  'crowd.cjs': readFileSync(join(import.meta.dirname, 'scripts/crowd.cjs'), 'utf8'),
  'deaf-client.cjs': readFileSync(join(import.meta.dirname, 'scripts/deaf-client.cjs'), 'utf8'),
};
