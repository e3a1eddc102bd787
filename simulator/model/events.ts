export class ScheduledEvent {
  /** The next event in the same time slot of the `EventQueue`. */
  nextInSlot?: ScheduledEvent = undefined;

  constructor(
    readonly at: number,
    readonly order: number,
    public run: () => void,
  ) {}

  cancel(): void {
    this.run = nothing;
  }
}

function nothing(): void {}

function isBefore(one: ScheduledEvent, other: ScheduledEvent): boolean {
  return one.at < other.at || (one.at === other.at && one.order < other.order);
}

/**
 * The length of one time slot of the `EventQueue`, in milliseconds. At a few thousand events per second, a slot holds
 * several events.
 */
const SLOT_MS = 4;
/**
 * The number of time slots in the `EventQueue`, a power of two. Together they span about 2 s, which covers most reply
 * timeouts.
 */
const SLOTS = 512;

/**
 * The simulation's virtual clock and event queue. Events run in time order, and events with the same time run in the
 * order in which they were scheduled.
 *
 * The queue accounts for most of a simulation's CPU time. To make adding an event cheap, it groups events into short
 * time slots (a timing wheel), and sorts only the current slot. Events beyond the last slot wait in a separate heap.
 */
export class EventQueue {
  /** The simulated time, in milliseconds. */
  now = 0;
  private scheduledCount = 0;
  private readonly due = new Heap();
  private readonly far = new Heap();
  private readonly slots: (ScheduledEvent | undefined)[] = new Array(SLOTS).fill(undefined);
  /** The current slot, counted from time 0. Its timers are in `due`. */
  private slot = 0;

  /** Schedules `run` after `delay` milliseconds. It never runs synchronously, even if the delay is zero or negative. */
  after(delay: number, run: () => void): ScheduledEvent {
    return this.at(this.now + Math.max(delay, 0), run);
  }

  at(time: number, run: () => void): ScheduledEvent {
    const timer = new ScheduledEvent(Math.max(time, this.now), this.scheduledCount++, run);
    const slot = slotOf(timer);
    if (slot <= this.slot) this.due.add(timer);
    else if (slot < this.slot + SLOTS) {
      const place = slot % SLOTS;
      timer.nextInSlot = this.slots[place];
      this.slots[place] = timer;
    } else this.far.add(timer);
    return timer;
  }

  /** Moves a pending event by `ms` milliseconds, and returns its replacement. An event in the past stays there. */
  move(event: ScheduledEvent | undefined, ms: number): ScheduledEvent | undefined {
    if (!event || event.at <= this.now) return event;
    const moved = this.at(event.at + ms, event.run);
    event.cancel();
    return moved;
  }

  /** Runs all events up to and including the time `end`. */
  runUntil(end: number): void {
    const { due } = this;
    for (;;) {
      const next = due.first;
      if (next === undefined) {
        if ((this.slot + 1) * SLOT_MS > end) break;
        this.advanceTo(this.slot + 1);
        continue;
      }
      if (next.at > end) break;
      due.removeFirst();
      this.now = next.at;
      next.run();
    }
    this.now = end;
  }

  private advanceTo(slot: number): void {
    this.slot = slot;
    const place = slot % SLOTS;
    let timer = this.slots[place];
    this.slots[place] = undefined;
    while (timer !== undefined) {
      const { nextInSlot } = timer;
      timer.nextInSlot = undefined;
      this.due.add(timer);
      timer = nextInSlot;
    }
    for (let next = this.far.first; next !== undefined && slotOf(next) <= slot; next = this.far.first) {
      this.far.removeFirst();
      this.due.add(next);
    }
  }
}

function slotOf({ at }: ScheduledEvent): number {
  return Math.floor(at / SLOT_MS);
}

class Heap {
  private readonly timers: ScheduledEvent[] = [];

  get first(): ScheduledEvent | undefined {
    return this.timers[0];
  }

  add(timer: ScheduledEvent): void {
    const { timers } = this;
    let place = timers.length;
    timers.push(timer);
    while (place > 0) {
      const above = (place - 1) >> 1;
      const parent = timers[above] as ScheduledEvent;
      if (isBefore(parent, timer)) break;
      timers[place] = parent;
      place = above;
    }
    timers[place] = timer;
  }

  removeFirst(): void {
    const { timers } = this;
    const last = timers.pop() as ScheduledEvent;
    const { length } = timers;
    if (length === 0) return;
    let place = 0;
    for (;;) {
      let child = 2 * place + 1;
      if (child >= length) break;
      let smaller = timers[child] as ScheduledEvent;
      const right = timers[child + 1];
      if (right !== undefined && isBefore(right, smaller)) {
        smaller = right;
        child++;
      }
      if (isBefore(last, smaller)) break;
      timers[place] = smaller;
      place = child;
    }
    timers[place] = last;
  }
}

/** Returns a function that ignores all calls but the first, for a reply that races with its timeout. */
export function once<Args extends unknown[]>(run: (...args: Args) => void): (...args: Args) => void {
  let hasRun = false;
  return (...args) => {
    if (hasRun) return;
    hasRun = true;
    run(...args);
  };
}
