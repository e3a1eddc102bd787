/** A product whose versions are tracked. The value is the last segment of its image's name. */
export type Product = 'redis' | 'valkey' | 'node' | 'haproxy';

/** One or more vulnerabilities that were fixed together. */
export interface Vulnerability {
  /** The CVE IDs, or other references if there are none. */
  readonly ids: readonly string[];
  /** The impact, as a verb phrase such as 'lets any client run code on the server'. Messages put it after the IDs. */
  readonly effect: string;
  /** The first affected version. If undefined, all versions before the fix are affected. */
  readonly since?: string;
  /** The first fixed version of each release line, in ascending order. Older lines that are not listed have no fix. */
  readonly fixedIn: readonly string[];
}

export interface Maintenance {
  /** The last day of security fixes for each release line, as `YYYY-MM-DD`. Undefined if no date has been announced. */
  readonly until: Readonly<Record<string, string | undefined>>;
  /**
   * The most severe vulnerabilities of the last year, newest first. Older vulnerabilities are left out, because a
   * version that fixes the listed ones fixes them too.
   */
  readonly vulnerabilities: readonly Vulnerability[];
  /** The URL of the vendor's support schedule. */
  readonly source: string;
}

/** The date on which `ADVISORIES` was last checked against its sources. docs/releasing.md describes the procedure. */
export const LAST_CHECKED = '2026-12-18';

export const ADVISORIES: Readonly<Record<Product, Maintenance>> = {
  redis: {
    // Redis lists "TBD" for 8.4 and later. These dates follow its rule of six months after the next minor version.
    until: {
      '7.2': '2029-12-01',
      '7.4': '2029-12-01',
      '8.0': '2026-12-01',
      '8.2': '2030-09-01',
      '8.4': '2026-08-11',
      '8.6': '2026-11-25',
      '8.8': '2027-01-29',
      '8.10': '2027-05-22',
      '8.12': undefined,
    },
    vulnerabilities: [
      {
        ids: ['Redis 8.2.13 release notes'],
        effect: "report that a deleted user's queued and blocked commands run as the default user",
        fixedIn: ['8.2.13', '8.4.10', '8.6.10', '8.8.6', '8.10.5', '8.12.2'],
      },
      {
        ids: ['redis/redis#16307'],
        effect: 'can hang TLS handshakes once a server has more than 1,024 connections',
        since: '8.0.0',
        fixedIn: ['8.2.12', '8.4.9', '8.6.9', '8.8.5', '8.10.4', '8.12.1'],
      },
      {
        ids: ['redis/redis#15673'],
        effect: 'lets a transaction access keys after its user has lost permission for them',
        since: '8.4.0',
        fixedIn: ['8.4.7', '8.6.7', '8.8.3', '8.10.2'],
      },
      {
        ids: ['CVE-2026-81934'],
        effect: 'lets any client that can connect to a TLS port run code on the server',
        fixedIn: ['7.2.16', '7.4.11', '8.2.9', '8.4.6', '8.6.6', '8.8.2', '8.10.1'],
      },
      {
        ids: ['CVE-2026-23479', 'CVE-2026-25243', 'CVE-2026-23631'],
        effect: 'let a client with a password run code on the server',
        fixedIn: ['7.2.14', '7.4.9', '8.2.6', '8.4.3', '8.6.3'],
      },
      {
        ids: ['CVE-2025-62507'],
        effect: 'lets a client with a password run code on the server through XACKDEL',
        since: '8.2.0',
        fixedIn: ['8.2.3'],
      },
      {
        ids: ['CVE-2025-49844', 'CVE-2025-46817', 'CVE-2025-46818'],
        effect: 'let a client with scripting permissions run code on the server',
        fixedIn: ['7.2.11', '7.4.6', '8.0.4', '8.2.2'],
      },
    ],
    source: 'https://redis.io/docs/latest/operate/oss_and_stack/install/version-mgmt/',
  },
  valkey: {
    until: { '8.0': '2027-09-15', '8.1': '2030-03-31', '9.0': '2028-10-21', '9.1': undefined, '9.2': undefined },
    vulnerabilities: [
      {
        ids: ['CVE-2026-125939', 'CVE-2026-125944', 'CVE-2026-125945'],
        effect:
          "let a client with a password corrupt the server's memory, change a Sentinel's configuration, or make a Sentinel disclose the master's password",
        fixedIn: ['8.0.14', '8.1.13', '9.0.9', '9.1.5', '9.2.2'],
      },
      {
        ids: ['CVE-2026-125940', 'CVE-2026-125941', 'CVE-2026-125942', 'CVE-2026-125943'],
        effect: "let a client with a password corrupt the server's memory",
        // The release notes of 8.1.13 list only one of these IDs. The previous entry already reports older 8.x versions.
        since: '9.0.0',
        fixedIn: ['9.0.9', '9.1.5', '9.2.2'],
      },
      {
        ids: ['GHSA-fq2f-crmw-q97r'],
        effect: 'lets any client that can connect trigger a use-after-free',
        since: '9.1.0',
        fixedIn: ['9.1.2'],
      },
      {
        ids: ['CVE-2026-56684', 'CVE-2026-63639'],
        effect: 'let a client with a password run code on the server',
        fixedIn: ['8.0.10', '8.1.9', '9.0.5', '9.1.1'],
      },
      {
        ids: ['CVE-2026-23479', 'CVE-2026-25243', 'CVE-2026-23631'],
        effect: 'let a client with a password run code on the server',
        fixedIn: ['8.0.9', '8.1.7', '9.0.4'],
      },
      {
        ids: ['CVE-2025-49844', 'CVE-2025-46817', 'CVE-2025-46818'],
        effect: 'let a client with scripting permissions run code on the server',
        fixedIn: ['8.0.6', '8.1.4'],
      },
    ],
    source: 'https://valkey.io/topics/releases/',
  },
  node: {
    until: {
      '20': '2026-04-30',
      '21': '2024-06-01',
      '22': '2027-04-30',
      '23': '2025-06-01',
      '24': '2028-04-30',
      '25': '2026-06-01',
      '26': '2029-04-30',
    },
    vulnerabilities: [
      {
        ids: ['CVE-2026-111497', 'CVE-2026-105482', 'CVE-2026-106069'],
        effect: 'allow code execution, or let a server bypass TLS host name verification',
        fixedIn: ['22.23.4', '24.22.1', '26.12.1'],
      },
    ],
    source: 'https://nodejs.org/en/about/previous-releases',
  },
  haproxy: {
    // HAProxy announces quarters, so these dates are the last day of each quarter.
    until: {
      '2.6': '2027-06-30',
      '2.7': '2024-03-31',
      '2.8': '2028-06-30',
      '2.9': '2025-03-31',
      '3.0': '2029-06-30',
      '3.1': '2026-03-31',
      '3.2': '2030-06-30',
      '3.3': '2027-03-31',
      '3.4': '2031-06-30',
    },
    // List only vulnerabilities that clients of a TCP proxy can reach. Most of HAProxy's are in HTTP and QUIC.
    vulnerabilities: [],
    source: 'https://www.haproxy.org/',
  },
};
