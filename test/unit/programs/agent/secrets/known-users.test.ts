import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { USER_LIST_FILE, type UserList } from '../../../../../src/contract/users.js';
import { DRAIN_MS, KnownUsers } from '../../../../../src/programs/agent/secrets/known-users.js';
import { temporary } from '../../../../support/agent/engine.js';

const NONE: UserList = { revision: 'none', defaultUser: 'open', users: [] };
const withRules = (rules: string, defaultUser: UserList['defaultUser'] = 'drained'): UserList => ({
  revision: rules,
  defaultUser,
  users: [{ name: 'constructor', rules }],
});
const [WIDE, NARROW] = [withRules('+get +del'), withRules('+get')];

/** Creates a pod's users. `deliver` is the kubelet. */
function pod(first: UserList) {
  const dirs = { passwordsDir: temporary(), aclDir: temporary() };
  const known = new KnownUsers(dirs);
  const deliver = (list: UserList | string) => {
    writeFileSync(join(dirs.aclDir, USER_LIST_FILE), typeof list === 'string' ? list : JSON.stringify(list));
    known.refresh();
  };
  deliver(first);
  return { known, deliver, restarted: () => new KnownUsers(dirs) };
}

function exchange(...pods: { known: KnownUsers }[]): void {
  for (const from of pods) for (const to of pods) to.known.merge(from.known.shared);
}

function setClock(now: number): void {
  const spy = vi.spyOn(Date, 'now').mockReturnValue(now);
  onTestFinished(() => spy.mockRestore());
}

it.each([0, -3_600_000, 3_600_000])('the last delivery wins, also a revert and with a clock %d ms off', (skew) => {
  setClock(10_000_000);
  const [one, other] = [pod(WIDE), pod(WIDE)];
  exchange(one, other);
  setClock(10_000_000 + skew);
  one.deliver(NARROW);
  exchange(one, other);
  other.known.refresh();
  expect([other.known.list, other.restarted().list, other.known.isAhead]).toEqual([NARROW, NARROW, true]);

  // The other pod's kubelet never sees the list that is reverted.
  setClock(10_000_000);
  one.deliver(WIDE);
  exchange(one, other);
  expect([one.known.list, other.known.list, other.known.isAhead]).toEqual([WIDE, WIDE, false]);
});

it('a new pod gets the last accepted rules, which end with their user', () => {
  const old = pod(WIDE);
  old.known.accept('constructor', '+get +del', old.known.shared.version);
  const fresh = pod(withRules('+gte'));
  expect(fresh.known.acceptedRulesOf('constructor')).toBeUndefined();
  exchange(old, fresh);
  expect(fresh.known.acceptedRulesOf('constructor')).toBe('+get +del');
  fresh.deliver(NONE);
  expect([fresh.known.acceptedRulesOf('constructor'), fresh.known.names]).toEqual([undefined, ['constructor']]);
});

it('the first users disable the default user only after its last connection', () => {
  setClock(1000);
  const [one, other] = [pod(NONE), pod(NONE)];
  one.deliver(WIDE);
  setClock(DRAIN_MS);
  one.known.extendDrain();
  exchange(one, other);
  setClock(2 * DRAIN_MS - 1);
  other.deliver(WIDE);
  expect([other.known.isDefaultOpen, pod(WIDE).known.isDefaultOpen]).toEqual([true, false]);
  setClock(2 * DRAIN_MS);
  expect([one.known.isDefaultOpen, other.known.isDefaultOpen]).toEqual([false, false]);
});

it.each([
  { lateMs: 0, isOpen: true },
  { lateMs: DRAIN_MS - 1, isOpen: true },
  { lateMs: DRAIN_MS, isOpen: false },
])('first users that come from a new pod, $lateMs ms late, leave the default user open: $isOpen', (test) => {
  setClock(1000);
  const running = pod(NONE);
  setClock(2000);
  const replaced = pod(WIDE);
  setClock(2000 + test.lateMs);
  exchange(replaced, running);
  running.deliver(WIDE);
  expect([running.known.isDefaultOpen, replaced.known.isDefaultOpen]).toEqual([test.isOpen, test.isOpen]);
});

it('an explicit setting disables the default user at once', () => {
  const { known, deliver } = pod(NONE);
  deliver(WIDE);
  deliver(withRules('+get', 'closed'));
  expect(known.isDefaultOpen).toBe(false);
});

it.each(['{', '{}', '{"users":[{"name":"a b","rules":"+get"}]}'])('ignores a list that was edited to %s', (text) => {
  const { known, deliver } = pod(WIDE);
  deliver(text);
  expect(known.list).toEqual(WIDE);
});
