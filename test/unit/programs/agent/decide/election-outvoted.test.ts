import { describe, expect, it } from 'vitest';
import { MINE, NOBODY, outcomeOf, play } from './electing.js';
import { Scene } from './scene.js';

describe('an outvoted agent', () => {
  it('retries in the epoch after the later epoch that a Sentinel has voted in', () => {
    const scenario = play(new Scene());
    scenario.votes = (_, epoch) => (epoch < 10 ? { leader: 'id-q1', epoch: 9 } : MINE(epoch));
    expect(outcomeOf(scenario)).toEqual({ outcome: 'elected', epoch: 10 });
    expect(scenario.orders('ask-votes')).toMatchObject([{ epoch: 6 }, { epoch: 10 }]);
  });

  it('wins the next epoch against a Sentinel that is also requesting votes', () => {
    const scene = new Scene();
    const scenario = play(scene);
    scenario.votes = (sentinel, epoch) => {
      scene.sentinelsSay({ failoverInProgress: true }, ['q1']);
      return epoch === 6 && sentinel === 'q1' ? { leader: 'id-q1', epoch } : epoch === 6 ? NOBODY : MINE(epoch);
    };
    expect(outcomeOf(scenario)).toEqual({ outcome: 'elected', epoch: 7 });
    expect(scenario.at).toBeLessThan(200);
  });

  it('yields to a Sentinel that has a majority and is running a failover, even before it reports being elected', () => {
    const scene = new Scene();
    const scenario = play(scene);
    scenario.votes = (_, epoch) => {
      scene.sentinelsSay({ failoverInProgress: true }, ['q1']);
      return { leader: 'id-q1', epoch };
    };
    expect(outcomeOf(scenario)).toEqual({ outcome: 'lost', why: 'a majority voted for q1', again: 200 });
    expect(scenario.orders('ask-votes')).toHaveLength(1);
  });

  it('first checks whether a Sentinel that has a majority is running a failover', () => {
    const scene = new Scene().forget();
    const scenario = play(scene);
    scenario.votes = (sentinel, epoch) => (sentinel === 'q1' ? undefined : { leader: 'id-q1', epoch });
    scenario.onOrder = ({ do: kind }) => {
      if (kind === 'ask-votes') scene.sentinelsSay('silent', ['q1']);
      return false;
    };
    scene.latency = 30;
    scenario.run(250);
    scene.sentinelsSay({ failoverInProgress: true }, ['q1']);
    expect(outcomeOf(scenario)).toEqual({ outcome: 'lost', why: 'a majority voted for q1', again: 200 });
    expect(scenario.orders('ask-votes')).toHaveLength(1);
  });

  it('retries in the next epoch if the Sentinel that has a majority has aborted its failover', () => {
    const scenario = play(new Scene());
    scenario.votes = (_, epoch) => (epoch === 6 ? { leader: 'id-q1', epoch } : MINE(epoch));
    expect(outcomeOf(scenario)).toEqual({ outcome: 'elected', epoch: 7 });
  });

  it('does not wait for an unresponsive Sentinel to break a tie', () => {
    const scene = new Scene().sentinelsSay('silent', ['q0']).askAll().advance(1000);
    const scenario = play(scene);
    scenario.votes = (sentinel, epoch) => (epoch === 6 && sentinel === 'q2' ? { leader: 'id-q2', epoch } : MINE(epoch));
    expect(outcomeOf(scenario)).toEqual({ outcome: 'elected', epoch: 7 });
    expect(scenario.at).toBeLessThan(400);
  });

  it('waits for the remaining votes after the first, to learn the latest epoch', () => {
    const scene = new Scene().sentinelsSay('silent', ['q0']).askAll().advance(1000);
    const scenario = play(scene);
    scenario.votes = (sentinel, epoch) => {
      if (epoch > 6) return MINE(epoch);
      return sentinel === 'q1' ? { leader: 'id-q2', epoch: 6 } : undefined;
    };
    scenario.until(() => scenario.orders('ask-votes').length > 0, 1000);
    scenario.run(100);
    scene.vote('q2', { order: 1, leader: 'id-q2', epoch: 6 });
    expect(outcomeOf(scenario)).toEqual({ outcome: 'elected', epoch: 7 });
  });

  it('waits for the deciding vote of a Sentinel that may only be slow', () => {
    const scenario = play(new Scene());
    scenario.votes = (sentinel, epoch) =>
      sentinel === 'q0' ? undefined : sentinel === 'q1' ? { leader: 'id-q1', epoch } : MINE(epoch);
    scenario.run(900);
    expect(scenario.orders('ask-votes')).toHaveLength(1);
  });

  it('waits for the announcement of another agent that has won', () => {
    const scene = new Scene();
    const scenario = play(scene);
    scenario.votes = (sentinel, epoch) => (sentinel === 'q0' ? MINE(epoch) : { leader: 'agent-1', epoch });
    scenario.run(900);
    expect(scenario.orders('ask-votes')).toHaveLength(1);
    scene.sentinelsSay({ master: 's1', epoch: 6 });
    expect(outcomeOf(scenario)).toEqual({ outcome: 'lost', why: 'the Sentinels report s1' });
    expect(scenario.orders('ask-votes')).toHaveLength(1);
  });

  it('retries after a second if the winning agent announces nothing', () => {
    const scenario = play(new Scene());
    scenario.votes = (_, epoch) => (epoch === 6 ? { leader: 'agent-1', epoch } : MINE(epoch));
    expect(outcomeOf(scenario)).toEqual({ outcome: 'elected', epoch: 7 });
    expect(scenario.at).toBeGreaterThanOrEqual(1000);
  });

  it('retries after a delay that differs for each agent', () => {
    const times = ['s0', 's1', 's2'].map((me) => {
      const scenario = play(new Scene({ me }));
      scenario.votes = (_, epoch) => ({ leader: epoch === 6 ? 'agent-9' : scenario.scene.plan.electorId, epoch });
      outcomeOf(scenario);
      return scenario.at;
    });
    expect(new Set(times).size).toBe(3);
  });

  it('tries the following epochs if the Sentinels are in a later epoch than they report', () => {
    const scenario = play(new Scene());
    scenario.votes = (_, epoch) => (epoch < 9 ? { leader: 'agent-1', epoch: 4 } : MINE(epoch));
    expect(outcomeOf(scenario)).toEqual({ outcome: 'elected', epoch: 9 });
  });

  it('gives up after five attempts', () => {
    const scenario = play(new Scene());
    scenario.votes = (_, epoch) => ({ leader: 'id-q1', epoch });
    expect(outcomeOf(scenario)).toEqual({ outcome: 'lost', why: 'outvoted 5 times' });
    expect(scenario.orders('ask-votes').map((order) => order.do === 'ask-votes' && order.epoch)).toEqual([
      6, 7, 8, 9, 10,
    ]);
  });

  it('loses if the Sentinels report another master by then', () => {
    const scene = new Scene();
    const scenario = play(scene);
    scenario.votes = () => {
      scene.sentinelsSay({ master: 's1', epoch: 6 });
      return NOBODY;
    };
    expect(outcomeOf(scenario)).toEqual({ outcome: 'lost', why: 'the Sentinels report s1' });
  });
});
