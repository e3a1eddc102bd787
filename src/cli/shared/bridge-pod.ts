import { checkVersion } from '../../contract/log.js';
import { type BridgeCommand, type BridgeEvent, type BridgeStatus, SITE_STATUS_VERSION } from '../../contract/site.js';
import { contextOf } from './confirm.js';
import { FeederPod } from './feeder-pod.js';
import type { Kubectl, RunOptions } from './kubectl.js';

/** A client for the bridge, the pod that connects a topology to its disaster recovery peer (`standbyOf`). */
export interface SiteBridge {
  status(): Promise<BridgeStatus>;
  /** Runs a command in the bridge and passes its log events to `onEvent`. Throws if the command fails. */
  send(command: BridgeCommand, onEvent: (event: BridgeEvent) => void, options?: RunOptions): Promise<void>;
}

/** Sends commands with `kubectl exec` to the bridge, the pod that connects a topology to its `standbyOf` peer. */
export class BridgePod implements SiteBridge {
  private readonly pod: FeederPod;

  constructor(
    private readonly kubectl: Kubectl,
    private readonly topology: string,
  ) {
    this.pod = new FeederPod(kubectl, topology, 'bridge');
  }

  /** Formats the topology's name, kubectl context and namespace. Throws if the topology has no bridge pod. */
  async describe(): Promise<string> {
    const { kubectl, topology } = this;
    const [context, found] = await Promise.all([contextOf(kubectl), this.pod.deployment()]);
    if (found) return `${topology} (context ${context}, namespace ${found.metadata.namespace})`;
    throw new Error(
      `The topology ${topology} has no bridge (the pod that replicates between sites) in the context ${context}. Check the namespace, or add 'standbyOf'.`,
    );
  }

  async status(options?: RunOptions): Promise<BridgeStatus> {
    let status: BridgeStatus | undefined;
    const onEvent = (event: BridgeEvent) => {
      if (event.event === 'status') status = event.status;
    };
    await this.send({ command: 'status' }, onEvent, options);
    if (!status) throw new Error('The bridge has not reported its status.');
    return checkVersion(status, SITE_STATUS_VERSION);
  }

  async send(command: BridgeCommand, onEvent: (event: BridgeEvent) => void, options: RunOptions = {}): Promise<void> {
    await this.pod.send(command, onEvent, { timeout: 60_000, ...options });
  }
}
