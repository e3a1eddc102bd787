import { expect, test } from 'vitest';
import { claimOf, type SiteRequest, type SiteStatus } from '../../../../src/contract/site.js';
import { type LagMemory, withPosition, withSample } from '../../../../src/programs/bridge/decide/lag.js';
import { decideRequest } from '../../../../src/programs/bridge/decide/request.js';
import { decideRoutine } from '../../../../src/programs/bridge/decide/routine.js';
import { chooseReplica } from '../../../../src/programs/bridge/peer-server.js';
import { at, NO_CLAIM, type SiteChanges, siteStatus } from './status.js';

const east = (changes?: SiteChanges) => siteStatus('east', changes);
const west = (changes?: SiteChanges) => siteStatus('west', changes);
const RESTARTED = { position: at(0, 'new') };
/** The active site has started the stream `new` from data that ends with the heartbeat of this second. */
const restartedFrom = (second: number): SiteChanges => ({
  ...RESTARTED,
  heartbeats: [
    ['stream', second],
    ['new', 2000],
  ],
});
const EMPTIED = { ...RESTARTED, heartbeats: [] };
const DEMOTED = { role: 'demoted', term: 2, follows: 'west', syncedAt: 1 } as const;
const PROMOTED = { role: 'active', term: 2, follows: undefined } as const;
const RESTORING = { isRestoring: true, hasMaster: false };
const DOWN = { servers: 0, hasMaster: false, keys: 0 };
const NEW = {
  version: 0,
  role: 'standby',
  term: 0,
  pair: undefined,
  follows: undefined,
  syncedAt: undefined,
  keys: 0,
  position: undefined,
} as const;

test.each<[string, SiteStatus, SiteStatus | undefined, string]>([
  [
    'an active site without a record',
    east({ version: 0, term: 0, pair: undefined }),
    undefined,
    'active: save active 1',
  ],
  ['an active site without its standby', east(), undefined, 'active'],
  ['an active site that meets a higher term', east(), west(PROMOTED), 'blocked: save fenced 2'],
  ['a restoring site and its standby', east(RESTORING), west(), 'starting'],
  ['a restoring site that meets a higher term', east(RESTORING), west(PROMOTED), 'blocked: save fenced 2'],
  ['a restoring standby that meets a writable site', west(RESTORING), east(), 'blocked: save fenced 1'],
  ['a restoring standby whose active site is down', west(RESTORING), east(DOWN), 'starting'],
  ['a higher term of a newer pair', east(), west({ ...PROMOTED, pair: 'Q' }), 'split-brain'],
  ['a lower term of an older pair', west({ ...PROMOTED, pair: 'Q' }), east(), 'blocked: save fenced 2'],
  [
    'a returning site that meets a newer pair',
    east({ ...DOWN, term: 5 }),
    west({ ...PROMOTED, pair: 'Q' }),
    'blocked: save fenced 5',
  ],
  ['a higher term of a standby', east(), west({ term: 5 }), 'active'],
  ['equal terms, on the site with the lower ID', east(), west({ role: 'active' }), 'blocked: save fenced 1'],
  ['equal terms, on the site with the higher ID', west({ role: 'active' }), east(), 'split-brain'],
  ['a full outage', east(DOWN), west(), 'active: allow-start'],
  ['a full outage without a link', east(DOWN), undefined, 'disconnected'],
  ['a standby', west(), east(), 'syncing: replicate'],
  ['a standby without a link', west(), undefined, 'disconnected'],
  ['a new standby', west(NEW), east(), 'syncing: save standby 1'],
  ['a new standby with a server down', west({ ...NEW, isSettled: false }), east(), 'syncing'],
  ['the active site has restarted with its data', west(), east(restartedFrom(1000)), 'syncing: replicate'],
  [
    'a standby that is loading its files',
    west({ position: undefined, heartbeats: [], isSettled: false }),
    east(),
    'syncing',
  ],
  ['the active site has restarted empty', west(), east({ ...EMPTIED, keys: 0 }), 'blocked'],
  ['the active site has restarted empty and accepted writes', west(), east({ ...RESTARTED, id: 'other' }), 'blocked'],
  [
    'the active site has restarted from an empty dump, and been refilled',
    west(),
    east({ ...EMPTIED, keys: 99 }),
    'blocked',
  ],
  ['the active site was restored from old snapshots', west(), east(restartedFrom(900)), 'blocked'],
  [
    'the active site was restored while the standby restarted',
    west({ position: undefined }),
    east(restartedFrom(900)),
    'blocked',
  ],
  [
    'the active site was restored to an earlier stream',
    west({
      heartbeats: [
        ['stream', 900],
        ['next', 1000],
      ],
    }),
    east(restartedFrom(900)),
    'blocked',
  ],
  ['a crash or a failover has lost the last 2 s', west(), east(restartedFrom(998)), 'syncing: replicate'],
  [
    'the active site has deleted most keys, and then restarted',
    west(),
    east({ ...restartedFrom(1500), keys: 1 }),
    'syncing: replicate',
  ],
  [
    'the last status of the active site predates its first write',
    west(),
    east({ keys: 0, position: at(90) }),
    'syncing: replicate',
  ],
  ['the active site has run FLUSHALL', west(), east({ keys: 0, position: at(200) }), 'syncing: replicate'],
  ['the active site has lost its volumes', west(), east(NEW), 'no-active-site'],
  ['a demoted site after the switch', east(DEMOTED), west(PROMOTED), 'syncing: save standby 2'],
  [
    'a demoted site after a forced promotion',
    east(DEMOTED),
    west({ ...PROMOTED, isForced: true, position: at(99) }),
    'blocked',
  ],
  ['a fenced site', east({ role: 'fenced', term: 2 }), west(PROMOTED), 'blocked'],
])('without a request: %s', (_, site, peer, expected) => {
  const { state, save, action } = decideRoutine(site, peer, NO_CLAIM);
  expect([state, action ?? (save && `save ${save.role} ${save.term}`)].filter(Boolean).join(': ')).toBe(expected);
});

