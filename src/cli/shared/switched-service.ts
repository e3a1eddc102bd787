import { isDeepStrictEqual } from 'node:util';
import type { ServiceSpec } from 'kubernetes-types/core/v1.js';
import type { Labels } from '../../contract/names.js';
import type { Resource } from './kubernetes.js';

export type Service = Resource<ServiceSpec>;

/**
 * The label that `cutover --switch-service` adds to a Service when it points the Service at a topology. The value is
 * the topology's name.
 */
export const SWITCHED_LABEL = 'cdk8s-redis-sentinel/switched-to';

/** The annotation in which `cutover --switch-service` records its change to a Service ({@link SwitchRecord}). */
export const SWITCH_ANNOTATION = 'cdk8s-redis-sentinel/switch';

export interface SwitchRecord {
  /** The Service's original selector and ports, which `cutover --back` restores. */
  readonly before: Pick<ServiceSpec, 'selector' | 'ports'>;
  /** The selector that `cutover --switch-service` set on the Service. */
  readonly selector?: Labels;
}

export function switchOf({ metadata }: Service): SwitchRecord | undefined {
  const text = metadata.annotations?.[SWITCH_ANNOTATION];
  return text === undefined ? undefined : JSON.parse(text);
}

/**
 * Whether a Service's selector has changed since `cutover --switch-service` set it. This happens when the Service's old
 * manifest is applied again.
 */
export function isReverted(service: Service): boolean {
  const expected = switchOf(service)?.selector;
  return expected !== undefined && !isDeepStrictEqual(service.spec.selector ?? {}, expected);
}
