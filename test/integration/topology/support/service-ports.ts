import type { KubeObject } from '../../../../src/cli/shared/kubernetes.js';
import { RELAY_READ_PORT } from '../../../../src/contract/ports.js';
import type { PlainObject } from '../../../unit/constructs/synth.js';

/** Replaces the Services' read port in an HAProxy configuration with its target, because a rehearsal has no Services. */
export function withTargetPorts(config: string, objects: readonly KubeObject[]): string {
  const { targetPort } = (objects as PlainObject[])
    .flatMap(({ kind, spec }) => (kind === 'Service' ? spec.ports : []))
    .find(({ port }) => port === RELAY_READ_PORT);
  return config.replaceAll(`:${RELAY_READ_PORT}"`, `:${targetPort}"`);
}
