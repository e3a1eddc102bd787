import { ReadContext } from '../../constructs/schema/read-context.js';
import { topologyKeys } from '../../constructs/topology/keys.js';
import type { NamedProps } from '../../constructs/topology/props.js';
import { Topology, type TopologySettings } from '../../constructs/topology/settings.js';
import type { KeyPath, TopologyDraft } from './draft.js';

/** How many times `finalize` may validate the draft and drop invalid values. The limit prevents an endless loop. */
const MAX_ROUNDS = 100;

/**
 * Makes the draft a valid, minimal topology. Values that fail validation are dropped and reported with the validation
 * message. Values that equal the defaults are then removed.
 */
export function finalize(draft: TopologyDraft, name: string): TopologySettings {
  for (let round = 0; round < MAX_ROUNDS; round++) {
    const { settings, errors } = validate(draft.topology(), name);
    if (settings) return withoutDefaults(draft, name, settings);
    for (const { path, message } of errors) {
      if (path[0] === 'name') throw new Error(message);
      const keyPath = nearest(draft, path);
      if (keyPath === undefined) continue;
      draft.drop(keyPath, `not valid in a topology: ${message}`);
      // Keep a feature enabled if its last setting was dropped.
      const feature = FEATURE_KEYS.find((one) => keyPath.startsWith(`${one}.`));
      if (feature !== undefined && !draft.paths.some((one) => one.startsWith(feature))) draft.setDefault(feature, true);
    }
  }
  throw new Error('The values could not be converted to a valid topology. This is a bug in the converter.');
}

/** The topology keys that accept either `true` or an object of settings. */
const FEATURE_KEYS = ['access.master', 'access.read', 'metrics.rules'];

interface Validation {
  readonly settings?: TopologySettings;
  readonly errors: readonly { readonly path: readonly PropertyKey[]; readonly message: string }[];
}

function validate(topology: object, name: string): Validation {
  const context = ReadContext.begin();
  const props = { ...topologyKeys.read(topology, context), name } as NamedProps;
  if (context.errors.length > 0) {
    return { errors: context.errors.map(({ path, message }) => ({ path, message: `'${path.join('.')}' ${message}` })) };
  }
  const { settings, violations = [] } = Topology.resolve(props);
  return { settings, errors: violations };
}

/** Returns the draft's key that best matches the path of a validation error. Falls back to the draft's last key. */
function nearest(draft: TopologyDraft, path: readonly PropertyKey[]): KeyPath | undefined {
  for (let length = path.length; length > 0; length--) {
    const part = path.slice(0, length).join('.');
    const found =
      draft.paths.find((keyPath) => keyPath === part) ?? draft.paths.find((keyPath) => keyPath.startsWith(`${part}.`));
    if (found !== undefined) return found;
  }
  return draft.paths.at(-1);
}

function withoutDefaults(draft: TopologyDraft, name: string, settings: TopologySettings): TopologySettings {
  const whole = JSON.stringify(settings);
  for (const keyPath of [...draft.paths].reverse()) {
    const { settings: without } = validate(draft.topology(keyPath), name);
    if (without && JSON.stringify(without) === whole) draft.drop(keyPath);
  }
  return settings;
}
