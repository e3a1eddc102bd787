import { Construct } from 'constructs';
import { addObject, metadata, type PartProps } from '../kube/objects.js';
import type { Sidecar } from './sidecar.js';

export interface SidecarConfigMapProps extends PartProps {
  readonly sidecar: Sidecar;
}

/**
 * The ConfigMap `<topology>-sidecar`, which proxies in applications' pods mount. Its name never changes, so that whatever mounts it
 * goes by the topology's present configuration when its pods are replaced.
 */
export class SidecarConfigMap extends Construct {
  constructor(scope: Construct, id: string, props: SidecarConfigMapProps) {
    super(scope, id);
    const { configMapName, data } = props.sidecar;
    addObject(this, 'Resource', 'ConfigMap', metadata(props, configMapName), { data });
  }
}
