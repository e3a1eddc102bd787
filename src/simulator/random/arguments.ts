import { parseArgs } from 'node:util';
import type { FaultSeverity, ProfileName, SettingOptions } from '../model/setting.js';
import { parseSeeds, type SeedRange } from '../seeds.js';

export interface Arguments extends SettingOptions {
  readonly seeds: SeedRange;
  readonly explain?: number;
  readonly workers?: number;
}

export const USAGE =
  'usage: npm run simulate -- [--seeds N|A..B] [--profile strict|durable|default|cache] [--severity few|many|beyond] [--scale-timers] [--dense] [--node-loss] [--receive] [--hostile] [--switchovers] [--explain SEED] [--workers N]';

const PROFILES: readonly ProfileName[] = ['strict', 'durable', 'default', 'cache'];
const SEVERITIES: readonly FaultSeverity[] = ['few', 'many', 'beyond'];

/**
 * Parses the command line of `npm run simulate`.
 * @throws If an option is unknown or its value is invalid.
 */
export function parseArguments(args: readonly string[]): Arguments {
  const { values } = parseArgs({
    args: [...args],
    options: {
      seeds: { type: 'string', default: '1..1000' },
      profile: { type: 'string' },
      severity: { type: 'string' },
      'node-loss': { type: 'boolean' },
      'scale-timers': { type: 'boolean' },
      dense: { type: 'boolean' },
      receive: { type: 'boolean' },
      hostile: { type: 'boolean' },
      switchovers: { type: 'boolean' },
      explain: { type: 'string' },
      workers: { type: 'string' },
    },
  });
  const seeds = parseSeeds(values.seeds);
  if (!seeds) throw new Error(`--seeds must be a number, or A..B, got '${values.seeds}'`);
  return {
    seeds,
    profile: oneOf('--profile', PROFILES, values.profile),
    severity: oneOf('--severity', SEVERITIES, values.severity),
    detectNodeLoss: values['node-loss'],
    scalesTimers: values['scale-timers'],
    isDense: values.dense,
    receives: values.receive,
    hostile: values.hostile,
    switchovers: values.switchovers,
    explain: wholeNumber('--explain', values.explain),
    workers: wholeNumber('--workers', values.workers),
  };
}

function oneOf<T extends string>(name: string, allowed: readonly T[], value: string | undefined): T | undefined {
  if (value === undefined) return undefined;
  const found = allowed.find((choice) => choice === value);
  if (found === undefined) throw new Error(`${name} must be one of ${allowed.join(', ')}, got '${value}'`);
  return found;
}

function wholeNumber(name: string, value: string | undefined): number | undefined {
  if (value === undefined) return undefined;
  if (!/^\d+$/.test(value) || Number(value) < 1)
    throw new Error(`${name} must be a whole number of at least 1, got '${value}'`);
  return Number(value);
}
