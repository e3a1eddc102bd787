import { Malformed, type Reader, type Reading } from '../replication/rdb/reader.js';

/** A command as a master sends it on to its replicas. */
export interface Command {
  /** All of it, as it came. */
  readonly bytes: Buffer;
  /** In capitals. */
  readonly name: string;
  /** Its first argument; empty where it has none. */
  readonly first: Buffer;
}

const NOTHING = Buffer.alloc(0);

export function* readCommand(reader: Reader): Reading<Command> {
  reader.keep();
  const count = yield* lengthBehind(reader, '*');
  let name = '';
  let firstAt: readonly [from: number, to: number] = [0, 0];
  const begin = reader.position;
  for (let index = 0; index < count; index++) {
    const length = yield* lengthBehind(reader, '$');
    if (index === 0) name = (yield* reader.take(length)).toString('latin1').toUpperCase();
    else {
      if (index === 1) firstAt = [reader.position - begin, reader.position - begin + length];
      yield* reader.skip(length);
    }
    yield* reader.skip(2);
  }
  const end = reader.position - begin;
  const bytes = reader.cut();
  const head = bytes.length - end;
  const first = firstAt[1] === 0 ? NOTHING : bytes.subarray(head + firstAt[0], head + firstAt[1]);
  return { bytes, name, first };
}

function* lengthBehind(reader: Reader, sign: string): Reading<number> {
  const line = yield* reader.line();
  const length = Number(line.slice(1));
  if (line[0] !== sign || !(length >= 0)) throw new Malformed(`'${line.slice(0, 40)}' in the place of a command`);
  return length;
}