test('demote does not report a refusal if the other site stops replying after the demotion', () => {
  expect(decideRequest({ command: 'demote' }, east(DEMOTED), undefined, 0).do).toBe('wait');
});

test.each([
  ['a promoted site that refuses the password', { claim: claimOf(west(PROMOTED)) }, 'fenced'],
  ['a standby that refuses the password', { claim: claimOf(west()) }, 'allow-start'],
  ['a site that refuses the certificate', {}, undefined],
  ['a lost site', { isPeerLost: true }, 'allow-start'],
])('a returning site that meets %s', (_, input, expected) => {
  const { save, action } = decideRoutine(east(DOWN), undefined, { ...NO_CLAIM, ...input });
  expect(save?.role ?? action).toBe(expected);
});

test.each([
  ['a fenced site', east({ role: 'fenced', term: 2 }), west(PROMOTED), 'cdkrs follow'],
  [
    'a fenced site with unrelated data',
    east({ role: 'fenced', term: 2 }),
    west({ ...PROMOTED, ...EMPTIED }),
    undefined,
  ],
  ['a standby of an empty site', west(), east({ ...EMPTIED, keys: 0 }), 'cdkrs promote --force'],
  ['a standby of a site on old snapshots', west(), east(restartedFrom(900)), undefined],
])('the advice for %s', (_, site, peer, command) => {
  expect(/'(cdkrs.*)'/.exec(decideRoutine(site, peer, NO_CLAIM).text)?.[1]).toBe(command);
});

