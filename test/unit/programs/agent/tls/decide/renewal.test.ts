import { describe, expect, it } from 'vitest';
import {
  CERTIFICATE_POLL_MS,
  decideRenewal,
  newRenewalMemory,
  type RenewalMemory,
  type RenewalObservation,
  type SentinelCertificate,
} from '../../../../../../src/programs/agent/tls/decide/renewal.js';

const OLD = 'a'.repeat(16);
const NEW = 'b'.repeat(16);

type Look = Pick<RenewalObservation, 'server' | 'sentinels'> & Partial<Pick<RenewalObservation, 'announcesAddresses'>>;

/**
 * Runs the decision once for each observation, and returns its commands each time, or 'waits' or 'settled' if there are
 * none.
 */
function done(looks: readonly Look[], own: number | 'none' = 0, hasServer = true): string[] {
  let memory: RenewalMemory = newRenewalMemory();
  return looks.map((look, count) => {
    const now = 1000 + count * CERTIFICATE_POLL_MS;
    const step = decideRenewal(
      {
        now,
        current: NEW,
        polledAt: now - 1,
        hasServer,
        own: own === 'none' ? undefined : own,
        announcesAddresses: false,
        ...look,
      },
      memory,
    );
    memory = step.memory;
    const orders = step.orders.map((order) => order.do).filter((order) => order !== 'poll');
    return orders.join(' ') || (memory.settled === NEW && step.why === 'in use' ? 'settled' : 'waits');
  });
}

/**
 * Builds the Sentinels' state from one character each: `n` new certificate, `o` old certificate, `?` unknown
 * certificate, `x` untrusted, `-` down, `!` old certificate and unhealthy. The Sentinel at index `shaken` is unhealthy
 * too.
 */
function sentinels(ids: string, shaken?: number): SentinelCertificate[] {
  return [...ids].map((id, place) => ({
    address: `10.0.0.${place + 1}`,
    id: id === 'n' ? NEW : id === 'o' || id === '!' ? OLD : undefined,
    healthy: place !== shaken && !'x-!'.includes(id),
    ...(id === 'x' && { untrusted: true }),
    ...(id === '-' && { away: true }),
  }));
}

const three = (look: Look, times = 3) => Array<Look>(times).fill(look);

