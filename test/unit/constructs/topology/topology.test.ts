import { Duration, Size } from 'cdk8s';
import { describe, expect, test } from 'vitest';
import { typeViolations } from '../../../../src/constructs/topology/api-schema.js';
import { Topology } from '../../../../src/constructs/topology/settings.js';
import { Auth, Profile, type RedisSentinelProps, Sentinels } from '../../../../src/index.js';
import { EVERY_PROP, TOPOLOGIES } from '../topologies.js';
import { BACKUP } from './refusals/backup.js';
import { DURABLE } from './refusals/durable.js';
import { ENGINE } from './refusals/engine.js';
import { FAILOVER } from './refusals/failover.js';
import { MEMBERS } from './refusals/members.js';
import { NAMES } from './refusals/names.js';
import { PASSWORD } from './refusals/password.js';
import type { Refusal } from './refusals/refusal.js';
import { SIZES } from './refusals/sizes.js';
import { TLS } from './refusals/tls.js';
import { WRITE_SAFETY } from './refusals/write-safety.js';

/** Returns the validation errors of the props. */
function checkTopology(props: RedisSentinelProps & { readonly name: string }) {
  return Topology.resolve(props).violations ?? typeViolations(props);
}

/** The cases, grouped like the files in src/constructs/topology/props. */
const REFUSALS: Record<string, readonly Refusal[]> = {
  members: MEMBERS,
  'write safety': WRITE_SAFETY,
  backups: BACKUP,
  'the durable profile': DURABLE,
  failover: FAILOVER,
  sizes: SIZES,
  engine: ENGINE,
  names: NAMES,
  password: PASSWORD,
  tls: TLS,
};

describe.each(Object.entries(REFUSALS))('%s', (_title, cases) => {
  test.each(cases)('rejects $fault', ({ props, path, message: says }) => {
    const violations = checkTopology({ name: 'cache', ...props });
    expect(violations).toHaveLength(1);
    expect(violations[0]?.path).toEqual(path);
    if (typeof says === 'string') expect(violations[0]?.message).toContain(says);
    else expect(violations[0]?.message).toMatch(says);
  });
});

/** The verbs that the fix in an error message begins with. */
const FIX = /^(Add|Annotate|Change|Choose|Copy|Increase|List|Remove|Set|Use|Write) \S/;

test.each(Object.values(REFUSALS).flat())(
  'the message for $fault has a sentence for the rule, one for the fix, and at most one for the reason',
  ({ props, path }) => {
    const [violation] = checkTopology({ name: 'cache', ...props });
    const sentences = violation?.message.split(/(?<=\.) /) ?? [];
    expect(sentences[0]).toMatch(/^'[\w.]+' must .+\.$/);
    expect(sentences[1]).toMatch(FIX);
    expect(sentences.length).toBeLessThanOrEqual(3);
    expect(sentences.at(-1)).toMatch(/^[A-Z].+\.$/);
    expect(violation?.path).toEqual(path);
  },
);

test.each(Object.entries(TOPOLOGIES))('accepts %s', (_title, props) => {
  expect(checkTopology({ name: 'cache', ...props })).toEqual([]);
});

test('never includes a password in an error', () => {
  const messages = checkTopology({ name: 'cache', auth: Auth.literal('hunter2\n') });
  expect(messages).toHaveLength(2);
  expect(JSON.stringify(messages)).not.toContain('hunter2');
});

test('reports all validation errors at once, ordered by kind', () => {
  const paths = checkTopology({
    ...EVERY_PROP,
    name: 'X',
    sentinels: Sentinels.separate({ count: 4 }),
    memory: Size.mebibytes(1),
  }).map(({ path }) => path[0]);
  expect(paths).toEqual(['name', 'sentinels', 'memory', 'resources']);
});

test('an invalid downAfter causes one error, not one for each derived period', () => {
  expect(checkTopology({ name: 'cache', failover: { downAfter: Duration.millis(10) } })).toHaveLength(1);
});

test.each([500, 1000, 3000, 10_000, 60_000])('a downAfter of %i ms needs no other setting in async', (downAfter) => {
  expect(
    checkTopology({ name: 'cache', profile: Profile.ASYNC, failover: { downAfter: Duration.millis(downAfter) } }),
  ).toEqual([]);
});
