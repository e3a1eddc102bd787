import { crc64 } from './checksum.js';
import { CHECKSUM_BYTES, encodeLength } from './format.js';
import { type Parsing, Reader } from './reader.js';

/** Copies the bytes that a parser reads to an output, except for those that the parser drops or replaces. */
export class Copier {
  readonly reader = new Reader();
  private output: Buffer[] = [];
  private isDropping = false;
  private checksum: Buffer = Buffer.alloc(CHECKSUM_BYTES);

  constructor() {
    this.reader.keep();
  }

  /** Runs a parser without copying the bytes that it reads. */
  *drop<T>(reading: Parsing<T>): Parsing<T> {
    this.flush();
    this.isDropping = true;
    const result = yield* reading;
    this.flush();
    this.isDropping = false;
    return result;
  }

  /** Adds bytes to the output at the current position. */
  insert(bytes: Buffer): void {
    if (!this.isDropping) this.flush();
    this.output.push(bytes);
  }

  insertString(text: Buffer): void {
    this.insert(encodeLength(text.length));
    this.insert(text);
  }

  /** Returns the checksum of all input that was read so far, including dropped bytes. */
  inputChecksum(): Buffer {
    this.flush();
    return this.checksum;
  }

  /** Returns the output since the last call. */
  takeOutput(): Buffer {
    this.flush();
    const { output } = this;
    this.output = [];
    return output.length === 1 ? (output[0] as Buffer) : Buffer.concat(output);
  }

  private flush(): void {
    const bytes = this.reader.cut();
    this.reader.keep();
    this.checksum = crc64([bytes], this.checksum);
    if (!this.isDropping) this.output.push(bytes);
  }
}
