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

/** Returns the Predis snippet as a program. */
export const inPhp = (path?: string): Counting =>
  asLaravel(
    snippetOf('php', (text) => text.includes("'client' => 'predis'")),
    path,
  );

/** Returns the Predis snippet that does not use Sentinel as a program. */
export const inPlainPhp = (path?: string): Counting =>
  asLaravel(
    snippetOf('php', (text) => text.includes("env('REDIS_HOST')")),
    path,
  );

/** Wraps a Laravel configuration in a program that passes it to Predis as Laravel does. */
function asLaravel(snippet: string, path?: string): Counting {
  const counting = `<?php
require '${PREDIS}';
Predis\\Autoloader::register();
function env(string $name) { return getenv($name); }
echo "loaded\n";
fgets(STDIN);
$servers = (include 'database.php')['redis']['default'];
$options = $servers['options'] ?? [];
unset($servers['options']);
$redis = new Predis\\Client($servers, $options);
for ($n = 1; ; $n++) {
  try {
    $redis->set('count', $n);
    echo "ok $n\\n";
  } catch (Exception $error) {
    echo "failed $n " . get_class($error) . ' ' . $error->getMessage() . "\\n";
  }
  usleep(${PAUSE_MS * 1000});
}
`;
  return {
    files: { 'database.php': snippet, 'client.php': counting },
    command: ['php', ...within(path), 'client.php'],
  };
}
