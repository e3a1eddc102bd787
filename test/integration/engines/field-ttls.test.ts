// Shows which engines need the rule that denies TTLs on hash fields.
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { aclPropsOf } from '../../../src/constructs/topology/members.js';
import { Topology, type TopologySettings } from '../../../src/constructs/topology/settings.js';
import { PROGRAMS } from '../mover/support/plain-server.js';
import { bareServer, engineOf } from './support.js';

const TTL_MS = 1500;
const WITH_FIELD_TTLS = PROGRAMS.filter(({ name }) => /^(redis (7\.4|[89]|\d\d)|valkey (9|\d\d))/.test(name));

it.for(WITH_FIELD_TTLS)('field TTLs are denied only if a restart can lose a write: $name', async (program) => {
  const server = await bareServer(program, '--appendonly', 'yes', '--appendfsync', 'always');
  await server.ask('HSET', 'hash', 'counter', '100', 'other', '1');
  await server.ask('HPEXPIRE', 'hash', String(TTL_MS), 'FIELDS', '1', 'counter');
  expect(await server.ask('HINCRBY', 'hash', 'counter', '5')).toBe(105);
  expect(await server.ask('HPERSIST', 'hash', 'FIELDS', '1', 'counter')).toEqual([1]);
  await sleep(TTL_MS);
  await server.end();
  await server.start();

  const counter = await server.ask('HGET', 'hash', 'counter');
  const { settings } = Topology.resolve({ name: 'cache', engine: engineOf(program) });
  const { unsafeCommands } = aclPropsOf(settings as TopologySettings);
  expect(unsafeCommands?.includes('hexpire'), `the counter is ${counter}`).toBe(counter !== '105');
});
