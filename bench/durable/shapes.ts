import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import type { Destination } from './load.js';

const KEY = 'key:__rand_int__';
const VALUE = 'x'.repeat(100);
const LARGE_VALUE = 'x'.repeat(16_384);
const SCRIPT = "return redis.call('INCR', KEYS[1])";
/** The options and the command of each run of redis-benchmark, which has 50 connections by default. */
const SHAPES: Readonly<Record<string, readonly string[]>> = {
  SET: ['SET', KEY, VALUE],
  GET: ['GET', KEY],
  'SET, pipelines of 16': ['-n', '100000', '-P', '16', 'SET', KEY, VALUE],
  'GET, pipelines of 16': ['-n', '100000', '-P', '16', 'GET', KEY],
  'SET, 500 clients': ['-c', '500', 'SET', KEY, VALUE],
  'GET, 500 clients': ['-c', '500', 'GET', KEY],
  'SET, one connection': ['-c', '1', '-P', '50', 'SET', KEY, VALUE],
  'GET, one connection': ['-c', '1', '-P', '50', 'GET', KEY],
  'SET, 16 kB': ['-n', '3000', '-r', '100', 'SET', `large:${KEY}`, LARGE_VALUE],
  'GET, 16 kB': ['-n', '6000', '-r', '100', 'GET', `large:${KEY}`],
  script: ['EVAL', SCRIPT, '1', `count:${KEY}`],
  'INCR of one key': ['INCR', 'hot'],
};

/** Returns the commands per second for several shapes of load. */
export async function measureShapes({ host, port, password, tls }: Destination): Promise<Record<string, number>> {
  const login = [...(password ? ['-a', password] : []), ...(tls ? ['--tls', '--insecure'] : [])];
  const common = ['-h', host, '-p', `${port}`, ...login, '--csv', '-r', '10000', '-n', '15000'];
  const figures: Record<string, number> = {};
  for (const [name, args] of Object.entries(SHAPES)) {
    const { stdout } = await promisify(execFile)('redis-benchmark', [...common, ...args], { timeout: 60_000 });
    figures[name] = Number(/","(\d+\.\d+)"/.exec(stdout)?.[1]);
  }
  return figures;
}
