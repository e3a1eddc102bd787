import type { ServiceSpec } from 'kubernetes-types/core/v1.js';
import type { Labels } from '../../contract/labels.js';
import type { Resource } from './kubernetes.js';

export type Service = Resource<ServiceSpec>;

/** The label of a Service that `cutover --switch-service` has pointed at a topology. Its value is the topology's name. */
export const SWITCHED_LABEL = 'redis-sentinel.cdk8s.io/switched-to';

/** The annotation that holds a switched Service's {@link SwitchRecord} as JSON. */
export const SWITCH_ANNOTATION = 'redis-sentinel.cdk8s.io/switch';

export interface SwitchRecord {
  /** What a rollback restores. */
  readonly before: Pick<ServiceSpec, 'selector' | 'ports'>;
  /** The selector that the cutover has set. */
  readonly selector?: Labels;
}

export function switchOf({ metadata }: Service): SwitchRecord | undefined {
  const text = metadata.annotations?.[SWITCH_ANNOTATION];
  return text === undefined ? undefined : JSON.parse(text);
}

/** Whether the selector has changed since the cutover, as it does when the old manifest is applied again. */
export function isReverted(service: Service): boolean {
  const sorted = (labels: Labels = {}) => JSON.stringify(Object.entries(labels).sort());
  const expected = switchOf(service)?.selector;
  return expected !== undefined && sorted(service.spec.selector) !== sorted(expected);
}
