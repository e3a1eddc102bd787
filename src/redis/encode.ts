/** One argument of a command. Strings are sent as UTF-8. */
export type Argument = string | Buffer;

/** The longest `*count\r\n` or `$length\r\n` line, in bytes. */
const MAX_HEADER_BYTES = 16;

/** Encodes commands in the format that clients and masters send. */
export function encodeCommands(commands: readonly (readonly Argument[])[]): Buffer {
  let capacity = 0;
  for (const command of commands) {
    capacity += MAX_HEADER_BYTES;
    for (const argument of command) capacity += MAX_HEADER_BYTES + Buffer.byteLength(argument);
  }
  const bytes = Buffer.allocUnsafe(capacity);
  let at = 0;
  for (const command of commands) {
    at += bytes.write(`*${command.length}\r\n`, at, 'latin1');
    for (const argument of command) {
      at += bytes.write(`$${Buffer.byteLength(argument)}\r\n`, at, 'latin1');
      at += typeof argument === 'string' ? bytes.write(argument, at) : argument.copy(bytes, at);
      at += bytes.write('\r\n', at, 'latin1');
    }
  }
  return bytes.subarray(0, at);
}

/** Encodes one command that has only text. For short commands, this needs fewer native calls than `encodeCommands`. */
export function encode(args: readonly string[]): string {
  return `*${args.length}\r\n${args.map((arg) => `$${Buffer.byteLength(arg)}\r\n${arg}\r\n`).join('')}`;
}
