import { Construct } from 'constructs';
import { Names } from '../../contract/names.js';
import { addConfigMap, metadata, type PartProps } from '../kube/objects.js';
import type { ClientFacts } from './client-facts.js';
import { clientVariables } from './client-variables.js';

export interface ClientConfigProps extends PartProps {
  readonly facts: ClientFacts;
}

/**
 * The ConfigMap `<name>-client`, with the connection settings for applications. Every topology has it, so charts and
 * pods can always refer to it. The topology's own pods do not use it, so a change restarts none of them.
 */
export class ClientConfig extends Construct {
  readonly configMapName: string;

  constructor(scope: Construct, id: string, props: ClientConfigProps) {
    super(scope, id);
    this.configMapName = new Names(props.topology).client;
    const data = clientVariables(props.facts);
    addConfigMap(this, 'Resource', metadata(props, this.configMapName), { data });
  }
}
