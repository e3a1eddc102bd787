import { isIP } from 'node:net';
import { MAX_MEMBERS } from '../../contract/policy.js';

export type Environment = Readonly<Record<string, string | undefined>>;

/** Reads variables and collects what is wrong with them. */
export class EnvironmentReader {
  readonly faults: string[] = [];

  constructor(private readonly environment: Environment) {}

  text(name: string, pattern = /^[^\r\n]+$/, allowed = 'not empty, and of one line'): string {
    return this.checked(name, (value) => pattern.test(value), allowed);
  }

  oneOf<Choice extends string>(name: string, choices: readonly Choice[]): Choice {
    const isChoice = (value: string) => (choices as readonly string[]).includes(value);
    return this.checked(name, isChoice, choices.map((choice) => `'${choice}'`).join(' or ')) as Choice;
  }

  number(name: string, min: number, max: number): number {
    const inRange = (value: string) => /^\d{1,9}$/.test(value) && Number(value) >= min && Number(value) <= max;
    return Number(this.checked(name, inRange, `a whole number from ${min} to ${max}`));
  }

  path(name: string): string {
    return this.text(name, /^\/[^\r\n]*$/, 'an absolute path');
  }

  /** Undefined: there is none. */
  passwordFile(name: string): string | undefined {
    const file = this.text(name, /^(none$|\/[^\r\n]*$)/, "an absolute path, or 'none'");
    return file === 'none' ? undefined : file;
  }

  hosts(name: string): string[] {
    const allHosts = (value: string) => wordsIn(value).length > 0 && wordsIn(value).every(isHost);
    const list = wordsIn(this.checked(name, allHosts, 'host names or addresses with spaces between them'));
    if (list.length > MAX_MEMBERS)
      this.faults.push(`${name} must name at most ${MAX_MEMBERS} hosts, got ${list.length}`);
    return list;
  }

  pairs(name: string): string[] {
    const arePairs = (value: string) => /^\s*([A-Z-]+ \d+\s*)+$/.test(value);
    return wordsIn(this.checked(name, arePairs, "names and numbers, as 'TILT-PERIOD 5000 INFO-PERIOD 1000'"));
  }

  place(name: string, hosts: readonly string[], ordinal: number): void {
    if (hosts.length === 0 || ordinal < hosts.length) return;
    this.faults.push(`${name} must name a host for ordinal ${ordinal}, got ${hosts.length}: ${hosts.join(' ')}`);
  }

  private checked(name: string, isAllowed: (value: string) => boolean, allowed: string): string {
    const value = this.environment[name];
    if (value !== undefined && isAllowed(value)) return value;
    this.faults.push(`${name} must be ${allowed}, ${value === undefined ? 'but is not set' : `got '${value}'`}`);
    return '';
  }
}

function wordsIn(text: string): string[] {
  return text.split(' ').filter((word) => word !== '');
}

function isHost(word: string): boolean {
  return isIP(word) !== 0 || /^[a-zA-Z0-9]([a-zA-Z0-9.-]*)$/.test(word);
}
