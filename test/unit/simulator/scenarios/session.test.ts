import { describe, expect, it } from 'vitest';
import { line, runSeed } from '../../../../simulator/random/run.js';
import { InteractiveSession } from '../../../../simulator/scenarios/session.js';
import { narrationAt, STORIES } from '../../../../simulator/scenarios/stories.js';
import { DEFAULT_URL_STATE } from '../../../../simulator/scenarios/url-state.js';
import { ledgerOf, viewOf } from '../../../../simulator/scenarios/view.js';

const KILLED = { ...DEFAULT_URL_STATE, acts: [{ at: 9000, act: 'kill-server:0' }], time: 12_000 };

describe('a session', () => {
  it('rewinds, and then produces the same events again', () => {
    const session = new InteractiveSession(KILLED);
    const { lines } = session;
    session.seek(8000);
    expect(session.lines.length).toBeLessThan(lines.length);
    session.seek(12_000);
    expect(session.lines).toEqual(lines);
  });

  it('produces the same events for an interactive fault as for one in the URL', () => {
    const session = new InteractiveSession({ ...DEFAULT_URL_STATE, time: 9000 });
    session.act('kill-server:0');
    session.seek(12_000);
    expect(session.urlState.acts).toEqual(KILLED.acts);
    expect(session.lines).toEqual(new InteractiveSession(KILLED).lines);
  });

  it('steps forward to the next event, and back', () => {
    const session = new InteractiveSession({ ...KILLED, time: 8500 });
    const before = session.notes.length;
    session.stepForward(5000);
    expect(session.notes.length).toBeGreaterThan(before);
    expect(session.now).toBe(9000);
    session.stepForward(5000);
    expect(session.now).toBeGreaterThan(9000);
    session.stepBack();
    expect(session.now).toBe(9000);
  });

  it('reproduces a schedule of npm run simulate, event by event', () => {
    const lines: string[] = [];
    const { virtualMs } = runSeed(42, { severity: 'many', listener: (at, note) => lines.push(line(at, note)) });
    // A session leaves it to the user to bring back the pods that a fault has stopped for good.
    const returnsAt = lines.findIndex((text) => text.endsWith('the lost pods return'));
    if (returnsAt >= 0) lines.length = returnsAt;
    expect(
      new InteractiveSession({ ...DEFAULT_URL_STATE, profile: undefined, seed: 42, test: 'many', time: virtualMs })
        .lines,
    ).toEqual(lines);
  });

  it('accepts the YAML of a topology file, and reports the same validation errors', () => {
    expect(
      new InteractiveSession({ ...DEFAULT_URL_STATE, yaml: 'servers: 5\nfailover: { downAfter: 5s }' }).description,
    ).toMatch(/5 servers.*downAfter 5 s/);
    expect(() => new InteractiveSession({ ...DEFAULT_URL_STATE, yaml: 'servers: 4' })).toThrow(
      /^topology\.yaml:1:10: 'servers' must be an odd number/,
    );
  });
});

describe('the view', () => {
  const partsAt = (time: number) => {
    const { scenario } = new InteractiveSession({ ...KILLED, time });
    return viewOf(scenario).nodes.flatMap(({ pods }) => pods);
  };

  it('describes the master, the replicas and the Sentinels in text', () => {
    const [first, second] = partsAt(8900);
    expect(first?.server?.text).toBe('master, runs, 2 replicas online');
    expect(second?.server?.text).toBe('replica, in sync with redis-0');
    expect(second?.sentinel?.text).toBe('reports redis-0 in epoch 1');
  });

  it('shows another master after the failover', () => {
    const [first, ...others] = partsAt(9300);
    expect(first?.server).toMatchObject({ role: 'none', health: 'broken' });
    expect(others.filter(({ server }) => server?.role === 'master')).toHaveLength(1);
  });

  it('has a ledger that counts the lost writes', () => {
    const { scenario } = new InteractiveSession({
      ...(STORIES.find(({ name }) => name === 'async') as (typeof STORIES)[0]).urlState,
      time: 45_000,
    });
    const { acknowledged, losses, gap } = ledgerOf(scenario, 9000);
    expect(acknowledged).toBeGreaterThan(3000);
    expect(losses?.acknowledged).toBeGreaterThan(50);
    expect(losses?.confirmed).toBe(0);
    expect(gap).toBeGreaterThan(3000);
  });
});

describe('the stories', () => {
  const lossOf = (name: string) => {
    const story = STORIES.find((one) => one.name === name) as (typeof STORIES)[0];
    return ledgerOf(new InteractiveSession({ ...story.urlState, time: 45_000 }).scenario, 9000);
  };

  it('are accurate: a partition loses writes only in async, and a switchover loses none', () => {
    const [durable, lossy, switchover] = ['durable', 'async', 'switchover'].map(
      (name) => lossOf(name).losses?.acknowledged,
    );
    expect(durable).toBe(0);
    expect(lossy).toBeGreaterThan(0);
    expect(switchover).toBe(0);
  });

  it('are accurate: a partition loses nothing in durable, and writes resume within 1.5 s', () => {
    const { losses, gap } = lossOf('durable');
    expect(losses?.acknowledged).toBe(0);
    expect(gap).toBeLessThan(1500);
  });

  it('are accurate: with two zones, writes stop until the lost zone is back', () => {
    expect(lossOf('zones').gap).toBeGreaterThan(20_000);
  });

  it.each(STORIES)('$title has a narration from its start', (story) => {
    expect(narrationAt(story, story.urlState.time)).not.toBe('');
  });
});
