/** The ports that the servers of a topology use. All pods have the same. */
export interface RelayPorts {
  /** The relay's port for clients of the master. Every server announces it. */
  readonly master: number;
  /** The relay's port for clients of a replica. */
  readonly read: number;
  /** The server's own port, which replicas use. */
  readonly member: number;
}

/** Whether a whole value has the form of a reply to `INFO` or `ROLE`. */
export function looksLikeDiscovery(value: string): boolean {
  return /^([$=]\d+\r\n(txt:)?# \w+\r\n|\*3\r\n\$6\r\nmaster\r\n:|\*5\r\n\$5\r\nslave\r\n)/.test(value);
}

/**
 * Replaces the ports in a reply to `INFO` or `ROLE`, so that a client that discovers servers reaches their relays.
 * @param replicaPort the port to give for the replicas
 */
export function withPublishedPorts(reply: string, { master, member }: RelayPorts, replicaPort: number): string {
  const bulk = (type: string, text: string) => `${type}${text.length}\r\n${text}\r\n`;
  const [, type, info] = /^([$=])\d+\r\n(.*)\r\n$/s.exec(reply) ?? [];
  if (type && info) {
    const published = info
      .replace(new RegExp(`^((?:master|tcp)_port:)${member}(?=\r)`, 'gm'), `$1${master}`)
      .replace(new RegExp(`^(slave\\d+:ip=[^,]*,port=)${master}(?=,)`, 'gm'), `$1${replicaPort}`);
    return bulk(type, published);
  }
  const host = '\\$\\d+\r\n[^\r]*\r\n';
  return reply
    .replace(new RegExp(`^(\\*5\r\n${host}${host}:)${member}(?=\r)`), `$1${master}`)
    .replace(
      new RegExp(`(\\*3\r\n${host})\\$\\d+\r\n${master}\r\n`, 'g'),
      (_, start) => start + bulk('$', `${replicaPort}`),
    );
}
