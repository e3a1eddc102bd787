import { request } from 'node:http';
import { type Readable, Transform } from 'node:stream';
import { retry } from '../runtime/retry.js';
import { withRemedy } from './remedies.js';

/** A file that is kept. */
export interface Kept {
  readonly name: string;
  readonly bytes: number;
}

const BLOCK_BYTES = 512 * 1024;
/** Between the parts of an upload. No file has it, as its names are of this program. */
const BOUNDARY = 'redis-sentinel-backup';

/**
 * A folder of any store that rclone knows, through an rclone beside this program (`rclone rcd`): it has the addresses and the
 * credentials, encrypts where its configuration says so, and repeats what fails.
 */
export class Store {
  /**
   * @param port of that rclone, in this pod
   * @param folder as rclone writes it: `s3:bucket/path`
   */
  constructor(
    private readonly port: number,
    private readonly folder: string,
  ) {}

  /** A folder in it. */
  within(name: string): Store {
    return new Store(this.port, `${this.folder}/${name}`);
  }

  /** Waits until rclone answers. */
  async ready(timeoutMs = 30_000): Promise<void> {
    await retry(() => this.order('rc/noop', {}), { delayMs: 200, timeoutMs }).catch((error: Error) => {
      throw new Error(`rclone does not answer: ${error.message}`);
    });
  }

  /** Without a copy on a disk of this pod. @throws Error - with what the store said; the file is not there then */
  write(name: string, content: Readable): Promise<void> {
    const head = `--${BOUNDARY}\r\ncontent-disposition: form-data; name="file"; filename="${name}"\r\n\r\n`;
    return new Promise((resolve, reject) => {
      const query = new URLSearchParams({ fs: this.folder, remote: '' });
      // A volume has no checksums: rclone would compute two of the same bytes in its memory, for 4 s a GB.
      if (this.folder.startsWith('/')) query.set('_config', JSON.stringify({ IgnoreChecksum: true }));
      const upload = request(
        {
          host: '127.0.0.1',
          port: this.port,
          method: 'POST',
          path: `/operations/uploadfile?${query}`,
          headers: { 'content-type': `multipart/form-data; boundary=${BOUNDARY}` },
        },
        (response) => {
          void textOf(response).then((text) => {
            if (response.statusCode === 200) resolve();
            else reject(new Error(`the store refuses ${name}: ${errorIn(text)}`));
          }, reject);
        },
      );
      upload.on('error', reject);
      content.on('error', (error) => {
        // A stream that merely ends would look like a whole file.
        upload.destroy();
        reject(error);
      });
      upload.write(head);
      const blocks = content.pipe(inBlocks());
      blocks.pipe(upload, { end: false });
      blocks.on('end', () => upload.end(`\r\n--${BOUNDARY}--\r\n`));
    });
  }

  async list(): Promise<Kept[]> {
    return this.look({ filesOnly: true });
  }

  /** Names of the folders in it. */
  async folders(): Promise<string[]> {
    return (await this.look({ dirsOnly: true })).map(({ name }) => name);
  }

  /** Removes those files whose names match, and the folder where nothing else is in it. */
  async clear(pattern: string): Promise<void> {
    await this.order('operations/delete', { fs: this.folder, _filter: { IncludeRule: [pattern] } });
    // A folder of a store is its files.
    if ((await this.list()).length === 0) {
      await this.order('operations/rmdir', { fs: this.folder, remote: '' }).catch(() => {});
    }
  }

  private async look(only: object): Promise<Kept[]> {
    const answer = await this.order('operations/list', {
      fs: this.folder,
      remote: '',
      opt: { ...only, noModTime: true, noMimeType: true },
    }).catch((error: Error) => {
      // Before the first backup there is no folder.
      if (error.message.includes('directory not found')) return { list: [] };
      throw error;
    });
    const { list } = answer as { list: readonly { readonly Name: string; readonly Size: number }[] };
    return list.map(({ Name, Size }) => ({ name: Name, bytes: Size }));
  }

  async remove(name: string): Promise<void> {
    await this.order('operations/deletefile', { fs: this.folder, remote: name });
  }

  /** @throws Error - where it is not there */
  read(name: string): Promise<Readable> {
    return new Promise((resolve, reject) => {
      const path = `/${encodeURIComponent(`[${this.folder}]`)}/${encodeURIComponent(name)}`;
      const download = request({ host: '127.0.0.1', port: this.port, path }, (response) => {
        if (response.statusCode === 200) {
          resolve(response);
          return;
        }
        void textOf(response).then((text) => reject(new Error(`the store does not give ${name}: ${errorIn(text)}`)));
      });
      download.on('error', reject);
      download.end();
    });
  }

  private order(path: string, body: object): Promise<object> {
    return new Promise((resolve, reject) => {
      const headers = { 'content-type': 'application/json' };
      const asked = request(
        { host: '127.0.0.1', port: this.port, method: 'POST', path: `/${path}`, headers },
        (response) => {
          void textOf(response).then((text) => {
            if (response.statusCode === 200) resolve(JSON.parse(text) as object);
            else reject(new Error(errorIn(text)));
          }, reject);
        },
      );
      asked.on('error', reject);
      asked.end(JSON.stringify(body));
    });
  }
}

/** A server sends its dump in pieces of 16 KiB, and each would wake rclone. */
function inBlocks(): Transform {
  const pieces: Buffer[] = [];
  let bytes = 0;
  return new Transform({
    transform(piece: Buffer, _, done) {
      pieces.push(piece);
      bytes += piece.length;
      if (bytes < BLOCK_BYTES) return done();
      bytes = 0;
      done(null, Buffer.concat(pieces.splice(0)));
    },
    flush: (done) => done(null, Buffer.concat(pieces)),
  });
}

export async function textOf(stream: Readable): Promise<string> {
  const chunks: Buffer[] = [];
  for await (const chunk of stream) chunks.push(chunk as Buffer);
  return Buffer.concat(chunks).toString();
}

/** rclone answers with JSON, its web server with plain text. */
function errorIn(text: string): string {
  try {
    return withRemedy(String((JSON.parse(text) as { error?: unknown }).error));
  } catch {
    return withRemedy(text.trim());
  }
}