describe('after a certificate renewal', () => {
  it.each<[string, number | 'none', Look, string[]]>([
    [
      'nothing is done if the server and Sentinel already use the new certificate',
      0,
      { server: NEW, sentinels: sentinels('noo') },
      ['settled', 'settled', 'settled'],
    ],
    [
      'a server loads the certificate without a restart',
      0,
      { server: OLD, sentinels: sentinels('noo') },
      ['load', 'load', 'load'],
    ],
    [
      'a server whose certificate is unknown is polled again',
      0,
      { server: undefined, sentinels: sentinels('noo') },
      ['waits', 'waits', 'waits'],
    ],
    [
      'the first Sentinel restarts once all have been healthy for 10 s',
      0,
      { server: NEW, sentinels: sentinels('ooo') },
      ['waits', 'waits', 'end-sentinel'],
    ],
    [
      'the server and the Sentinel are updated independently',
      0,
      { server: OLD, sentinels: sentinels('ooo') },
      ['load', 'load', 'end-sentinel load'],
    ],
    [
      'the second Sentinel waits for the first',
      1,
      { server: NEW, sentinels: sentinels('ooo') },
      ['waits', 'waits', 'waits'],
    ],
    [
      'the second Sentinel waits if the certificate of the first is unknown',
      1,
      { server: NEW, sentinels: sentinels('?oo') },
      ['waits', 'waits', 'waits'],
    ],
    [
      'the second Sentinel restarts after the first',
      1,
      { server: NEW, sentinels: sentinels('noo') },
      ['waits', 'waits', 'end-sentinel'],
    ],
    [
      'the last Sentinel waits for the second',
      2,
      { server: NEW, sentinels: sentinels('noo') },
      ['waits', 'waits', 'waits'],
    ],
    [
      'the last Sentinel restarts after all others',
      2,
      { server: NEW, sentinels: sentinels('nno') },
      ['waits', 'waits', 'end-sentinel'],
    ],
    [
      'no Sentinel restarts while another is unhealthy',
      0,
      { server: NEW, sentinels: sentinels('ooo', 2) },
      ['waits', 'waits', 'waits'],
    ],
    [
      'an unhealthy Sentinel restarts too, because the old certificate may be the cause',
      0,
      { server: NEW, sentinels: sentinels('ooo', 0) },
      ['waits', 'waits', 'end-sentinel'],
    ],
    [
      'the second Sentinel does not wait for the last, whose certificate is not trusted',
      1,
      { server: NEW, sentinels: sentinels('nox') },
      ['waits', 'waits', 'end-sentinel'],
    ],
    [
      'the last Sentinel waits for the second, whose certificate is not trusted',
      2,
      { server: NEW, sentinels: sentinels('nxo') },
      ['waits', 'waits', 'waits'],
    ],
    [
      'a pod without a Sentinel updates only its server',
      'none',
      { server: NEW, sentinels: sentinels('ooo') },
      ['settled', 'settled', 'settled'],
    ],
    [
      'a Sentinel whose certificate is unknown is not restarted',
      0,
      { server: NEW, sentinels: sentinels('?oo') },
      ['waits', 'waits', 'waits'],
    ],
  ])('%s', (_, own, look, orders) => {
    expect(done(three(look), own)).toEqual(orders);
  });

  it.each<[string, number, string, boolean, number | undefined]>([
    ['waits for Sentinels that are down', 0, 'o--', false, undefined],
    [
      'with an untrusted certificate waits only briefly for one that is down, which may be waiting for it',
      0,
      'o-x',
      true,
      6,
    ],
    ['with an untrusted certificate waits only briefly for its turn', 2, 'n-o', true, 6],
    ['with an untrusted certificate waits only briefly for a failover that cannot get votes', 0, 'o!!', true, 6],
    [
      'with an untrusted certificate still waits for earlier Sentinels that are untrusted too',
      2,
      'x-o',
      true,
      undefined,
    ],
  ])('a Sentinel %s', (_, own, ids, isUnaccepted, endsAfter) => {
    const all = sentinels(ids).map((one, place) => (place === own ? { ...one, untrusted: isUnaccepted } : one));
    const orders = done(three({ server: NEW, sentinels: all }, 12), own);
    expect(orders.indexOf('end-sentinel')).toBe(endsAfter ?? -1);
  });

  it('a Sentinel-only pod loads nothing into a server', () => {
    expect(done(three({ server: undefined, sentinels: sentinels('nno') }), 0, false)).toEqual([
      'settled',
      'settled',
      'settled',
    ]);
  });

  it('a Sentinel is not killed again while its container restarts', () => {
    const looks = [
      ...three({ server: NEW, sentinels: sentinels('ooo') }),
      ...three({ server: NEW, sentinels: sentinels('ooo') }, 8),
    ];
    expect(done(looks).filter((order) => order === 'end-sentinel')).toHaveLength(1);
  });

  it('a briefly unhealthy Sentinel resets the 10 s wait', () => {
    const healthy = { server: NEW, sentinels: sentinels('ooo') };
    const shaken = { server: NEW, sentinels: sentinels('ooo', 1) };
    expect(done([healthy, healthy, shaken, healthy, healthy, healthy])).toEqual([
      'waits',
      'waits',
      'waits',
      'waits',
      'waits',
      'end-sentinel',
    ]);
  });

  it('the agent acts only on fresh observations', () => {
    const first = decideRenewal(
      {
        now: 1,
        current: NEW,
        polledAt: Number.NEGATIVE_INFINITY,
        hasServer: true,
        own: 0,
        announcesAddresses: false,
        sentinels: [],
      },
      newRenewalMemory(),
    );
    expect(first.orders).toEqual([{ do: 'poll' }]);
    const looked = {
      now: 2,
      current: NEW,
      polledAt: 1,
      server: OLD,
      hasServer: true,
      announcesAddresses: false,
      own: 0,
      sentinels: sentinels('ooo'),
    };
    const second = decideRenewal(looked, first.memory);
    expect(decideRenewal({ ...looked, now: 3 }, second.memory).orders).toEqual([{ do: 'poll' }]);
  });
});

