import { gunzipSync } from 'node:zlib';
import { type Command, readCommand } from '../../mover/commands.js';
import { Reader } from '../../replication/rdb/reader.js';
import type { Store } from '../store.js';
import { STAMP } from './draft.js';
import { dayOf, nameOf, type Part } from './parts.js';

/** A command of a part, and the offset behind it. */
export interface Written {
  readonly command: Command;
  readonly offset: number;
}

/** Fetched ahead, as a store takes its time for each. */
const AHEAD = 8;

/** What was written from an offset on up to a moment, some commands at a time. @throws Error - with the part that is damaged */
export async function* writtenIn(
  archive: Store,
  parts: readonly Part[],
  { after, until }: { readonly after: number; readonly until: number },
): AsyncGenerator<readonly Written[]> {
  const fetched: Promise<Buffer>[] = [];
  for (const [index, part] of parts.entries()) {
    for (const next of parts.slice(index + fetched.length, index + AHEAD)) fetched.push(fetch(archive, next));
    const content = await fetched.shift();
    for (const { second, written } of secondsOf(part, content as Buffer)) {
      if (second > until) return;
      yield written.filter(({ offset }) => offset > after);
    }
  }
}

function fetch(archive: Store, part: Part): Promise<Buffer> {
  const content = archive
    .within(dayOf(part))
    .read(nameOf(part))
    .then(async (stream) => {
      const chunks: Buffer[] = [];
      for await (const chunk of stream) chunks.push(chunk as Buffer);
      return Buffer.concat(chunks);
    });
  // It is told when its turn comes.
  content.catch(() => {});
  return content;
}

function secondsOf(part: Part, content: Buffer): { second: number; written: Written[] }[] {
  try {
    const seconds = parse(gunzipSync(content), part.from);
    if (seconds.at(-1)?.written.at(-1)?.offset !== part.to) throw new Error('it has not got all that its name says');
    return seconds;
  } catch (error) {
    throw new Error(`the part ${nameOf(part)} is damaged: ${(error as Error).message}`);
  }
}

const HASH = 0x23;

function parse(bytes: Buffer, from: number): { second: number; written: Written[] }[] {
  const reader = new Reader();
  reader.feed(bytes);
  const seconds: { second: number; written: Written[] }[] = [];
  let offset = from;
  while (reader.position < bytes.length) {
    if (bytes[reader.position] === HASH) {
      const line = reader.line().next().value ?? '';
      seconds.push({ second: Number(line.slice(STAMP.length)), written: [] });
      continue;
    }
    const command = readCommand(reader).next().value;
    if (!command) throw new Error('it ends in the middle of a command');
    offset += command.bytes.length;
    seconds.at(-1)?.written.push({ command, offset });
  }
  return seconds;
}
