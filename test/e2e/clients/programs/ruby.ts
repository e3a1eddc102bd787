import { spawnSync } from 'node:child_process';
import { type Counting, PAUSE_MS, type Route, snippetOf, snippetVia } from '../counting.js';

const within = (path?: string) => (path === undefined ? [] : ['-I', path]);

/** How long the Sidekiq program waits for a job before it sends the next one. A failover can lose a job. */
const JOB_SECONDS = 3;

/**
 * Returns the version of redis-rb or Sidekiq, or undefined if it is not installed.
 * @param path its folder. @default - the distribution's
 */
export function gemVersion(module: 'Redis' | 'Sidekiq', path?: string): string | undefined {
  const program = `require "${module.toLowerCase()}"; print ${module}::VERSION`;
  const { status, stdout } = spawnSync('ruby', [...within(path), '-e', program]);
  return status === 0 ? String(stdout) : undefined;
}

/** Returns the redis-rb snippet as a program. */
export const inRuby = (path?: string): Counting => programOf(['redis'], redisRb(), 'redis.set("count", n)', path);

const redisRb = (): string => snippetOf('ruby', (text) => text.includes('Redis.new'));

/** Returns the Sidekiq snippet as a program. A write succeeds when a worker has run the job. */
export function inSidekiq(route: Route, path?: string): Counting {
  const setup = `${route === 'sentinels' ? redisRb() : ''}
${snippetVia(route, 'ruby', 'Sidekiq.configure_server')}
DONE = Queue.new
class Count
  include Sidekiq::Job
  # Each process needs its own queue, or other processes' workers would run its jobs.
  sidekiq_options queue: "shop-#{Process.pid}"
  def perform(n) = DONE.push(n)
end
worker = Sidekiq.configure_embed do |config|
  config.queues = [Count.get_sidekiq_options["queue"].to_s]
  config.logger.level = Logger::WARN
end
begin
  worker.run
rescue StandardError => error
  # Kubernetes restarts a process that fails during startup.
  puts "start failed: #{error.message}"
  sleep ${PAUSE_MS / 1000}
  retry
end`;
  const attempt = `Count.perform_async(n)
    nil until (DONE.pop(timeout: ${JOB_SECONDS}) or raise "no worker did it") == n`;
  return programOf(['redis', 'sidekiq', 'sidekiq/embedded'], setup, attempt, path);
}

function programOf(libraries: readonly string[], setup: string, attempt: string, path?: string): Counting {
  const client = `${setup}
(1..).each do |n|
  begin
    ${attempt}
    puts "ok #{n}"
  rescue StandardError => error
    puts "failed #{n} #{error.class} #{error.message.lines.first}"
  end
  sleep ${PAUSE_MS / 1000}
end
`;
  const main = '$stdout.sync = true\nputs "loaded"\n$stdin.gets\nload "./client.rb"\n';
  return {
    files: { 'client.rb': client, 'main.rb': main },
    command: ['ruby', ...within(path), ...libraries.map((library) => `-r${library}`), 'main.rb'],
  };
}
