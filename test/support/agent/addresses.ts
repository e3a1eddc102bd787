let next = 0;

/**
 * Returns a loopback address that no other test uses. Each process has its own /24, above the range that rehearsals
 * use. It reuses an address after 250 calls, when the earlier server has exited.
 */
export function freshAddress(pid = process.pid): string {
  return `127.${128 + (Math.floor(pid / 256) % 127)}.${pid % 256}.${1 + (next++ % 250)}`;
}
