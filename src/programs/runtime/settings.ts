import { readFileSync } from 'node:fs';
import { isIP } from 'node:net';
import { MAX_MEMBERS } from '../../contract/policy.js';
import { type Address, parseAddress } from '../../redis/endpoint.js';

export type Environment = Readonly<Record<string, string | undefined>>;

/** An error that lists every invalid environment variable, so that all of them can be fixed at once. */
export class SettingsError extends Error {
  constructor(readonly problems: readonly string[]) {
    super(`environment: ${problems.join('; ')}`);
  }
}

/**
 * Builds a program's settings from its environment.
 * @throws SettingsError if any variable that `build` reads is missing or invalid
 */
export function readEnvironment<T>(environment: Environment, build: (read: EnvironmentReader) => T): T {
  const read = new EnvironmentReader(environment);
  const settings = build(read);
  if (read.problems.length > 0) throw new SettingsError(read.problems);
  return settings;
}

/** Reads a mounted password like the shell's `$(cat file)`, without trailing newlines. */
export function readPasswordFile(file: string): string {
  return readFileSync(file, 'utf8').replace(/\n+$/, '');
}

/**
 * Reads and validates environment variables. If a variable is invalid, the methods add a message to `problems` and
 * return a placeholder value instead of throwing.
 */
export class EnvironmentReader {
  readonly problems: string[] = [];

  constructor(private readonly environment: Environment) {}

  has(name: string): boolean {
    return this.environment[name] !== undefined;
  }

  optional(name: string): string | undefined {
    return this.environment[name];
  }

  text(name: string, pattern = /^[^\r\n]+$/, allowed = 'a single non-empty line'): string {
    return this.checked(name, (value) => pattern.test(value), allowed);
  }

  oneOf<Choice extends string>(name: string, choices: readonly Choice[]): Choice {
    const isChoice = (value: string) => (choices as readonly string[]).includes(value);
    return this.checked(name, isChoice, choices.map((choice) => `'${choice}'`).join(' or ')) as Choice;
  }

  number(name: string, min: number, max = 999_999_999): number {
    const inRange = (value: string) => /^\d{1,9}$/.test(value) && Number(value) >= min && Number(value) <= max;
    return Number(this.checked(name, inRange, `a whole number from ${min} to ${max}`));
  }

  port(name: string): number {
    return this.number(name, 1, 65_535);
  }

  path(name: string): string {
    return this.text(name, /^\/[^\r\n]*$/, 'an absolute path');
  }

  /** Returns the path of a password file, or undefined if the variable is `none`. */
  passwordFile(name: string): string | undefined {
    const file = this.text(name, /^(none$|\/[^\r\n]*$)/, "an absolute path, or 'none'");
    return file === 'none' ? undefined : file;
  }

  /** Reads host names or IP addresses, separated by spaces. */
  hosts(name: string): string[] {
    const allHosts = (value: string) => wordsIn(value).length > 0 && wordsIn(value).every(isHost);
    const list = wordsIn(this.checked(name, allHosts, 'host names or addresses, separated by spaces'));
    if (list.length > MAX_MEMBERS)
      this.problems.push(`${name} must name at most ${MAX_MEMBERS} hosts, got ${list.length}`);
    return list;
  }

  /** Reads `host:port` pairs, separated by commas. The port is optional if there is a default. */
  addresses(name: string, defaultPort?: number): Address[] {
    const parse = (value: string) => value.split(',').map((text) => parseAddress(text.trim(), defaultPort));
    const text = this.checked(
      name,
      (value) => parse(value).every(Boolean),
      "addresses 'host:port', separated by commas",
    );
    return parse(text).filter((address) => address !== undefined);
  }

  private checked(name: string, isAllowed: (value: string) => boolean, allowed: string): string {
    const value = this.environment[name];
    if (value !== undefined && isAllowed(value)) return value;
    this.problems.push(`${name} must be ${allowed}, ${value === undefined ? 'but is not set' : `got '${value}'`}`);
    return '';
  }
}

function wordsIn(text: string): string[] {
  return text.split(' ').filter((word) => word !== '');
}

function isHost(word: string): boolean {
  return isIP(word) !== 0 || /^[a-zA-Z0-9]([a-zA-Z0-9.-]*)$/.test(word);
}
