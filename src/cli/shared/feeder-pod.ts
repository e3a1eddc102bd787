import { type LogEvent, parseLogLine } from '../../contract/log.js';
import { objectNames } from '../../contract/names.js';
import { BRIDGE_PROGRAM, MOVER_PROGRAM } from '../../contract/paths.js';
import type { BridgeEvent } from '../../contract/site.js';
import type { Kubectl, RunOptions } from './kubectl.js';
import type { Workload } from './kubernetes.js';

const PROGRAMS = { mover: MOVER_PROGRAM, bridge: BRIDGE_PROGRAM };

/**
 * Runs commands with `kubectl exec` in a pod that copies data to or from a topology. That pod is either the mover (for
 * migrations) or the bridge (for disaster recovery).
 */
export class FeederPod {
  private readonly name: string;

  constructor(
    private readonly kubectl: Kubectl,
    topology: string,
    private readonly component: keyof typeof PROGRAMS,
  ) {
    this.name = objectNames(topology)[component];
  }

  async deployment(): Promise<Workload | undefined> {
    const text = await this.kubectl.run(['get', 'deployment', this.name, '-o', 'json', '--ignore-not-found']);
    return text.trim() === '' ? undefined : JSON.parse(text);
  }

  /** Runs a command in the pod's container. Throws if the command fails. */
  async send<Event extends LogEvent>(
    command: object,
    onEvent: (event: Event) => void,
    options: RunOptions,
  ): Promise<void> {
    const { name, component } = this;
    let failure: string | undefined;
    const onLine = (line: string) => {
      const event = parseLogLine<Event>(line);
      if (event?.event === 'failed') failure = event.message;
      else if (event && event.event !== 'done') onEvent(event);
    };
    const program = ['node', PROGRAMS[component], JSON.stringify(command)];
    const args = ['exec', `deployment/${name}`, '-c', component, '--', ...program];
    const { code, stderr } = await this.kubectl.attempt(args, { ...options, onLine });
    if (code !== 0) throw new Error(failure ?? `The connection to the ${component} was lost. ${stderr.trim()}`.trim());
  }
}

export function progressTo(report: (line: string) => void): (event: BridgeEvent) => void {
  return ({ event, message }) => {
    if (event === 'progress') report(message);
  };
}
