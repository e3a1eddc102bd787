import { spawnSync } from 'node:child_process';
import { type Counting, PAUSE_MS, snippetOf } from '../counting.js';

const PREDIS = 'Predis/Autoloader.php';

const within = (path?: string) => (path === undefined ? [] : ['-d', `include_path=.:${path}`]);

/**
 * Returns the version of Predis, or undefined if it is not installed.
 * @param path its folder. @default - the distribution's
 */
export function predisVersion(path?: string): string | undefined {
  const program = `require '${PREDIS}'; Predis\\Autoloader::register(); echo Predis\\Client::VERSION;`;
  const { status, stdout } = spawnSync('php', [...within(path), '-r', program]);
  return status === 0 ? String(stdout) : undefined;
}

export const hasPredis = predisVersion() !== undefined;

/** The version of the phpredis extension, or the empty string if it is not installed. */
export const PHPREDIS = String(spawnSync('php', ['-r', "echo phpversion('redis');"]).stdout ?? '');

const CONNECT_PREDIS = `
require '${PREDIS}';
Predis\\Autoloader::register();
function connect(array $server) {
  return new Predis\\Client($server);
}`;

const CONNECT_PHPREDIS = `
function connect(array $server) {
  $redis = new Redis();
  $redis->connect($server['host'], $server['port']);
  $redis->auth($server['password']);
  return $redis;
}`;

const plainSnippet = () => snippetOf('php', (text) => text.includes("env('REDIS_HOST')"));

/** Returns the snippet that does not use Sentinel as a program with Predis. */
export const inPlainPhp = (path?: string): Counting => asLaravel(plainSnippet(), CONNECT_PREDIS, path);

/** Returns the snippet that does not use Sentinel as a program with phpredis. */
export const inPhpRedis = (): Counting => asLaravel(plainSnippet(), CONNECT_PHPREDIS);

/**
 * Wraps a Laravel configuration in a program that passes it to the client as Laravel does.
 * @param connect the source of the function `connect()`
 */
function asLaravel(snippet: string, connect: string, path?: string): Counting {
  const counting = `<?php${connect}
function env(string $name) { return getenv($name); }
echo "loaded\n";
fgets(STDIN);
$servers = (include 'database.php')['redis']['default'];
for ($n = 1; ; $n++) {
  try {
    $redis ??= connect($servers);
    if (!$redis->set('count', $n)) throw new Exception('SET failed');
    echo "ok $n\\n";
  } catch (Exception $error) {
    echo "failed $n " . get_class($error) . ' ' . $error->getMessage() . "\\n";
    // Laravel replaces a phpredis client whose connection is lost.
    if ($error instanceof RedisException) $redis = null;
  }
  usleep(${PAUSE_MS * 1000});
}
`;
  return {
    files: { 'database.php': snippet, 'client.php': counting },
    command: ['php', ...within(path), 'client.php'],
  };
}
