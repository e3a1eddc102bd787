import { Random } from '../../../../simulator/model/random.js';
import { isMasterDown } from '../../../../simulator/model/sentinel-failover.js';
import { handleWrite } from '../../../../simulator/model/server-commands.js';
import { drawSetting, type Setting } from '../../../../simulator/model/setting.js';
import { World } from '../../../../simulator/model/world.js';
import { EVENTS, type Scenario, type Seen, type Stage, TIMES } from './stage.js';

/**
 * How long the replicas and Sentinels get to settle before a scenario, in milliseconds. Up to one second is added at
 * random, because Redis counts lag in whole seconds and a real scenario can start at any point in a second.
 */
const SETTLED_MS = 5000;
const WAIT_MS = 200;

/** Runs a scenario on the simulator's servers and Sentinels, without agents. */
export function playModel(
  seed: number,
  scenario: Scenario,
  setting: Partial<Setting> = {},
  begun: (world: World, begins: number) => void = () => {},
): { seen: Seen[]; world: World } {
  const seen: Seen[] = [];
  const begins = SETTLED_MS + new Random(seed, 'moment').between(0, 1000);
  const world = new World({ ...settingOf(seed, scenario), ...setting }, {}, (at, [who, what]) => {
    const event = what.startsWith('votes for') ? '+vote-for-leader' : (what.split(' ')[0] as string);
    if (at >= begins && (EVENTS as readonly string[]).includes(event)) seen.push({ at: at - begins, who, what: event });
  });
  for (const [ordinal, server] of world.servers.entries()) {
    const volume = world.pods[ordinal]?.volume;
    if (volume) server.start(volume, { master: ordinal === 0 ? undefined : world.servers[0], priority: 100 });
  }
  const state = { master: 0, configEpoch: 1, leaderEpoch: 1, currentEpoch: 1 };
  const isTogether = seed % 2 === 0;
  const together = world.random.between(0, 2200);
  for (const sentinel of scenario.sentinels > 0 ? world.sentinels : []) {
    const volume = world.pods[sentinel.host]?.volume;
    // Hello messages are sent every two seconds. They can have any phase, but coincide for Sentinels that start
    // together.
    const after = isTogether ? together + world.random.between(0, 100) : world.random.between(0, 2200);
    if (volume) world.events.after(after, () => sentinel.start(volume, state));
  }
  begun(world, begins);
  const stage = new ModelStage(world, (what) => seen.push({ at: world.events.now - begins, who: 'client', what }));
  for (const { at, act } of scenario.steps) world.events.at(begins + at, () => act(stage));
  world.events.runUntil(begins + scenario.lasts);
  return { seen, world };
}

function settingOf(seed: number, { servers, sentinels }: Scenario): Setting {
  const setting = drawSetting(seed, { profile: 'async', severity: 'few' });
  const { maxLag, ...periods } = TIMES;
  return {
    ...setting,
    servers,
    separateSentinels: sentinels,
    latency: { typical: 0.05, late: 0, lateShare: 0 },
    queryMs: 0,
    copyMs: 20,
    loadMs: 5,
    rewriteMs: 20,
    fsyncMs: 0.2,
    launchMs: 10,
    engine: {
      ...setting.engine,
      ...periods,
      quorum: 2,
      minReplicas: 1,
      maxLag,
      fsync: 'everysec' as const,
      backlogBytes: 2 ** 20,
    },
  };
}

class ModelStage implements Stage {
  private readonly stopped = new Map<string, () => void>();

  constructor(
    private readonly world: World,
    private readonly answered: (what: string) => void,
  ) {}

  private server(ordinal: number) {
    const server = this.world.servers[ordinal];
    if (!server) throw new Error(`there is no server ${ordinal}`);
    return server;
  }

  kill(server: number): void {
    this.server(server).end();
  }

  stop(server: number): void {
    this.stopped.set(`server ${server}`, this.server(server).stop());
  }

  resume(server: number): void {
    this.stopped.get(`server ${server}`)?.();
  }

  follow(server: number, master?: number): void {
    const one = this.server(server);
    one.receive(() => one.follow(master === undefined ? undefined : this.server(master)));
  }

  pause(server: number, ms: number): void {
    this.server(server).pause(ms);
  }

  askVotes(epoch: number): void {
    for (const sentinel of this.world.sentinels) {
      isMasterDown(sentinel, sentinel.master.address, epoch, 'nobody-they-know');
    }
  }

  announce(master: number, epoch: number): void {
    for (const sentinel of this.world.sentinels) {
      sentinel.processHello({ currentEpoch: epoch, configEpoch: epoch, master: this.server(master) });
    }
  }

  stopSentinel(sentinel: number): void {
    const one = this.world.sentinels[sentinel];
    if (one) this.stopped.set(`sentinel ${sentinel}`, one.stop());
  }

  resumeSentinel(sentinel: number): void {
    this.stopped.get(`sentinel ${sentinel}`)?.();
  }

  write(server: number): void {
    const one = this.server(server);
    one.receive(() =>
      handleWrite(one, one.clients, this.world.ledger.next(0), 1, WAIT_MS, (answer) =>
        this.answered(answer.kind === 'ok' ? `OK ${answer.confirmed}` : answer.error),
      ),
    );
  }
}
