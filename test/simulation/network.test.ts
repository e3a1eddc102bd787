import { expect, it } from 'vitest';
import { EventQueue } from '../../simulator/model/events.js';
import { SimulatedNetwork } from '../../simulator/model/network.js';
import { Random } from '../../simulator/model/random.js';

function networkOf(hosts: number) {
  const events = new EventQueue();
  const network = new SimulatedNetwork(
    events,
    new Random(1, 'network'),
    { typical: 0.5, late: 20, lateShare: 0 },
    hosts,
  );
  const arrived: string[] = [];
  const arrives = (what: string) => () => void arrived.push(what);
  return { events, network, arrived, arrives };
}

it('packets held by a partition arrive after it heals, unless their sender has been deleted', () => {
  const { events, network, arrived, arrives } = networkOf(3);
  for (const other of [0, 1]) network.cut(other, 2);
  network.send(0, 2, arrives('from the pod that lives'));
  network.send(1, 2, arrives('from the pod that is gone'));
  events.runUntil(1000);
  network.forgetFrom(1);
  for (const other of [0, 1]) network.heal(other, 2);
  events.runUntil(10_000);
  expect(arrived).toEqual(['from the pod that lives']);
});

it('held packets are dropped if their sender is deleted after the partition heals but before it retransmits', () => {
  const { events, network, arrived, arrives } = networkOf(2);
  network.cut(0, 1);
  network.send(0, 1, arrives('late'));
  events.runUntil(1000);
  network.heal(0, 1);
  network.forgetFrom(0);
  events.runUntil(10_000);
  expect(arrived).toEqual([]);
});

it('traffic to a deleted pod is lost until its address is removed from the routing', () => {
  const { events, network, arrived, arrives } = networkOf(2);
  network.lose(1);
  network.connect(0, 1, arrives('a connection to the pod that is gone'));
  network.send(0, 1, arrives('data for the pod that is gone'));
  events.runUntil(2000);
  expect(network.connects(0, 1)).toBe(false);
  network.settle(1);
  network.connect(0, 1, arrives('a connection after it'));
  events.runUntil(20_000);
  expect(arrived).toEqual(['a connection after it']);
});

it('a partition stays in effect when the routing of an address inside it is updated', () => {
  const { events, network, arrived, arrives } = networkOf(2);
  network.cut(0, 1);
  network.cut(1, 0);
  network.lose(1);
  network.settle(1);
  network.connect(0, 1, arrives('into the cut'));
  events.runUntil(5000);
  expect(arrived).toEqual([]);
  network.heal(0, 1);
  network.heal(1, 0);
  events.runUntil(30_000);
  expect(arrived).toEqual(['into the cut']);
});

it.each([
  ['begins before the first retransmission', 900, 5000],
  ['ends before the first retransmission', 2000, 2010],
])('packets held by two partitions arrive in order when the second partition %s', (_, between, end) => {
  const { events, network, arrived, arrives } = networkOf(2);
  network.cut(0, 1);
  network.send(0, 1, arrives('first'));
  events.runUntil(between);
  network.heal(0, 1);
  network.send(0, 1, arrives('second'));
  network.cut(0, 1);
  network.send(0, 1, arrives('third'));
  events.runUntil(end);
  network.heal(0, 1);
  events.runUntil(30_000);
  expect(arrived).toEqual(['first', 'second', 'third']);
});

it('messages stay in order through several partitions', () => {
  const { events, network, arrived, arrives } = networkOf(2);
  for (const [from, to] of [
    [0, 700],
    [750, 1380],
    [1390, 1500],
  ] as const) {
    events.runUntil(from);
    network.cut(0, 1);
    network.send(0, 1, arrives(`sent at ${from}`));
    events.runUntil(to);
    network.heal(0, 1);
  }
  events.runUntil(10_000);
  expect(arrived).toEqual(['sent at 0', 'sent at 750', 'sent at 1390']);
});
