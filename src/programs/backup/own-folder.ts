import { createHash } from 'node:crypto';
import { lookup } from 'node:dns/promises';
import { copyIdOf, folderIdOf } from '../../contract/backups/ownership.js';
import { folderOf, originFileOf, originIn, type Store } from './store.js';
import type { BackupSource } from './take.js';

/**
 * Identifies a topology's installation by the ClusterIPs of some of its Services. Kubernetes assigns those at random, and
 * they are not copied with the volumes. They outlast restarts, updates and the loss of pods.
 */
export async function originOf(services: readonly string[]): Promise<string> {
  const addresses = await Promise.all(services.map(async (host) => (await lookup(host)).address));
  return createHash('sha256').update(addresses.join()).digest('hex').slice(0, 8);
}

/** Finds the folder for a data set's backups, so that two copies of the volumes never share one. */
export class OwnFolder {
  private readonly claimed = new Map<string, string>();

  /** @param origin returns the result of `originOf`, or undefined if the program runs outside a cluster */
  constructor(
    private readonly root: Store,
    private readonly namespace: string,
    readonly origin: () => Promise<string | undefined>,
  ) {}

  /** Returns the folder's ID, and changes nothing. */
  async find(dataSet: string): Promise<string> {
    return (await this.read(dataSet, await this.origin())).id;
  }

  /** Returns the folder's ID, and reserves that folder. Only the first call for a data set needs the bucket. */
  async claim(dataSet: string): Promise<string> {
    const known = this.claimed.get(dataSet);
    if (known !== undefined) return known;
    const origin = await this.origin();
    // Another copy can claim the first folder at the same moment, so a claim counts only once it has been read back.
    for (let attempt = 0; attempt < MAX_CLAIMS; attempt++) {
      const { id, isFree } = await this.read(dataSet, origin);
      if (origin === undefined || !isFree) {
        this.claimed.set(dataSet, id);
        return id;
      }
      await this.folder(id).write(originFileOf(origin), [Buffer.from(ORIGIN_NOTE)]);
    }
    throw new Error(`The bucket does not list the uploaded file ${originFileOf(`${origin}`)}.`);
  }

  /** Returns a source that reports the ID of the claimed folder as the ID of its data set. */
  claimFor(source: BackupSource): BackupSource {
    return {
      incarnation: async () => this.claim(await source.incarnation()),
      master: () => source.master(),
      replicas: () => source.replicas(),
    };
  }

  private async read(dataSet: string, origin: string | undefined) {
    const ids = origin === undefined ? [] : [dataSet, copyIdOf(dataSet, origin)];
    const folders = await Promise.all(ids.map(async (id) => ({ id, origin: originIn(await this.folder(id).list()) })));
    const id = folderIdOf(dataSet, origin, folders);
    return { id, isFree: folders.some((folder) => folder.id === id && folder.origin === undefined) };
  }

  private folder(id: string): Store {
    return this.root.within(folderOf({ namespace: this.namespace, id }));
  }
}

/** Enough to claim the first folder, lose it, claim the copy's folder, and read that claim. */
const MAX_CLAIMS = 3;
const ORIGIN_NOTE = 'This file reserves the folder for one cluster. Copies of the volumes use their own folders.\n';
