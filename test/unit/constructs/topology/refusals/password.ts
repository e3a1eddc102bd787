import { Auth } from '../../../../../src/index.js';
import type { Refusal } from './refusal.js';

export const PASSWORD: readonly Refusal[] = [
  {
    fault: 'a literal password without allowInsecureAuth',
    props: { auth: Auth.literal('secret') },
    path: ['auth', 'literal'],
    message: /must not be a literal password.*allowInsecureAuth/,
  },
  {
    fault: 'an empty password',
    props: { auth: Auth.literal(''), allowInsecureAuth: true },
    path: ['auth', 'literal'],
    message: /1 to 512 characters/,
  },
  {
    fault: 'a password with a line break',
    props: { auth: Auth.literal('sec\nret'), allowInsecureAuth: true },
    path: ['auth', 'literal'],
    message: /without line breaks/,
  },
  {
    fault: 'an invalid Secret name',
    props: { auth: Auth.fromSecret('My_Secret') },
    path: ['auth', 'secret', 'name'],
    message: /got 'My_Secret'/,
  },
  {
    fault: 'an invalid Secret key',
    props: { auth: Auth.fromSecret('cache', { key: 'a/b' }) },
    path: ['auth', 'secret', 'key'],
    message: /got 'a\/b'/,
  },
  {
    fault: 'an invalid SecretStore name',
    props: { auth: Auth.externalSecret({ store: { name: 'A B' }, remoteKey: 'x' }) },
    path: ['auth', 'externalSecret', 'store', 'name'],
    message: /SecretStore/,
  },
  {
    fault: 'an empty remoteKey',
    props: { auth: Auth.externalSecret({ store: { name: 'a' }, remoteKey: '' }) },
    path: ['auth', 'externalSecret', 'remoteKey'],
    message: /name of the entry/,
  },
  {
    fault: 'a generated password that is too short',
    props: { auth: Auth.generated({ length: 8 }) },
    path: ['auth', 'generated', 'length'],
    message: /22 to 512.* got '8'/,
  },
];
