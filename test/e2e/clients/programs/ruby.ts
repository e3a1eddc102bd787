import { spawnSync } from 'node:child_process';
import { type Counting, PAUSE_MS, snippetOf } from '../counting.js';

const within = (path?: string) => (path === undefined ? [] : ['-I', path]);

/**
 * Returns the version of redis-rb, or undefined if it is not installed.
 * @param path its folder. @default - the distribution's
 */
export function rubyVersion(path?: string): string | undefined {
  const { status, stdout } = spawnSync('ruby', [...within(path), '-e', 'require "redis"; print Redis::VERSION']);
  return status === 0 ? String(stdout) : undefined;
}

/** Returns the redis-rb snippet as a program. */
export function inRuby(path?: string): Counting {
  const snippet = snippetOf('ruby', (text) => text.includes('Redis.new'));
  const counting = `
$stdout.sync = true
(1..).each do |n|
  begin
    redis.set("count", n)
    puts "ok #{n}"
  rescue StandardError => error
    puts "failed #{n} #{error.class} #{error.message.lines.first}"
  end
  sleep ${PAUSE_MS / 1000}
end
`;
  const main = 'require "redis"\n$stdout.sync = true\nputs "loaded"\n$stdin.gets\nload "./client.rb"\n';
  return {
    files: { 'client.rb': snippet + counting, 'main.rb': main },
    command: ['ruby', ...within(path), 'main.rb'],
  };
}
