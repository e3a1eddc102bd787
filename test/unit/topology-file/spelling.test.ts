import { expect, test } from 'vitest';
import { parseTopology } from '../../../src/topology-file/load.js';
import { synth } from '../constructs/synth.js';

const propsOf = (text: string) => parseTopology('cache.yaml', text).props;

test.each([
  ['profile: Durable', 'profile: durable'],
  ['profile: Profile.ASYNC', 'profile: async'],
  ['spread: PREFERRED', 'spread: preferred'],
  ['maxmemoryPolicy: ALLKEYS_LRU', 'maxmemoryPolicy: allkeys-lru'],
  ['engine: Valkey', 'engine: valkey'],
  ['servers: "3"', 'servers: 3'],
  ['verification: "true"\nstopped: no', 'verification: true\nstopped: false'],
  ['memory: 2 GiB\nfailover: { downAfter: 5 s }', 'memory: 2Gi\nfailover: { downAfter: 5s }'],
  ['labels: { version: 1.10, live: true }', 'labels: { version: "1.10", live: "true" }'],
])('%j has the same result as %j', (text, clean) => {
  expect(propsOf(text)).toEqual(propsOf(clean));
});

test.each(['memory: 2GB', 'servers: "03"', 'profile: durabel', 'stopped: maybe', 'failover: { downAfter: 5M }'])(
  '%j is refused, because its meaning is not certain',
  (text) => {
    expect(() => propsOf(text)).toThrow(/must be/);
  },
);

test.each([{ servers: '3' }, { spread: 'PREFERRED' }, { stopped: 'false' }])(
  'the props %j are still refused, because props are not converted',
  (props) => {
    expect(() => synth(props as never)).toThrow(/must be/);
  },
);
