import { expect, test } from 'vitest';
import { planSwitch } from '../../../../src/cli/promote/run.js';
import type { BridgeStatus, SiteStatus } from '../../../../src/contract/site.js';
import type { WriterRecord } from '../../../../src/contract/writer.js';
import { decideRequest } from '../../../../src/programs/bridge/decide/request.js';
import { decideRoutine } from '../../../../src/programs/bridge/decide/routine.js';
import { at, NO_CLAIM, siteStatus } from './status.js';

/** A site whose data is a prefix of all acknowledged writes. Its bridge runs the real decisions. */
class ModelSite {
  record: WriterRecord;
  writes = 0;
  /** The servers follow the record with a delay. */
  acceptsWrites: boolean;
  hasPosition = true;
  isReplicating: boolean;
  request?: 'promote' | 'demote';
  /** The other site's last reply, which may be out of date. */
  view?: SiteStatus;
  other!: ModelSite;

  constructor(readonly id: 'east' | 'west') {
    this.record = siteStatus(id).record;
    this.acceptsWrites = id === 'east';
    this.isReplicating = id === 'west';
  }

  get status(): SiteStatus {
    const { record, acceptsWrites: hasMaster, writes } = this;
    const position = this.hasPosition ? at(writes) : undefined;
    return siteStatus(this.id, {
      follows: undefined,
      syncedAt: undefined,
      ...record,
      hasMaster,
      isSettled: hasMaster === (record.role === 'active'),
      position,
      keys: writes + 1,
    });
  }

  get bridgeStatus(): BridgeStatus {
    const state = this.isReplicating ? 'following' : decideRoutine(this.status, this.view, NO_CLAIM).state;
    return { version: 1, state, text: '', site: this.status, peer: this.view, lagSeconds: 0 };
  }

  poll(): void {
    this.view = this.other.status;
  }

  decide(): void {
    const step = this.request && decideRequest({ command: this.request }, this.status, this.view, 1);
    if (step?.do === 'finish' || step?.do === 'refuse') this.request = undefined;
    const { save, action } =
      step?.do === 'save' ? { save: step.record, action: undefined } : decideRoutine(this.status, this.view, NO_CLAIM);
    if (save) this.record = { ...save, version: this.record.version + 1 };
    if (save?.role === 'active') this.isReplicating = false;
    // A new link needs a replica whose master is up.
    if (action === 'replicate' && this.other.acceptsWrites) this.isReplicating = true;
  }

  obey(): void {
    this.acceptsWrites = this.record.role === 'active';
    this.hasPosition ||= this.acceptsWrites;
  }

  replicate(): void {
    if (!this.isReplicating) return;
    this.writes = this.other.writes;
    this.hasPosition = true;
  }

  killBridge(): void {
    this.request = this.view = undefined;
    this.isReplicating = this.other.isReplicating = false;
  }

  killAll(): void {
    this.killBridge();
    this.hasPosition = false;
    this.obey();
  }
}

class World {
  readonly east = new ModelSite('east');
  readonly west = new ModelSite('west');
  private acknowledged = 0;

  constructor() {
    [this.east.other, this.west.other] = [this.west, this.east];
  }

  /** Runs one step. Afterwards, clients write to every site that accepts writes. */
  run(step: () => void): void {
    step();
    const writers = [this.east, this.west].filter((site) => site.acceptsWrites);
    if (writers.length > 1) throw new Error('Both sites accept writes.');
    for (const site of writers) {
      if (site.writes < this.acknowledged) throw new Error(`${site.id} has lost a write.`);
      this.acknowledged = ++site.writes;
    }
  }

  /** Lets both sites work until all requests have finished or expired. */
  settle(): void {
    for (let round = 0; round < 4; round++) {
      for (const site of [this.east, this.west]) {
        for (const step of ['poll', 'decide', 'obey', 'replicate'] as const) this.run(() => site[step]());
      }
    }
    this.east.request = this.west.request = undefined;
  }

  /** Runs the command, and returns its last step. */
  promoteWest(): string {
    const { east, west } = this;
    for (let attempt = 0; ; attempt++) {
      this.settle();
      const step = planSwitch(west.bridgeStatus, east.bridgeStatus);
      if ((step.do !== 'switch' && step.do !== 'reactivate') || attempt === 3) return JSON.stringify(step);
      [west.request, east.request] = step.do === 'switch' ? ['promote', 'demote'] : ['demote', 'promote'];
    }
  }
}

const FINISHED = JSON.stringify({ do: 'finish' });

const STEPS: Record<string, (world: World) => unknown> = {
  'the promotion is ordered': ({ west }) => Object.assign(west, { request: 'promote' }),
  'the demotion is ordered': ({ east }) => Object.assign(east, { request: 'demote' }).poll(),
  'the demotion is recorded': ({ east }) => east.decide(),
  'the writes have stopped': ({ east }) => east.obey(),
  'the standby has the last write': ({ west }) => west.replicate(),
  'the standby has seen the demotion': ({ west }) => west.poll(),
  'the promotion is recorded': ({ west }) => west.decide(),
  'the standby has a master': ({ west }) => west.obey(),
  'the demoted site has seen the promotion': ({ east }) => east.poll(),
  'the demoted site is the standby': ({ east }) => east.decide(),
};

const KILLS: Record<string, (world: World) => void> = {
  'the command': () => {},
  "the source's bridge": ({ east }) => east.killBridge(),
  "the target's bridge": ({ west }) => west.killBridge(),
  'the whole source': ({ east }) => east.killAll(),
  'the whole target': ({ west }) => west.killAll(),
};

test('the steps of this table complete a switch', () => {
  const world = new World();
  for (const step of Object.values(STEPS)) world.run(() => step(world));
  expect([world.east.record.role, world.west.acceptsWrites]).toEqual(['standby', true]);
});

test.each(Object.keys(STEPS).flatMap((step, at) => Object.keys(KILLS).map((victim) => [victim, step, at] as const)))(
  'if %s is killed when %s, no write is lost, and repeating the command completes the switch',
  (victim, _, at) => {
    const world = new World();
    for (const step of Object.values(STEPS).slice(0, at + 1)) world.run(() => step(world));
    world.run(() => KILLS[victim]?.(world));
    expect(world.promoteWest()).toBe(FINISHED);
    expect(world.east.record).toMatchObject({ role: 'standby', follows: 'west' });
  },
);

test('commands in both directions, with stale views and crashes, never make both sites active or lose a write', () => {
  let promotions = 0;
  for (let seed = 1; seed <= 500; seed++) {
    let state = seed;
    const pick = <T>(choices: readonly T[]): T => {
      state = (state * 48_271) % 2_147_483_647;
      return choices[state % choices.length] as T;
    };
    const world = new World();
    const work = Array.from({ length: 10 }, () => ['poll', 'decide', 'obey', 'replicate'] as const).flat();
    for (let count = 0; count < 300; count++) {
      const site = pick([world.east, world.west]);
      const step = pick([...work, 'promote', 'promote', 'demote', 'demote', 'killBridge', 'killAll'] as const);
      world.run(() =>
        step === 'promote' || step === 'demote' ? Object.assign(site, { request: step }) : site[step](),
      );
    }
    promotions += Number(world.west.acceptsWrites);
    expect(world.promoteWest(), `seed ${seed}`).toBe(FINISHED);
  }
  // The walks would prove nothing if none of them got as far as a promotion.
  expect(promotions).toBeGreaterThan(0);
});
