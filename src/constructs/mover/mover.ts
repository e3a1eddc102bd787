import program from 'program:programs/mover/main.ts';
import { Construct } from 'constructs';
import { Names } from '../../contract/names.js';
import { MOVER_PROGRAM } from '../../contract/paths.js';
import { MOVER_PORT } from '../../contract/ports.js';
import type { Listener } from '../network/exposure.js';
import { addFeederDeployment, type FeederProps } from './feeder-deployment.js';

/** The ports of the mover, the pod that copies data during a migration. */
export const MOVER_LISTENERS: readonly Listener[] = [{ port: MOVER_PORT, audience: ['metrics'] }];

export interface MoverDeploymentProps extends FeederProps {
  /** Whether the topology migrates from the external Redis or to it. */
  readonly direction: 'from' | 'to';
}

/**
 * The pod that copies data during a migration. It replicates from whichever side currently accepts writes (source or
 * target), and keeps the other side in sync. It has no state of its own, so it can be deleted at any time.
 */
export class MoverDeployment extends Construct {
  constructor(scope: Construct, id: string, props: MoverDeploymentProps) {
    super(scope, id);
    addFeederDeployment(this, props, {
      component: 'mover',
      name: new Names(props.topology).mover,
      program: { path: MOVER_PROGRAM, text: program },
      statusPort: MOVER_PORT,
      variables: { DIRECTION: props.direction },
    });
  }
}
