import { createHash } from 'node:crypto';
import { mkdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { USER_LIST_FILE } from '../../../../../src/contract/users.js';
import { readSettings } from '../../../../../src/programs/agent/config/agent-settings.js';
import {
  Accounts,
  LOAD_SELECTOR,
  NO_DATA_ACCESS,
  userLister,
} from '../../../../../src/programs/agent/secrets/accounts.js';
import { KnownUsers } from '../../../../../src/programs/agent/secrets/known-users.js';
import { REVOKED_FILE, UserPasswords } from '../../../../../src/programs/agent/secrets/user-passwords.js';
import { derivedPassword, INTERNAL_USERS } from '../../../../../src/redis/internal-users.js';
import { temporary } from '../../../../support/agent/engine.js';
import { environment } from '../../../../support/agent/environment.js';

const AWKWARD = String.raw` it's "quoted" # \a\\ $HOME >x ~* +@all pässwörd→`;
const hash = (text: string) => createHash('sha256').update(text).digest('hex');
const ofOwn = (password: string, user: (typeof INTERNAL_USERS)[number]) => hash(derivedPassword(password, user));

const SHOP = expect.objectContaining({ id: 'shop', parts: ['server', 'sentinel'] });

const TEMPLATE = `user default -@all +role
user agent -@all +ping
`;

/** Creates the configuration and Secret directories of a pod with ACL users. */
function pod(users: Readonly<Record<string, string | Buffer>> = {}, template = TEMPLATE, variables = {}) {
  const folder = temporary();
  const dirs = { CONFIG_DIR: join(folder, 'config'), ACL_DIR: join(folder, 'acl'), KEPT_DIR: join(folder, 'kept') };
  for (const dir of Object.values(dirs)) mkdirSync(dir);
  for (const file of ['users.acl', 'sentinel-users.acl']) writeFileSync(join(dirs.CONFIG_DIR, file), template);
  const give = (user: string, value: string | Buffer) => writeFileSync(join(dirs.ACL_DIR, user), value);
  for (const [user, value] of Object.entries(users)) give(user, value);
  const settings = readSettings(environment({ ...dirs, PASSWORD_FILE: join(dirs.ACL_DIR, 'password'), ...variables }));
  const shop = { name: 'shop', passwordKey: 'shop', rules: '~shop:* -@all +get' };
  const list = template === TEMPLATE ? { defaultUser: 'closed', users: [shop] } : { defaultUser: 'open', users: [] };
  give(USER_LIST_FILE, JSON.stringify(list));
  const known = new KnownUsers(settings);
  known.refresh();
  const listed = new UserPasswords(dirs.KEPT_DIR, userLister(settings, known));
  return { settings, known, listed, give, dirs };
}

describe('the generated ACL lines', () => {
  it('contain password hashes instead of passwords', () => {
    const { settings, known, listed } = pod({ shop: AWKWARD });
    listed.refresh();
    const lines = new Accounts(settings, { used: 'old', accepted: 'new' }, known, listed).sentinelAuth().userLines;
    expect(lines).toEqual([
      'user default off resetpass -@all +role',
      `user agent on #${ofOwn('old', 'agent')} #${ofOwn('new', 'agent')} -@all +ping`,
      `user shop on #${hash(AWKWARD)} -@all +role`,
    ]);
  });

  it("have none of an application's rules, which could keep the server from starting", () => {
    const { settings, known, listed } = pod({ shop: 'a' });
    listed.refresh();
    const { userLines } = new Accounts(settings, { used: 'x' }, known, listed).serverAuth([]);
    expect(userLines[2]).toBe(`user shop on #${hash('a')} ${NO_DATA_ACCESS}`);
  });

  it('disable a user that has no password', () => {
    const { settings, known, listed } = pod();
    listed.refresh();
    const lines = new Accounts(settings, { used: 'x' }, known, listed).sentinelAuth().userLines;
    expect(lines[2]).toBe('user shop off resetpass -@all +role');
  });

  it('give the default user its own password, and write access to all keys only until the data is loaded', () => {
    const { settings, known, listed } = pod({ password: 'app' }, 'user default ~a +@all (+publish &b)\n');
    listed.refresh();
    const accounts = new Accounts(settings, { used: 'internal' }, known, listed);
    expect(accounts.serverAuth(['-replicaof'])).toEqual({
      password: 'app',
      userLines: [`user default on #${hash('app')} ~a +@all (+publish &b) -replicaof ${LOAD_SELECTOR}`],
    });
    expect(accounts.afterLoadCommand()).toEqual(['ACL', 'SETUSER', 'default', 'clearselectors', '(+publish &b)']);
  });

  it("give the default user the Sentinels' own password only on the Sentinels", () => {
    const file = join(temporary(), 'password');
    writeFileSync(file, 'sentinels');
    const { settings, known, listed } = pod({ password: 'servers' }, 'user default +ping\n', {
      SENTINEL_PASSWORD_FILE: file,
    });
    listed.refresh();
    const accounts = new Accounts(settings, { used: 'internal' }, known, listed);
    expect(accounts.sentinelAuth().userLines).toEqual([`user default on #${hash('sentinels')} +ping`]);
    expect(accounts.serverAuth([]).userLines).toEqual([`user default on #${hash('servers')} +ping ${LOAD_SELECTOR}`]);
  });
});

it('sets all passwords of a user in one ACL SETUSER, so that none is briefly invalid', () => {
  const { settings, known, listed, give } = pod({ shop: 'first' });
  listed.refresh();
  give('shop', 'second');
  listed.refresh();
  const accounts = new Accounts(settings, { used: 'old', accepted: 'new' }, known, listed);
  expect(accounts.internalUserCommands('server')).toEqual([
    ['ACL', 'SETUSER', 'agent', 'resetpass', 'on', `#${ofOwn('old', 'agent')}`, `#${ofOwn('new', 'agent')}`],
  ]);
  expect(accounts.userCommands('server')[1]).toEqual([
    'ACL',
    'SETUSER',
    'shop',
    'resetpass',
    'on',
    `#${hash('second')}`,
    `#${hash('first')}`,
  ]);
});

it('each internal user has a distinct derived password', () => {
  const passwords = INTERNAL_USERS.map((user) => derivedPassword(AWKWARD, user));
  expect(new Set(passwords).size).toBe(INTERNAL_USERS.length);
  for (const password of passwords) expect(password).toMatch(/^[\w-]{43}$/);
});

describe('passwords of application users', () => {
  it('keep the current and the previous value as hashes, in a private file that survives an agent restart', () => {
    const { listed, give, dirs } = pod({ shop: 'first' });
    expect(listed.users).toEqual([SHOP]);
    expect(listed.refresh()).toEqual([{ user: SHOP, changed: true }]);
    expect(listed.refresh()).toEqual([{ user: SHOP, changed: false }]);
    for (const [value, kept] of [
      ['second', ['second', 'first']],
      ['third', ['third', 'second']],
      ['second', ['second', 'third']],
    ] as const) {
      give('shop', value);
      expect(listed.refresh()).toEqual([{ user: SHOP, changed: true }]);
      expect(listed.hashesOf('shop')).toEqual(kept.map(hash));
    }
    const again = new UserPasswords(dirs.KEPT_DIR, () => listed.users);
    expect(again.hashesOf('shop')).toEqual(['second', 'third'].map(hash));
    const file = join(dirs.KEPT_DIR, 'user-passwords');
    expect(statSync(file).mode & 0o777).toBe(0o600);
    expect(readFileSync(file, 'utf8')).not.toContain('second');
  });

  it('move through the keys of a rotation without a gap, and end only when the previous one is removed', () => {
    const { listed, give, dirs } = pod({ shop: 'old', 'shop.next': 'new' });
    listed.refresh();
    expect(listed.hashesOf('shop')).toEqual(['old', 'new'].map(hash));
    give('shop', 'new');
    give('shop.previous', 'old');
    rmSync(join(dirs.ACL_DIR, 'shop.next'));
    listed.refresh();
    expect([listed.hashesOf('shop'), listed.ended]).toEqual([['new', 'old'].map(hash), []]);
    rmSync(join(dirs.ACL_DIR, 'shop.previous'));
    listed.refresh();
    expect(listed.hashesOf('shop')).toEqual([hash('new')]);
    const afterRestart = new UserPasswords(dirs.KEPT_DIR, () => listed.users);
    expect(afterRestart.ended).toEqual(
      ['server', 'sentinel'].map((part) => ({ name: 'shop', hash: hash('old'), part })),
    );
  });

  it.each([
    ['first', ['second']],
    ['second', ['second', 'first']],
  ])('can be revoked only if they have been replaced: %s', (revoked, kept) => {
    const { listed, give, dirs } = pod({ shop: 'first' });
    listed.refresh();
    give('shop', 'second');
    listed.refresh();
    writeFileSync(join(dirs.KEPT_DIR, REVOKED_FILE), hash(revoked));
    listed.refresh();
    expect(listed.hashesOf('shop')).toEqual(kept.map(hash));
  });

  it.each([
    ['simple', 'simple'],
    ['quotes with ACL and shell metacharacters', AWKWARD],
    ['512 characters', 'ä'.repeat(512)],
    ['a single quotation stamp', '"'],
    ['a single backslash', '\\'],
    ['an ACL keyword', 'nopass'],
    ['a string that looks like a hash', `#${'a'.repeat(64)}`],
  ])('may be %s', (_, value) => {
    const { listed } = pod({ shop: value });
    expect(listed.refresh()).toEqual([{ user: SHOP, changed: true }]);
    expect(listed.hashesOf('shop')).toEqual([hash(value)]);
  });

  it.each([
    ['nothing', '', "the Secret's value is empty"],
    ['two lines', 'one\ntwo', 'contains a line break'],
    ['a line with a trailing newline', 'secret\n', "'echo' adds a line break"],
    ['a line with a carriage return', 'secret\r', 'control character'],
    ['a line with a tab', 'a\tb', 'control character'],
    ['a line with a NUL byte', 'a\0b', 'control character'],
    ['invalid UTF-8', Buffer.from([0x61, 0xff]), 'not UTF-8'],
  ])('are rejected if the value is %s, and the previous password stays valid', (_, value, fault) => {
    const { listed, give } = pod({ shop: 'first' });
    listed.refresh();
    give('shop', value);
    expect(listed.refresh()).toMatchObject([{ user: SHOP, changed: false, fault: expect.stringContaining(fault) }]);
    expect(listed.hashesOf('shop')).toEqual([hash('first')]);
  });

  it('report a missing Secret key, and stay valid if the key is removed', () => {
    const { listed, give, dirs } = pod();
    expect(listed.refresh()).toEqual([{ user: SHOP, changed: false, fault: 'its key is not in the Secret' }]);
    give('shop', 'first');
    listed.refresh();
    rmSync(join(dirs.ACL_DIR, 'shop'));
    expect(listed.refresh()[0]?.fault).toBe('its key is not in the Secret');
    expect(listed.hashesOf('shop')).toEqual([hash('first')]);
  });

  it('stay unchanged if they cannot be saved', () => {
    const { listed, give, dirs } = pod({ shop: 'first' });
    listed.refresh();
    rmSync(dirs.KEPT_DIR, { recursive: true });
    give('shop', 'second');
    expect(() => listed.refresh()).toThrow('ENOENT');
    expect(listed.hashesOf('shop')).toEqual([hash('first')]);
  });
});
