import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { TLS_FILES } from '../../constructs/kube/pod-template.js';

/** A certificate, its private key and the CA bundle, in PEM format. */
export interface IssuedCertificate {
  readonly certificate: string;
  readonly key: string;
  readonly ca: string;
}

export interface CertificateOptions {
  /** The subject alternative names, such as `IP:127.0.0.1` or `DNS:localhost`. */
  readonly names: readonly string[];
  /** The validity period, in days. @default 30 */
  readonly days?: number;
  /** The extended key usage. @default serverAuth, clientAuth */
  readonly usage?: string;
}

const NEW_KEY = '-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout tls.key';

/**
 * A temporary CA for local runs of a topology and for tests. It uses the `openssl` command, because Node.js cannot sign
 * certificates. Keys are kept in memory, and are on disk only briefly, in a private folder.
 */
export class CertificateAuthority {
  private readonly key: string;
  readonly certificate: string;

  /**
   * Creates a CA with the common name `name`, which must not contain spaces.
   * @throws if `openssl` is not installed
   */
  constructor(name = 'rehearsal') {
    const usage = '-addext basicConstraints=critical,CA:TRUE -addext keyUsage=critical,keyCertSign,cRLSign';
    const made = generate([`req -x509 ${NEW_KEY} -out tls.crt -days 60 -subj /CN=${name} ${usage}`]);
    this.key = made.key;
    this.certificate = made.certificate;
  }

  issue({ names, days = 30, usage = 'serverAuth, clientAuth' }: CertificateOptions): IssuedCertificate {
    const extensions = `subjectAltName=${names.join(',')}\nextendedKeyUsage=${usage}\nbasicConstraints=CA:FALSE\n`;
    const files = { 'ca.key': this.key, 'ca.crt': this.certificate, extensions };
    const request = `req ${NEW_KEY} -out tls.csr -subj /CN=redis-sentinel`;
    const signer = '-CA ca.crt -CAkey ca.key -CAcreateserial';
    const sign = `x509 -req -in tls.csr ${signer} -days ${days} -sha256 -extfile extensions -out tls.crt`;
    return { ...generate([request, sign], files), ca: this.certificate };
  }
}

export function contentOf(files: IssuedCertificate): Record<string, string> {
  return {
    [TLS_FILES.certificate]: files.certificate,
    [TLS_FILES.key]: files.key,
    [TLS_FILES.ca]: files.ca,
  };
}

/** Runs `openssl` commands in a temporary folder with `files`, and returns the tls.crt and tls.key that they write. */
function generate(commands: readonly string[], files: Readonly<Record<string, string>> = {}) {
  const cwd = mkdtempSync(join(tmpdir(), 'redis-sentinel-ca-'));
  try {
    for (const [name, text] of Object.entries(files)) writeFileSync(join(cwd, name), text, { mode: 0o600 });
    for (const command of commands) run(command.split(' '), cwd);
    return { certificate: readFileSync(join(cwd, 'tls.crt'), 'utf8'), key: readFileSync(join(cwd, 'tls.key'), 'utf8') };
  } finally {
    rmSync(cwd, { recursive: true, force: true });
  }
}

function run(words: readonly string[], cwd: string): void {
  try {
    execFileSync('openssl', words, { cwd, stdio: ['ignore', 'ignore', 'pipe'], encoding: 'utf8' });
  } catch (error) {
    const { code, stderr } = error as NodeJS.ErrnoException & { stderr?: string };
    if (code === 'ENOENT') {
      throw new Error(
        "'openssl' (1.1.1 or newer) is not installed. Install it (Debian: apt-get install openssl), or add the certificate's " +
          'Secret to the manifest. The topology uses TLS, so the rehearsal has to generate a certificate.',
      );
    }
    throw new Error(`openssl ${words[0]} failed: ${stderr ?? (error as Error).message}`);
  }
}
