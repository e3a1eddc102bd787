import { CATALOGUE, findFault, type NamedFault } from './catalogue.js';
import type { FaultTarget } from './fault-target.js';

/** A fault or repair that is applied at a given time in a scenario. In a URL it is written as `ACT@MS`. */
export interface TimedAction {
  /** The simulated time, in milliseconds. */
  readonly at: number;
  /**
   * The name of a predefined fault, such as `master-killed`, or an action with its arguments, such as `kill-server:0`.
   */
  readonly act: string;
}

/**
 * The actions on a specific pod, link, node or zone. `takes` is the number of arguments. Each argument is a zero-based
 * index.
 */
const ACTIONS: Readonly<
  Record<string, { readonly takes: number; readonly run: (target: FaultTarget, on: number[]) => void }>
> = {
  'kill-server': { takes: 1, run: (target, [pod = 0]) => target.kill('server', pod) },
  'kill-sentinel': { takes: 1, run: (target, [pod = 0]) => target.kill('sentinel', pod) },
  'kill-agent': { takes: 1, run: (target, [pod = 0]) => target.kill('agent', pod) },
  'hang-server': { takes: 1, run: (target, [pod = 0]) => target.hang('server', pod) },
  'hang-sentinel': { takes: 1, run: (target, [pod = 0]) => target.hang('sentinel', pod) },
  'hang-agent': { takes: 1, run: (target, [pod = 0]) => target.hang('agent', pod) },
  'go-on-server': { takes: 1, run: (target, [pod = 0]) => target.resume('server', pod) },
  'go-on-sentinel': { takes: 1, run: (target, [pod = 0]) => target.resume('sentinel', pod) },
  'go-on-agent': { takes: 1, run: (target, [pod = 0]) => target.resume('agent', pod) },
  'delete-pod': { takes: 1, run: (target, [pod = 0]) => target.delete(pod) },
  'lose-volume': { takes: 1, run: (target, [pod = 0]) => target.crash(pod, { volumeLost: true }) },
  'slow-disk': { takes: 1, run: (target, [pod = 0]) => target.slowDisk(pod, 300) },
  'quick-disk': { takes: 1, run: (target, [pod = 0]) => target.slowDisk(pod, 0) },
  'fill-disk': { takes: 1, run: (target, [pod = 0]) => target.fillDisk(pod) },
  'free-disk': { takes: 1, run: (target, [pod = 0]) => target.freeDisk(pod) },
  cut: { takes: 2, run: (target, [one = 0, other = 0]) => target.cutLink(one, other) },
  heal: { takes: 2, run: (target, [one = 0, other = 0]) => target.healLink(one, other) },
  'isolate-node': { takes: 1, run: (target, [node = 0]) => target.isolateNode(node) },
  'join-node': { takes: 1, run: (target, [node = 0]) => target.joinNode(node) },
  'power-off': { takes: 1, run: (target, [node = 0]) => target.powerOff(node) },
  'power-on': { takes: 1, run: (target, [node = 0]) => target.powerOn(node) },
  'zone-off': { takes: 1, run: (target, [zone = 0]) => target.powerOff(...target.nodesOfZone(zone)) },
  'zone-on': { takes: 1, run: (target, [zone = 0]) => target.powerOn(...target.nodesOfZone(zone)) },
};

export function actionOf(fault: NamedFault): string {
  return fault.name.replaceAll(' ', '-');
}

/**
 * Parses a fault or repair, such as `master-killed` or `kill-server:0`, into the functions that perform it.
 * @throws If the name is unknown or its arguments are invalid.
 */
export function parseAction(act: string): Pick<NamedFault, 'prepare' | 'inject'> {
  const fault = findFault(act);
  if (fault) return fault;
  const [name = '', ...rest] = act.split(':');
  const action = ACTIONS[name];
  const on = rest.map(Number);
  if (!action) {
    const known = [...CATALOGUE.map(actionOf), ...Object.keys(ACTIONS)].join(', ');
    throw new Error(`there is no fault '${act}'. Use one of: ${known}`);
  }
  if (on.length !== action.takes || on.some((number) => !Number.isInteger(number) || number < 0)) {
    throw new Error(
      `'${name}' must be followed by ${action.takes === 1 ? 'a number' : 'two numbers'}, as in ${name}:0${action.takes > 1 ? ':1' : ''}, got '${act}'`,
    );
  }
  return { inject: (target) => action.run(target, on) };
}
