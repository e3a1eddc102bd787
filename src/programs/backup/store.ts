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
