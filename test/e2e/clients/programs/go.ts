import { execFile } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { type Counting, PAUSE_MS, snippetOf, tlsWords } from '../counting.js';

const MODULE = 'github.com/redis/go-redis/v9';

/** The packages that a program may use. Only the used ones are imported, because Go rejects unused imports. */
const PACKAGES = [
  'context',
  'crypto/tls',
  'crypto/x509',
  'encoding/json',
  'fmt',
  'net',
  'os',
  'strings',
  'syscall',
  'time',
  'bufio',
];

const COUNTING = `
	for n := 1; ; n++ {
		if err := cache.Set(context.Background(), "count", n, 0).Err(); err != nil {
			fmt.Println("failed", n, err)
		} else {
			fmt.Println("ok", n)
		}
		time.Sleep(${PAUSE_MS} * time.Millisecond)
	}
`;

/** A Go module with one version of go-redis. */
export class GoRedis {
  /** Creates the module in `folder`. Returns undefined if Go or that version is not available. */
  static async of(version: string, folder: string): Promise<GoRedis | undefined> {
    mkdirSync(folder, { recursive: true });
    const found = new GoRedis(folder);
    writeFileSync(join(folder, 'go.mod'), 'module counting\n\ngo 1.27\n');
    return found.go('get', `${MODULE}@${version}`).then(
      () => found,
      () => undefined,
    );
  }

  private constructor(private readonly folder: string) {}

  /** Compiles the snippet into a program. This is slow unless Go's build cache is warm. */
  async counting(hasTls: boolean, loop = COUNTING): Promise<Counting> {
    const name = hasTls ? 'with-tls' : 'plain';
    writeFileSync(join(this.folder, `${name}.go`), programOf(hasTls, loop));
    // One compiler at a time leaves CPU time for other tests. A lower priority would starve it for over 15 minutes.
    await this.go('build', '-p', '1', '-o', name, `${name}.go`);
    return { files: {}, command: [join(this.folder, name)] };
  }

  private go(...words: string[]) {
    return promisify(execFile)('go', words, { cwd: this.folder });
  }
}

function programOf(hasTls: boolean, loop: string): string {
  const snippet = snippetOf('go', (text) => text.includes('NewFailoverClient'));
  const trust = `
	authorities, err := os.ReadFile(os.Getenv("REDIS_CA_FILE"))
	if err != nil {
		return err
	}
	pool := x509.NewCertPool()
	pool.AppendCertsFromPEM(authorities)
`;
  const [words] = tlsWords('go-redis');
  const body = `
func run() error {
${hasTls ? trust : ''}
${hasTls ? snippet.replace(/^\tDialer: .*$/m, `\t${words},`) : snippet}
${loop}}

func main() {
	fmt.Println("loaded")
	bufio.NewReader(os.Stdin).ReadString('\\n')
	fmt.Println(run())
}
`;
  const used = PACKAGES.filter((one) => body.includes(`${one.replace(/^.*\//, '')}.`));
  return `package main

import (
${used.map((one) => `\t"${one}"`).join('\n')}
	"${MODULE}"
)
${body}`;
}
