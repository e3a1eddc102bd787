import { mkdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { Passwords, readSecret } from '../../../../../src/programs/agent/secrets/passwords.js';
import { derivedPassword } from '../../../../../src/redis/internal-users.js';
import { temporary } from '../../../../support/agent/engine.js';

function secretOf(content: string | Buffer) {
  const path = join(temporary(), 'password');
  writeFileSync(path, content);
  return readSecret(path);
}

describe('the password file of the Secret', () => {
  it.each(['simple', ` it's "quoted" \\n # $HOME `, 'pässwörd→'])('can contain the password %s', (password) => {
    expect(secretOf(password)).toEqual({ value: password });
  });

  it.each([
    ['nothing', '', "the Secret's value is empty"],
    ['two lines', 'one\ntwo', 'contains a line break'],
    ['a trailing newline', 'secret\n', "'echo' adds a line break"],
    ['a control character', 'a\u007fb', 'control character'],
    ['invalid UTF-8', Buffer.from([0x61, 0xff]), 'not UTF-8'],
  ])('is rejected if it contains %s', (_, content, fault) => {
    expect(secretOf(content).value).toBeUndefined();
    expect(secretOf(content).fault).toContain(fault);
  });

  it('is reported as missing if it does not exist', () => {
    expect(readSecret('/nowhere/password')).toMatchObject({ missing: true });
  });
});

describe('the active passwords', () => {
  it('come from the Secret at first, and then from the saved state of the pod', () => {
    const runDir = temporary();
    expect(Passwords.load(runDir, { fault: 'missing' })).toBeUndefined();
    expect(Passwords.load(runDir, { value: 'first' })?.used).toBe('first');
    expect(Passwords.load(runDir, { value: 'second' })).toMatchObject({ used: 'first', accepted: undefined });
    expect(Passwords.load(runDir, { fault: 'missing' })?.used).toBe('first');
  });

  it('include both values during a rotation, in a private file that survives an agent restart', () => {
    const runDir = temporary();
    Passwords.load(runDir, { value: 'old' })?.activate('new', 'old');
    expect(Passwords.load(runDir, { value: 'x' })).toMatchObject({ used: 'new', accepted: 'old' });
    expect(readFileSync(join(runDir, 'passwords'), 'utf8')).toBe('new\nold\n');
    expect(statSync(join(runDir, 'passwords')).mode & 0o777).toBe(0o600);
  });

  it('stay unchanged if they cannot be saved', () => {
    const runDir = join(temporary(), 'run');
    mkdirSync(runDir);
    const passwords = Passwords.load(runDir, { value: 'old' }) as Passwords;
    rmSync(runDir, { recursive: true });
    expect(() => passwords.activate('new', 'old')).toThrow('ENOENT');
    expect(passwords.used).toBe('old');
  });

  it('are redacted in server error messages', () => {
    const passwords = Passwords.load(temporary(), { value: 's3cret' });
    const reply = `ERR unknown command 'AUTH', with args beginning with: '${derivedPassword('s3cret', 'sentinel')}'`;
    expect(passwords?.redacted(reply)).toBe("ERR unknown command 'AUTH', with args beginning with: '***'");
  });
});