/**
 * Simulates a renewal with three agents whose polls are `apart` milliseconds apart. A Sentinel restart takes 2.5 s, and
 * the Sentinel is back (`isBack`) a second after that. `seen` returns what an agent observes of a Sentinel.
 *
 * Returns the final certificate IDs, and the highest number of Sentinels that were down at once.
 */
function playMesh(
  apart: number,
  seen: (id: string, isBack: boolean, isOwn: boolean) => Omit<SentinelCertificate, 'address'>,
) {
  const ids = [OLD, OLD, OLD];
  const downUntil = [0, 0, 0];
  const memories = ids.map(() => newRenewalMemory());
  let maxDown = 0;
  for (let now = 0; now < 300_000; now += 100) {
    for (const [own, memory] of memories.entries()) {
      if ((now + own * apart) % CERTIFICATE_POLL_MS !== 0) continue;
      const all = ids.map((id, each) => ({
        address: `${each}`,
        ...seen(id, now >= (downUntil[each] as number) + 1000, each === own),
      }));
      const step = decideRenewal(
        {
          now,
          current: NEW,
          polledAt: now,
          server: NEW,
          hasServer: true,
          own,
          announcesAddresses: false,
          sentinels: all,
        },
        memory,
      );
      memories[own] = step.memory;
      if (!step.orders.some((order) => order.do === 'end-sentinel')) continue;
      downUntil[own] = now + 2500;
      ids[own] = NEW;
    }
    maxDown = Math.max(maxDown, downUntil.filter((until) => now < until).length);
  }
  return { ids, maxDown };
}

const EACH_IN_ITS_TURN = { ids: [NEW, NEW, NEW], maxDown: 1 };

it('two Sentinels are never down at once, however the polls of the agents are offset', () => {
  for (let offset = 0; offset < 12; offset++) {
    expect(playMesh(offset * 400, (id, isBack) => ({ id, healthy: isBack }))).toEqual(EACH_IN_ITS_TURN);
  }
});

it('an abrupt CA replacement updates every Sentinel, and two are never down at once', () => {
  const played = playMesh(1200, (id, isBack, isOwn) => ({
    // An agent cannot connect to a Sentinel with the old CA, but can read the local Sentinel's file.
    id: id === NEW || isOwn ? id : undefined,
    healthy: id === NEW && isBack,
    untrusted: id !== NEW,
  }));
  expect(played).toEqual(EACH_IN_ITS_TURN);
});

describe('a Sentinel with the current certificate that announces IP addresses instead of host names', () => {
  const tells = (over: Partial<Look> = {}) => ({
    server: NEW,
    sentinels: sentinels('nnn'),
    announcesAddresses: true,
    ...over,
  });
  it.each<[string, number, readonly Look[], string]>([
    ['restarts once all have been healthy for 10 s', 0, three(tells(), 3), 'end-sentinel'],
    ['waits for its turn by ordinal', 1, three(tells(), 4), 'waits'],
    ['restarts 10 s after the previous ordinal', 1, three(tells(), 5), 'end-sentinel'],
    ['waits while another Sentinel is unhealthy', 0, three(tells({ sentinels: sentinels('nnn', 2) }), 9), 'waits'],
    [
      'is not restarted if it announces host names again',
      0,
      [tells(), tells({ announcesAddresses: false })],
      'settled',
    ],
  ])('%s', (_, own, looks, last) => {
    expect(done(looks, own).at(-1)).toBe(last);
  });

  it('is also detected after the certificate renewal has completed', () => {
    const settled = tells({ announcesAddresses: false });
    expect(done([settled, settled, ...three(tells(), 4)])).toContain('end-sentinel');
  });
});
