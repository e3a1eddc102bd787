// Removes key names from a support bundle, because a name can be a session token or an email address.

import type { KeySize } from '../../contract/evidence.js';
import type { Observation } from '../status/observation.js';
import type { MeasuredPod } from './measure.js';

/** Matches the quoted name in an error of a migration or a restore. */
const QUOTED_KEY = /(?<=\bkey )"(?:[^"\\]|\\.)*"?/g;

/** Replaces each key name, pattern and channel with a label such as `key-1`. A key has the same label on all pods. */
export function withKeyLabels(pods: readonly MeasuredPod[]): MeasuredPod[] {
  const [labelKey, labelPattern, labelChannel] = [labeler('key'), labeler('pattern'), labeler('channel')];
  return pods.map(({ scan, server, ...pod }) => ({
    ...pod,
    denials: pod.denials.map(({ object: name, ...denial }) => {
      const label = denial.reason === 'channel' ? labelChannel : labelKey;
      return { ...denial, object: name === undefined || denial.reason === 'command' ? name : label({ name }).name };
    }),
    scan: scan && { ...scan, largest: scan.largest.map(labelKey), patterns: scan.patterns.map(labelPattern) },
    server: server && {
      ...server,
      slowLog: server.slowLog.map((entry) => ({ ...entry, key: entry.key && labelKey(entry.key) })),
    },
  }));
}

/** The labels are numbers instead of hashes, because a guessable name can be found from its hash. */
function labeler(prefix: string): <Named extends Pick<KeySize, 'name'>>(named: Named) => Named {
  const numbers = new Map<string, number>();
  return (named) => {
    if (!numbers.has(named.name)) numbers.set(named.name, numbers.size + 1);
    return { ...named, name: `${prefix}-${numbers.get(named.name)}` };
  };
}

/** Removes the names of the keys that a migration or a restore cannot copy. */
export function withoutRefusedKeys(observation: Observation): Observation {
  const { transfer } = observation;
  if (!transfer) return observation;
  return { ...observation, transfer: { ...transfer, text: transfer.text.replace(QUOTED_KEY, '(name omitted)') } };
}
