import { objectNameRules, propName, type Violation, violation } from '../../schema/violation.js';

export function* secretRules(
  { name, key }: { name?: string; key: string },
  path: Violation['path'],
): Generator<Violation> {
  yield* secretNameRules([...path, 'name'], name);
  yield* secretKeyRules([...path, 'key'], key, 'password');
}

export function secretNameRules(path: Violation['path'], name: string | undefined): Generator<Violation> {
  return objectNameRules(path, name, 'a Secret');
}

export function* secretKeyRules(path: Violation['path'], key: string, byDefault: string): Generator<Violation> {
  if (/^[-\w.]{1,253}$/.test(key)) return;
  const rule = `'${propName(path)}' must be a Secret key of letters, digits, hyphens, dots and underscores`;
  yield violation(path, rule, key, `Remove it to use ${byDefault}.`);
}
