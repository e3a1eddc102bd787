import { randomUUID } from 'node:crypto';
import { type IncomingMessage, type RequestOptions, request } from 'node:http';
import { pipeline } from 'node:stream/promises';
import { textOf } from '../runtime/http.js';
import { retry } from '../runtime/retry.js';

export interface StoredFile {
  readonly name: string;
  /** The size in bytes, or -1 if the remote does not report sizes. */
  readonly bytes: number;
}

/** A folder in a bucket or on a volume. Every method throws an error with the remote's message if it fails. */
export interface Store {
  within(name: string): Store;
  /** Returns the files in the folder. A folder that does not exist is empty. */
  list(): Promise<StoredFile[]>;
  /** Returns the names of the subfolders. */
  folders(): Promise<string[]>;
  read(name: string): Promise<AsyncIterable<Buffer>>;
  /** Uploads a file. If `content` throws, the upload is aborted. */
  write(name: string, content: AsyncIterable<Buffer> | Iterable<Buffer>): Promise<void>;
  remove(name: string): Promise<void>;
  /** Removes the files that match an rclone filter pattern, and then the folder if it is empty. */
  clear(pattern: string): Promise<void>;
}

export function writeJson(store: Store, name: string, value: object): Promise<void> {
  return store.write(name, [Buffer.from(`${JSON.stringify(value, null, 2)}\n`)]);
}

type Content = AsyncIterable<Buffer> | Iterable<Buffer>;

/**
 * The size of the blocks that are sent to rclone. A server sends its dump in pieces of 16 KiB. They are joined into
 * larger blocks, so that rclone wakes up less often.
 */
const BLOCK_BYTES = 512 * 1024;
const START_TIMEOUT_MS = 30_000;
const START_POLL_MS = 100;

/**
 * A folder on any remote that rclone supports. All requests go through the rclone sidecar (`rclone rcd`), which holds
 * the credentials, handles any encryption, and retries failed requests.
 */
export class RcloneStore implements Store {
  /**
   * @param socket the path of the sidecar's Unix socket
   * @param folder in rclone's notation, such as `s3:bucket/path`
   */
  constructor(
    private readonly socket: string,
    private readonly folder: string,
  ) {}

  within(name: string): Store {
    return new RcloneStore(this.socket, `${this.folder}/${name}`);
  }

  async ready(): Promise<void> {
    await retry(() => this.call('rc/noop', {}), { delayMs: START_POLL_MS, timeoutMs: START_TIMEOUT_MS });
  }

  async write(name: string, content: Content): Promise<void> {
    const query = new URLSearchParams({ fs: this.folder, remote: '' });
    // A volume stores no checksums, so rclone would only compare two hashes of the same bytes, at 4 s per GB.
    if (this.folder.startsWith('/')) query.set('_config', JSON.stringify({ IgnoreChecksum: true }));
    // The boundary is random because a dump holds arbitrary bytes that applications choose.
    const boundary = randomUUID();
    const headers = { 'content-type': `multipart/form-data; boundary=${boundary}` };
    const options = { method: 'POST', path: `/operations/uploadfile?${query}`, headers };
    await textOf(await this.send(`upload ${name} to`, options, multipart(name, content, boundary)));
  }

  list(): Promise<StoredFile[]> {
    return this.entries({ filesOnly: true });
  }

  async folders(): Promise<string[]> {
    return (await this.entries({ dirsOnly: true })).map(({ name }) => name);
  }

  async clear(pattern: string): Promise<void> {
    await this.call('operations/delete', { fs: this.folder, _filter: { IncludeRule: [pattern] } });
    if ((await this.list()).length > 0) return;
    // In a bucket, the folder has already disappeared with its last file.
    await this.call('operations/rmdir', { fs: this.folder, remote: '' }).catch(() => {});
  }

  async remove(name: string): Promise<void> {
    await this.call('operations/deletefile', { fs: this.folder, remote: name });
  }

