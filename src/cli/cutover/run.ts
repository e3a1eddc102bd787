import { setTimeout as sleep } from 'node:timers/promises';
import { parseLogLine } from '../../contract/log.js';
import type { MoverEvent, Writer } from '../../contract/mover.js';
import { Names } from '../../contract/names.js';
import { MOVER_PROGRAM } from '../../contract/paths.js';
import { EXIT } from '../shared/exit-codes.js';
import { interruptible } from '../shared/interrupt.js';
import { Kubectl, type RunOptions } from '../shared/kubectl.js';
import type { Target } from '../shared/target.js';
import { lead, patchOf } from './switch-service.js';

export interface CutoverChoices {
  /** Nothing is changed. */
  readonly isCheck: boolean;
  readonly isBack: boolean;
  /** The origin is gone. */
  readonly isLost: boolean;
  /** A person has stopped all that writes. */
  readonly areWritersStopped: boolean;
  /** How many keys are compared first, or `all`. @default - the mover's sample */
  readonly compare?: string;
  /** Names of Services that lead to the side that takes writes. */
  readonly services: readonly string[];
  /** Told each step. */
  readonly tell: (step: string) => void;
}

/** As long as nodes may take to lead a Service's connections elsewhere, ms. */
const LED_WITHIN_MS = 1000;

/** For a mover that was lost in a cut to be back, and to say how it has ended, ms. */
const DECIDED_WITHIN_MS = 60_000;
const ASK_AGAIN_MS = 250;

/**
 * It can be repeated: where the writes have moved already, only the Services are led.
 * @returns the exit status: 0 where all was done
 */
export async function cutOverInCluster(target: Target, choices: CutoverChoices): Promise<number> {
  const { isCheck, isBack, isLost, services, tell } = choices;
  const kubectl = new Kubectl(target.kubectl);
  const mover = new MoverPod(kubectl, target.name, choices);
  // What cannot be led is told before anything is changed.
  const patches = await Promise.all(services.map((name) => patchOf(kubectl, target.name, name, isBack)));
  if (isCheck) return (await mover.check()) ? EXIT.ok : EXIT.failed;
  const wasMoved = (await mover.writer()) === mover.wanted;
  if (wasMoved) tell(`the ${mover.wanted} takes writes already`);
  else if (!isLost && !(await mover.check())) return EXIT.failed;
  // Ctrl-C waits from here on: else applications would be left at a side that is closed.
  return interruptible(async (signal) => {
    let settle: (isMoved: boolean) => void = () => {};
    const moved = new Promise<boolean>((resolve) => {
      settle = resolve;
    });
    const leading = patches.map((patch) => lead(kubectl, patch, moved, tell));
    const cut = wasMoved ? Promise.resolve(true) : mover.cut(() => settle(true), signal);
    await Promise.all([cut.then(settle).finally(() => settle(false)), ...leading]);
    if (!(await moved)) return EXIT.failed;
    if (patches.length > 0) {
      await sleep(LED_WITHIN_MS);
      await mover.sendAway();
    }
    return EXIT.ok;
  });
}

/** Gives orders to the program in the mover's pod. */
class MoverPod {
  /** Who is to take writes. */
  readonly wanted: Writer;
  private readonly options: readonly string[];

  constructor(
    private readonly kubectl: Kubectl,
    private readonly topology: string,
    private readonly choices: CutoverChoices,
  ) {
    const { isBack, compare, areWritersStopped } = choices;
    this.wanted = isBack ? 'origin' : 'successor';
    this.options = [
      ...(compare === undefined ? [] : ['--compare', compare]),
      ...(areWritersStopped ? ['--writers-stopped'] : []),
    ];
  }

  /** @returns whether nothing is in the way. A comparison takes as long as the data need. */
  check(): Promise<boolean> {
    return this.order(this.choices.isBack ? 'check-back' : 'check', { timeout: Number.POSITIVE_INFINITY });
  }

  /**
   * @param moved told as soon as the other side takes writes: applications wait for it
   * @returns whether it does
   * @throws Error - where that cannot be told
   */
  async cut(moved: () => void, signal: AbortSignal): Promise<boolean> {
    const { isBack, isLost, tell } = this.choices;
    const onEvent = ({ event }: MoverEvent) => {
      if (event === 'writes-moved') moved();
    };
    if (isLost) return this.order('let-go', { undisturbed: true }, onEvent);
    const order = this.order(isBack ? 'back' : 'cutover', { undisturbed: true }, onEvent);
    if (await order.catch((error: Error) => void tell(error.message))) return true;
    // A cut that was broken off late is completed all the same.
    for (const limit = Date.now() + DECIDED_WITHIN_MS; ; await sleep(ASK_AGAIN_MS)) {
      const writer = await this.writer();
      if (writer !== 'undecided') {
        tell(writer === this.wanted ? `the ${writer} takes writes all the same` : `the writes stay at the ${writer}`);
        return writer === this.wanted;
      }
      if (signal.aborted || Date.now() > limit) break;
    }
    throw new Error(
      'the cut was broken off, and the mover does not say which side takes writes: repeat this command when its pod runs and reaches both',
    );
  }

  async writer(): Promise<Writer> {
    let writer: Writer = 'undecided';
    await this.order('writer', {}, (event) => {
      if (event.event === 'writer') writer = event.writer;
    }).catch(() => {});
    return writer;
  }

  /** Clients that have come back to the old side meanwhile. The cut is done without it too. */
  async sendAway(): Promise<void> {
    await this.order('send-away', { undisturbed: true }).catch((error: Error) =>
      this.choices.tell(`clients of the side that was left were not sent away; repeat this command: ${error.message}`),
    );
  }

  private async order(word: string, options: RunOptions, onEvent?: (event: MoverEvent) => void): Promise<boolean> {
    const { kubectl, topology } = this;
    const deployment = `deployment/${new Names(topology).mover}`;
    const onLine = (line: string) => {
      const event = parseLogLine<MoverEvent>(line);
      if (event) onEvent?.(event);
      if (event?.event !== 'done' && event?.event !== 'writer') this.choices.tell(event?.message ?? line);
    };
    const { code, stderr } = await kubectl.attempt(
      ['exec', deployment, '-c', 'mover', '--', 'node', MOVER_PROGRAM, word, ...this.options],
      { ...options, onLine },
    );
    if (code === 0) return true;
    // What was said already needs no second word.
    const why = stderr.split('\n').filter((line) => line !== '' && !line.startsWith('command terminated'));
    if (/deployments.* not found/.test(stderr)) {
      throw new Error(
        `${why.join('\n')}: nothing is moved for '${topology}'; give it 'migrateFrom' or 'migrateTo', and apply it`,
      );
    }
    if (why.length > 0) throw new Error(why.join('\n'));
    return false;
  }
}
