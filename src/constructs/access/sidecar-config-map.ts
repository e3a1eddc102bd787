import { Construct } from 'constructs';
import { addConfigMap, metadata, type PartProps } from '../kube/objects.js';
import type { Sidecar } from './sidecar.js';

export interface SidecarConfigMapProps extends PartProps {
  readonly sidecar: Sidecar;
}

/**
 * The ConfigMap `<topology>-sidecar`, which the proxy sidecars in application pods mount. Its name never changes, so a
 * new application pod always gets the current configuration.
 */
export class SidecarConfigMap extends Construct {
  constructor(scope: Construct, id: string, props: SidecarConfigMapProps) {
    super(scope, id);
    const { configMapName, data } = props.sidecar;
    addConfigMap(this, 'Resource', metadata(props, configMapName), { data });
  }
}
