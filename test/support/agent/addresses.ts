let next = 0;

/**
 * A loopback address that no other test of this machine uses. Each process has a /24 of its own, above those of rehearsals, and goes
 * round in it: a worker runs many files, and the servers of 250 addresses ago have ended.
 */
export function freshAddress(pid = process.pid): string {
  return `127.${128 + (Math.floor(pid / 256) % 127)}.${pid % 256}.${1 + (next++ % 250)}`;
}
