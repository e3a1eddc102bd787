import { connect, type LookupFunction } from 'node:net';
import { expect, test } from 'vitest';
import { resultOf } from '../../../src/programs/agent/act/result-of.js';
import { outcomeOfError } from '../../../src/redis/endpoint.js';

const REFUSED = /^connect ECONNREFUSED 127\.0\.0\.98:1; connect ECONNREFUSED 127\.0\.0\.99:1$/;

test('a name whose addresses all refuse has nobody that listens, so an order was not carried out', async () => {
  const addresses = ['127.0.0.98', '127.0.0.99'].map((address) => ({ address, family: 4 }));
  const lookup: LookupFunction = (_host, _options, found) => found(null, addresses);
  const socket = connect({ host: 'of-two-addresses', port: 1, lookup, autoSelectFamily: true });
  const error = await new Promise<Error>((resolve) => socket.once('error', resolve));
  const outcome = outcomeOfError(error, 0);
  expect(outcome).toEqual({ kind: 'refused', message: expect.stringMatching(REFUSED), nobodyListens: true });
  expect(resultOf(outcome)).toBe('refused');
});

test.each([
  ['one that is silent may be where it listens', ['ECONNREFUSED', 'ETIMEDOUT'], 'silent'],
  ['likewise whichever is the first', ['ETIMEDOUT', 'ECONNREFUSED'], 'silent'],
  ['this machine has no IPv6, and the other address refuses', ['ENETUNREACH', 'ECONNREFUSED'], 'refused'],
  ['there is no way to any', ['ENETUNREACH', 'EADDRNOTAVAIL'], 'silent'],
])('of several addresses, %s', (_, codes, kind) => {
  const errors = codes.map((code) => Object.assign(new Error(`connect ${code}`), { code }));
  expect(outcomeOfError(new AggregateError(errors), 5)).toMatchObject({ kind });
});