test.each<[SiteRequest['command'], string, SiteStatus, SiteStatus | undefined, string]>([
  ['demote', 'a healthy pair', east(), west(), 'demoted 2'],
  ['demote', 'no link', east(), undefined, 'refuse'],
  ['demote', 'the standby of another site', east(), west({ follows: 'north' }), 'refuse'],
  ['demote', 'a server down', east({ isSettled: false }), west(), 'refuse'],
  ['demote', 'a repetition', east(DEMOTED), west(), 'finish'],
  ['promote', 'an active peer', west(), east({ term: 2 }), 'wait'],
  ['promote', 'a peer in the same term', west(NEW), east(NEW), 'wait'],
  ['promote', 'a demoted peer', west(), east(DEMOTED), 'active 2'],
  ['promote', 'a demoted peer with an agent down', west(), east({ ...DEMOTED, isSettled: false }), 'wait'],
  ['promote', 'one server behind', west({ commonPosition: at(99) }), east(DEMOTED), 'wait'],
  ['promote', 'a peer that has lost its position', west(), east({ ...DEMOTED, position: undefined }), 'wait'],
  ['promote', 'a peer that has lost its volumes', west(), east({ ...NEW, term: 2 }), 'wait'],
  ['promote', 'an empty site', east(NEW), west({ term: 2 }), 'wait'],
  ['promote', 'two new sites', west(NEW), east({ ...NEW, term: 1 }), 'active 1'],
  ['promote', 'no master yet', west({ ...PROMOTED, hasMaster: false }), east(DEMOTED), 'wait'],
  ['force-promote', 'no link', west(), undefined, 'active 2'],
  ['force-promote', 'a peer in a higher term', west(), east({ term: 7 }), 'active 8'],
  ['force-promote', 'an empty site', west(NEW), east(), 'refuse'],
  ['force-promote', 'an empty site whose peer has no server', west(NEW), east({ keys: 0, servers: 0 }), 'refuse'],
  ['force-promote', 'a repetition', west(PROMOTED), undefined, 'finish'],
  ['follow', 'a fenced site', east({ role: 'fenced', term: 2 }), west(PROMOTED), 'dump, standby 2'],
  ['follow', 'a peer on old snapshots', west(), east(restartedFrom(900)), 'dump, standby 1'],
  ['follow', 'a server down', east({ role: 'fenced', term: 2, isSettled: false }), west(PROMOTED), 'dump, standby 2'],
  ['follow', 'an empty peer', east({ role: 'fenced', term: 2 }), west({ ...PROMOTED, keys: 0 }), 'refuse'],
  ['follow', 'an empty peer in a split brain', east(), west({ role: 'active', keys: 0 }), 'refuse'],
  ['follow', 'split brain', east(), west({ role: 'active' }), 'fenced 1'],
  ['follow', 'the winner of equal terms', west({ role: 'active' }), east(), 'refuse'],
  ['follow', 'the site with the higher term', west(PROMOTED), east(), 'refuse'],
  ['follow', 'a peer that is still being promoted', east(), west({ ...PROMOTED, hasMaster: false }), 'wait'],
  ['follow', 'a read-only peer', east(), west(), 'refuse'],
  ['follow', 'a repetition', west({ syncedAt: undefined }), east({ ...EMPTIED, keys: 0 }), 'finish'],
])('%s with %s', (command, _, site, peer, expected) => {
  const step = decideRequest({ command }, site, peer, 1);
  const saved = step.do === 'save' && `${step.replace ? 'dump, ' : ''}${step.record.role} ${step.record.term}`;
  expect(saved || step.do).toBe(expected);
});

test('a forced promotion reports that the other site is still active', () => {
  const { text } = decideRequest({ command: 'force-promote' }, west(PROMOTED), east({ pair: 'Q' }), 1);
  expect(text).toContain('The other site is still active');
});

test('the lag counts from the newest request whose position the standby has reached', () => {
  let memory: LagMemory = { pending: [] };
  for (let second = 1; second <= 1000; second++)
    memory = withSample(memory, { askedAt: second, position: at(10 * second) });
  expect(memory.pending.length).toBeLessThanOrEqual(256);
  expect(withPosition(memory, at(5)).syncedAt).toBeUndefined();
  expect(withPosition(memory, at(99_999, 'another stream')).syncedAt).toBeUndefined();
  expect(withPosition(memory, at(5000)).syncedAt).toBeLessThanOrEqual(500);
  expect(withPosition(memory, at(9995)).syncedAt).toBe(999);
  expect(withPosition(memory, { ...at(99_999, 'after a failover'), previous: at(9985) }).syncedAt).toBe(998);
});

test('the other site replicates from a replica that can continue its stream, and never from a master', () => {
  const info = (role: string, link: string, first = 1) =>
    new Map(
      Object.entries({
        role,
        master_link_status: link,
        master_replid: 'stream',
        master_repl_offset: '100',
        repl_backlog_active: '1',
        repl_backlog_first_byte_offset: `${first}`,
      }),
    );
  const [master, able, reconnecting, fresh] = [
    info('master', ''),
    info('slave', 'up'),
    info('slave', 'down'),
    info('slave', 'up', 90),
  ];
  expect(chooseReplica([master, able, fresh], at(50), true)).toBe(1);
  expect(chooseReplica([master, reconnecting, fresh], at(50), true)).toBeUndefined();
  expect(chooseReplica([master, reconnecting, fresh], at(50), false)).toBe(2);
  expect(chooseReplica([master, reconnecting, undefined], at(50), false)).toBeUndefined();
});

test('a demotion forgets an abandoned migration, and is refused after a cutover', () => {
  const migration = { direction: 'from', external: 'source', id: 'A', startTerm: 0 } as const;
  const demote = (term: number) =>
    decideRequest({ command: 'demote' }, east({ ...NEW, term, migration }), west({ ...NEW, term }), 0);
  expect(demote(0)).toMatchObject({ do: 'save', record: { term: 1 } });
  expect(demote(0)).not.toHaveProperty('record.migration');
  expect(demote(1)).toEqual({ do: 'refuse', text: 'A cutover has moved the writes to source.' });
});
