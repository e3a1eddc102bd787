// The applications' ACL users. They are in a ConfigMap with a fixed name, so that they can change while the pods run.

import { randomBytes } from 'node:crypto';
import { sha256 } from './release.js';

/** The key of the `UserList` in its ConfigMap. */
export const USER_LIST_KEY = 'users.json';

/** The name of the mounted `UserList`. It shares a directory with the keys of a Secret, which cannot contain `@`. */
export const USER_LIST_FILE = '@users.json';

/** The annotation of the ConfigMap with the `revision` of its `UserList`. */
export const USERS_REVISION_ANNOTATION = 'cdk8s-redis-sentinel/users-revision';

/** The path at which the agents exchange the newest `UserList`, with signed `POST` requests. */
export const USERS_PATH = '/users';

export interface UserList {
  /** A hash of the other fields. */
  readonly revision: string;
  /** The state of the user `default`. With `drained`, the first users disable it as soon as no client needs it. */
  readonly defaultUser: 'open' | 'closed' | 'drained';
  /** The key of the default user's password in the topology's Secret. Undefined if there is no password. */
  readonly passwordKey?: string;
  readonly users: readonly UserEntry[];
}

export interface UserEntry {
  readonly name: string;
  /** The key of the password in the topology's Secret. Undefined if the password is in another Secret. */
  readonly passwordKey?: string;
  /** The user's ACL rules on the servers. */
  readonly rules: string;
}

/** Returns the Secret keys with two more passwords that the servers accept beside the one in `key`. */
export function rotationKeys(key: string): { readonly next: string; readonly previous: string } {
  return { next: `${key}.next`, previous: `${key}.previous` };
}

/** Returns a random password. It uses the 64 characters of base64url, which need no quoting in any configuration file. */
export function randomPassword(length: number): string {
  return randomBytes(length).toString('base64url').slice(0, length);
}

/**
 * Returns the name of a user's own Secret. No other topology or user has that name, because a topology's name has no
 * dot, and a user's name is followed by its hash unless it is a DNS label.
 */
export function userSecretName(topology: string, user: string): string {
  const isLabel = /^[a-z0-9]([-a-z0-9]*[a-z0-9])?$/.test(user);
  const suffix = isLabel ? user : `${user.toLowerCase().replaceAll(/[^a-z0-9]/g, '')}.${sha256(user).slice(0, 10)}`;
  return userSecretPrefix(topology) + suffix;
}

/** Returns the start of the names of all users' Secrets. */
export function userSecretPrefix(topology: string): string {
  return `${topology}.user.`;
}

export function isUserSecret(topology: string, secret: string): boolean {
  return secret.startsWith(`${topology}.user.`);
}

/** A key of a Secret. */
export interface SecretSource {
  readonly name: string;
  readonly key: string;
}

/** The input of the Job that gives each user a Secret of its own. The copied values keep their keys. */
export interface UserSecretsPlan {
  readonly users: readonly { readonly name: string; readonly secret: string; readonly password: SecretSource }[];
  /** The CA certificates. Undefined without TLS. */
  readonly ca?: SecretSource;
  readonly agents: readonly { readonly host: string; readonly port: number }[];
}

/**
 * The commands that only some servers have. A rule that names an unknown command keeps a server from starting, so the
 * agent adds these rules only after it has found the command in the running server.
 */
export const MODULE_LOOKUPS: readonly string[] = ['ft._list'];
