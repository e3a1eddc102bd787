import { Duration } from 'cdk8s';
import { Profile } from '../../../../../src/index.js';
import type { Refusal } from './refusal.js';

const ms = (value: number) => Duration.millis(value);
const s = (value: number) => Duration.seconds(value);

export const FAILOVER: readonly Refusal[] = [
  {
    fault: 'a downAfter below half a second',
    props: { profile: Profile.ASYNC, failover: { downAfter: ms(400) } },
    path: ['failover', 'downAfter'],
    message: /'downAfter' must be 500 to 60000 ms, got 400 ms/,
  },
  {
    fault: 'a downAfter of an hour',
    props: { failover: { downAfter: s(3600) } },
    path: ['failover', 'downAfter'],
    message: /got 3600000 ms/,
  },
  {
    fault: 'a fraction of a millisecond',
    props: { profile: Profile.ASYNC, failover: { downAfter: ms(900.5) } },
    path: ['failover', 'downAfter'],
    message: /got 900\.5 ms/,
  },
  {
    fault: 'a failoverTimeout shorter than a promotion',
    props: { failover: { failoverTimeout: s(1) } },
    path: ['failover', 'failoverTimeout'],
    message: /3000 to 180000 ms/,
  },
  {
    fault: "Sentinel's default TILT period with a short downAfter, which can leave no replica eligible",
    props: { failover: { tiltPeriod: s(30) } },
    path: ['failover', 'tiltPeriod'],
    message: /1000 to 18000 ms, got 30000 ms\. .* If TILT mode lasts/,
  },
  {
    fault: 'a ping period at which some failovers find no replica',
    props: { failover: { pollPeriods: { ping: ms(200) } } },
    path: ['failover', 'pollPeriods', 'ping'],
    message: /'ping' must be 500 to 3000 ms, got 200 ms/,
  },
  {
    fault: 'a ping period beyond downAfter',
    props: { profile: Profile.ASYNC, failover: { downAfter: s(1), pollPeriods: { ping: s(2) } } },
    path: ['failover', 'pollPeriods', 'ping'],
    message: /500 to 1000 ms/,
  },
  {
    fault: 'an ask period that makes replies stale',
    props: { failover: { pollPeriods: { ask: ms(100) } } },
    path: ['failover', 'pollPeriods', 'ask'],
    message: /500 to 1000 ms/,
  },
  {
    fault: 'an info period that only adds load',
    props: { failover: { pollPeriods: { info: ms(50) } } },
    path: ['failover', 'pollPeriods', 'info'],
    message: /300 to 10000 ms/,
  },
  {
    fault: 'no parallel sync',
    props: { failover: { parallelSyncs: 0 } },
    path: ['failover', 'parallelSyncs'],
    message: /at least 1, got 0/,
  },
];
