import { GROUPS } from '../../../../constructs/topology/keys.js';
import { MAX_TOPOLOGY_NAME_LENGTH } from '../../../../contract/names.js';
import { GENERATED_MARK } from '../../../shared/dist.js';
import type { Values } from './values.js';

const QUANTITY = '^[0-9]+(\\.[0-9]+)?(m|k|Ki|M|Mi|G|Gi|T|Ti|P|Pi|E|Ei)?$';
const REGISTRY = { type: 'string', pattern: '^[A-Za-z0-9._:/-]*$' };

export function valuesText({ name, cpu, storage }: Values): string {
  return [
    `# ${GENERATED_MARK}. Override values with -f or --set, because synth overwrites this file.`,
    '# For all other settings, edit the topology file and run synth again, which validates them.',
    '',
    '# The prefix of every object name. Changing it creates a new topology with empty volumes.',
    `name: ${name}`,
    '',
    '# The registry to pull all images from, such as registry.example.com. If it is empty, global.imageRegistry is used.',
    'imageRegistry: ""',
    ...(Object.keys(cpu).length === 0
      ? []
      : [
          '',
          '# CPU resources by component. Memory is part of the server configuration, so set it in the topology file.',
          'resources:',
          ...Object.entries(cpu).flatMap(([component, containers]) => [
            `  ${component}:`,
            ...Object.entries(containers).flatMap(([container, kinds]) => [
              `    ${container}:`,
              ...Object.entries(kinds).map(([kind, amount]) => `      ${kind}: { cpu: ${amount} }`),
            ]),
          ]),
        ]),
    ...(Object.keys(storage).length === 0
      ? []
      : [
          '',
          '# Volume settings, which cannot be changed after installation. An empty className selects the default storage class.',
          'storage:',
          ...Object.entries(storage).map(
            ([component, { size, className }]) => `  ${component}: { size: ${size}, className: "${className}" }`,
          ),
        ]),
    '',
  ].join('\n');
}

/** The JSON schema of the chart's values. It makes Helm reject unknown keys instead of ignoring them. */
export function valuesSchema({ cpu, storage }: Values): object {
  const amount = { type: ['string', 'number'], pattern: QUANTITY };
  const own = {
    name: { type: 'string', pattern: '^[a-z]([-a-z0-9]*[a-z0-9])?$', maxLength: MAX_TOPOLOGY_NAME_LENGTH },
    imageRegistry: REGISTRY,
    // A parent chart's `condition: NAME.enabled` reads this value.
    enabled: { type: 'boolean' },
    resources: object(
      mapValues(cpu, (containers) =>
        object(
          mapValues(containers, (kinds) => object(mapValues(kinds, () => object({ cpu: amount, memory: MEMORY })))),
        ),
      ),
    ),
    storage: object(mapValues(storage, () => object({ size: amount, className: { type: 'string' } }))),
    // Helm passes a parent chart's `global` values to every subchart, so allow any key here.
    global: { type: 'object', properties: { imageRegistry: { ...REGISTRY, type: ['string', 'null'] } } },
  };
  return {
    $schema: 'http://json-schema.org/draft-07/schema#',
    $comment: `${GENERATED_MARK}.`,
    ...object({ ...refusals(), ...own }),
  };
}

const MEMORY = refused(
  'memory also determines settings in redis.conf: set `memory` or `resources` in the topology file, and run synth again',
);

/** Returns JSON schemas for keys that users may mistake for Helm values. Each rejects its key with an explanation. */
function refusals(): Record<string, object> {
  const keys = GROUPS.flatMap((group) => Object.keys(group.keys));
  const inFile = (key: string) =>
    refused(`\`${key}\` is not a Helm value: set it in the topology file, and run synth again`);
  const count = refused(
    'the number of servers is part of their configuration: set `servers` in the topology file, and run synth again',
  );
  return {
    ...Object.fromEntries(keys.map((key) => [key, inFile(key)])),
    namespace: refused('the namespace comes from the release: use helm --namespace'),
    replicas: count,
    replicaCount: count,
    servers: count,
  };
}

/**
 * Returns a JSON schema that rejects a key and explains why. The schema's only allowed value is the text of `reason`.
 * Helm's error message lists the allowed values, so the user sees the reason.
 */
function refused(reason: string): { readonly description: string; readonly enum: readonly string[] } {
  return { description: reason, enum: [reason] };
}

function object(properties: Readonly<Record<string, unknown>>): object {
  return { type: 'object', additionalProperties: false, properties };
}

function mapValues<T, U>(from: Readonly<Record<string, T>>, map: (value: T) => U): Record<string, U> {
  return Object.fromEntries(Object.entries(from).map(([key, value]) => [key, map(value)]));
}