  read(name: string): Promise<AsyncIterable<Buffer>> {
    const path = `/${encodeURIComponent(`[${this.folder}]`)}/${encodeURIComponent(name)}`;
    return this.send(`download ${name} from`, { path }, []);
  }

  private async entries(filter: object): Promise<StoredFile[]> {
    const opt = { ...filter, noModTime: true, noMimeType: true };
    const reply = await this.call('operations/list', { fs: this.folder, remote: '', opt }).catch((error: Error) => {
      if (error.message.includes('directory not found')) return { list: [] };
      throw error;
    });
    const { list } = reply as { list: readonly { readonly Name: string; readonly Size: number }[] };
    return list.map(({ Name, Size }) => ({ name: Name, bytes: Size }));
  }

  private async call(method: string, parameters: object): Promise<object> {
    const options = { method: 'POST', path: `/${method}`, headers: { 'content-type': 'application/json' } };
    return JSON.parse(await textOf(await this.send('access', options, [Buffer.from(JSON.stringify(parameters))])));
  }

  private async send(action: string, options: RequestOptions, body: Content): Promise<IncomingMessage> {
    const response = await new Promise<IncomingMessage>((resolve, reject) => {
      const outgoing = request({ socketPath: this.socket, agent: false, ...options }, resolve).on('error', reject);
      // rclone closes a connection that has sent no headers for 10 s, and the body's first block can take longer.
      outgoing.flushHeaders();
      // If the body throws, the request is destroyed, so rclone never takes a truncated upload for a whole file.
      pipeline(body, outgoing).catch(reject);
    });
    if (response.statusCode === 200) return response;
    throw new Error(`Cannot ${action} ${this.folder}. ${withRemedy(errorIn(await textOf(response)))}`);
  }
}

async function* multipart(name: string, content: Content, boundary: string): AsyncGenerator<Buffer> {
  const head = `--${boundary}\r\ncontent-disposition: form-data; name="file"; filename="${name}"\r\n\r\n`;
  const block: Buffer[] = [Buffer.from(head)];
  let bytes = 0;
  for await (const piece of content) {
    block.push(piece);
    bytes += piece.length;
    if (bytes < BLOCK_BYTES) continue;
    bytes = 0;
    yield Buffer.concat(block.splice(0));
  }
  yield Buffer.concat([...block, Buffer.from(`\r\n--${boundary}--\r\n`)]);
}

/**
 * Extracts the message from an error response of rclone. The response is JSON from rclone's API, or plain text from its
 * file server.
 */
function errorIn(text: string): string {
  try {
    return String((JSON.parse(text) as { error?: unknown }).error);
  } catch {
    return text.trim();
  }
}

/** Errors of rclone and of storage services, each with its fix. The first match wins. */
const REMEDIES: readonly (readonly [error: RegExp, remedy: string])[] = [
  [/didn't find section in config file/, 'rclone.conf has no remote of this name. Add it, or correct the path.'],
  [
    /no space left|disk quota|QuotaExceeded|StorageFull|InsufficientStorage|StatusCode: 507|Error 507/i,
    'The storage is full. Enlarge it, or lower backup.keep.',
  ],
  [
    /StatusCode: 40[13]|AccessDenied|Forbidden|SignatureDoesNotMatch|InvalidAccessKeyId|unable to authenticate|Error 40[13]/i,
    'Access was denied. Check the credentials in rclone.conf and their permissions.',
  ],
  [/x509: certificate signed by unknown/, "The certificate is not trusted. Add the CA to rclone's Secret as ca.crt."],
  [/NoSuchBucket|bucket.*not.*exist/i, 'The bucket does not exist. Create it, or correct the path.'],
  [
    /connection refused|no such host|i\/o timeout|network is unreachable|no route to host|connection reset/i,
    'The remote is unreachable. Check its address and backup.egress.',
  ],
];

/** Puts the fix, if one is known, in front of an error message from rclone. */
export function withRemedy(message: string): string {
  const remedy = REMEDIES.find(([pattern]) => pattern.test(message))?.[1];
  return remedy === undefined ? message : `${remedy} (${message})`;
}
