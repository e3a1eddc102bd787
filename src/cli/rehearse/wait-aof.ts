// The only allowance for Redis 7.0, which Debian 12 and Ubuntu 24.04 ship. No pod has this code.

import { syncBuiltinESMExports } from 'node:module';
import net, { type OnReadOpts } from 'node:net';

/** The reply to the relay's question for the fsyncs of its last marker. */
const UNKNOWN_COMMAND = Buffer.from("-ERR unknown command 'WAITAOF', with args beginning with: '0' '0' '0' \r\n");
const ALL_FSYNCED = Buffer.from('*2\r\n:1\r\n:99\r\n');

/**
 * Makes a relay in this process believe that every replica has fsynced whatever it has received. Without a report of those
 * fsyncs, a relay confirms no write. Returns a function that undoes this.
 */
export function emulateWaitAof(): () => void {
  const { connect } = net;
  const replace = (next: unknown) => {
    Object.assign(net, { connect: next });
    syncBuiltinESMExports();
  };
  replace((...args: [{ path?: string; onread?: OnReadOpts }]) => {
    const [options] = args;
    const { buffer, callback } = options.onread ?? {};
    // Only the relay's own connections to its server have a fixed buffer. Clients still get the server's error.
    if (!options.path || !callback || !Buffer.isBuffer(buffer)) return Reflect.apply(connect, net, args);
    const onread = { buffer, callback: (length: number) => callback(edit(buffer, length), buffer) };
    return connect({ ...options, path: options.path, onread });
  });
  return () => replace(connect);
}

/** Replaces the error in the first `length` bytes, and returns their new length. */
function edit(buffer: Buffer, length: number): number {
  const at = buffer.subarray(0, length).indexOf(UNKNOWN_COMMAND);
  if (at < 0) return length;
  buffer.copyWithin(at + ALL_FSYNCED.copy(buffer, at), at + UNKNOWN_COMMAND.length, length);
  return edit(buffer, length - UNKNOWN_COMMAND.length + ALL_FSYNCED.length);
}
