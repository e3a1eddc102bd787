import { execFile } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { inJava, JEDIS, LETTUCE } from '../../e2e/clients/programs/java.js';
import { PYTHON } from '../../e2e/clients/programs/python.js';

export type Command = readonly [string, ...string[]];

/** A program that runs a client's WAIT snippet against the port in `PORT`, and prints the reply of WAIT. */
export interface WaitProgram {
  /** Succeeds if the client is installed or can be fetched. */
  readonly install: Command;
  readonly files?: Readonly<Record<string, string>>;
  /** Returns the command that runs the snippet. It may write source files into the folder. */
  command(snippet: string, folder: string): Command | Promise<Command>;
}

export const run = ([program, ...args]: Command, cwd: string, env: Readonly<Record<string, string>> = {}) =>
  promisify(execFile)(program, args, { cwd, env: { ...process.env, ...env } });

function node(name: string, connect: string, reply: string): WaitProgram {
  const imports = `const client = await import('${import.meta.resolve(name)}');`;
  return {
    install: [process.execPath, '--version'],
    command: (snippet) => [
      ...([process.execPath, '--input-type=module', '-e'] as const),
      `${imports} const port = Number(process.env.PORT), key = 'k', value = 'v'; const cache = ${connect};
      console.log((${snippet})${reply}); process.exit();`,
    ],
  };
}

function php(install: string, connect: string): WaitProgram {
  return {
    install: ['php', '-r', install],
    command: (snippet) => ['php', '-r', `${install} ${connect} $key = 'k'; $value = 'v'; echo (${snippet})[1];`],
  };
}

function java(program: (snippet: string) => Promise<{ command: Command }>): WaitProgram {
  return {
    install: ['sh', '-c', 'command -v javac && command -v mvn'],
    command: async (snippet) => (await program(snippet)).command,
  };
}

const GO_REDIS = 'github.com/redis/go-redis/v9';

/** The programs, by the client's name in the table of docs/clients.md. */
export const WAIT_PROGRAMS: Readonly<Record<string, WaitProgram>> = {
  ioredis: node('ioredis', 'new client.Redis({ port, maxRetriesPerRequest: 0 })', '[1][1]'),
  'node-redis': node('redis', 'await client.createClient({ socket: { port } }).connect()', '[1]'),
  'go-redis': {
    install: ['go', 'get', `${GO_REDIS}@v9.17.3`],
    files: { 'go.mod': 'module wait\n\ngo 1.24\n' },
    command(snippet, folder) {
      const source = `package main
        import ("context"; "fmt"; "os"; "${GO_REDIS}")
        func main() {
          ctx, key, value := context.Background(), "k", "v"
          cache := redis.NewClient(&redis.Options{Addr: "127.0.0.1:" + os.Getenv("PORT")})
          ${snippet}
          if err != nil { panic(err) }
          fmt.Println(wait.Val())
        }`;
      writeFileSync(join(folder, 'main.go'), source);
      return ['go', 'run', 'main.go'];
    },
  },
  'redis-py': {
    install: [PYTHON ?? 'python3', '-c', 'import redis'],
    command: (snippet) => [
      PYTHON ?? 'python3',
      '-c',
      `import os, redis; cache = redis.Redis(port=int(os.environ["PORT"])); key, value = "k", "v"; print(${snippet}[1])`,
    ],
  },
  Jedis: java((snippet) =>
    inJava('jedis', JEDIS, ['JedisWait'], snippet.replace(/}$/, 'System.out.println(replicas.get()); }')),
  ),
  Lettuce: java((snippet) => inJava('lettuce', LETTUCE, ['LettuceWait'], snippet)),
  'redis-rb': {
    install: ['ruby', '-rredis', '-e', ''],
    command: (snippet) => [
      ...(['ruby', '-rredis', '-e'] as const),
      `redis = Redis.new(port: ENV["PORT"].to_i); key, value = "k", "v"; puts (${snippet})[1]`,
    ],
  },
  phpredis: php('$redis = new Redis();', "$redis->connect('127.0.0.1', (int) getenv('PORT'));"),
  predis: php(
    "use Predis\\Command\\RawCommand; require 'Predis/Autoloader.php'; Predis\\Autoloader::register();",
    "$redis = new Predis\\Client(['port' => getenv('PORT')]);",
  ),
};
