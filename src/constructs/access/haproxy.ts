// This file holds the HAProxy configuration that the proxy Deployment and the sidecar share.

/** The longest timeout that HAProxy supports, in whole days. */
const MAX_TIMEOUT = '24d';

/**
 * Renders the sections of an HAProxy configuration. Each section is a list of lines: a header, and then the lines to
 * indent.
 */
export function sectionsText(sections: readonly (readonly string[])[]): string {
  return `${sections.map((lines) => lines.join('\n  ')).join('\n\n')}\n`;
}

export function defaults(...more: readonly string[]): string[] {
  return [
    'defaults',
    'mode tcp',
    'timeout connect 1s',
    ...more,
    // Pub/Sub connections and blocking commands can be idle for any length of time.
    `timeout client ${MAX_TIMEOUT}`,
    `timeout server ${MAX_TIMEOUT}`,
    // TCP keepalive detects dead peers instead.
    ...['cli', 'srv'].flatMap((side) => [
      `option ${side}tcpka`,
      `${side}tcpka-idle 60s`,
      `${side}tcpka-intvl 10s`,
      `${side}tcpka-cnt 3`,
    ]),
    // A failed connection is closed at once, so that the client can retry.
    'retries 0',
  ];
}

/**
 * Returns the `resolvers` section of the HAProxy configuration. During a DNS outage, HAProxy keeps a server's last
 * address. If the address changes, as for a recreated Service, HAProxy switches at once.
 *
 * Do not add `hold obsolete`, because it would prevent that switch.
 */
export function resolvers(...more: readonly string[]): string[] {
  return [
    'resolvers cluster',
    'parse-resolv-conf',
    ...more,
    'hold valid 30s',
    ...['nx', 'timeout', 'refused', 'other'].map((status) => `hold ${status} ${MAX_TIMEOUT}`),
  ];
}
