/** Errors of rclone and of storage services, each with its fix. The first match wins. */
const REMEDIES: readonly (readonly [error: RegExp, remedy: string])[] = [
  [/didn't find section in config file/, 'rclone.conf has no remote of this name. Add it, or correct the path.'],
  [
    /no space left|disk quota|QuotaExceeded|StorageFull|InsufficientStorage|StatusCode: 507|Error 507/i,
    'The storage is full. Enlarge it, or lower backup.keep.',
  ],
  [
    /StatusCode: 40[13]|AccessDenied|Forbidden|SignatureDoesNotMatch|InvalidAccessKeyId|unable to authenticate|Error 40[13]/i,
    'Access was denied. Check the credentials in rclone.conf and their permissions.',
  ],
  [/x509: certificate signed by unknown/, "The certificate is not trusted. Add the CA to rclone's Secret as ca.crt."],
  [/NoSuchBucket|bucket.*not.*exist/i, 'The bucket does not exist. Create it, or correct the path.'],
  [
    /connection refused|no such host|i\/o timeout|network is unreachable|no route to host|connection reset/i,
    'The remote is unreachable. Check its address and backup.egress.',
  ],
];

/** Puts the fix, if one is known, in front of an error message from rclone. */
export function withRemedy(message: string): string {
  const remedy = REMEDIES.find(([pattern]) => pattern.test(message))?.[1];
  return remedy === undefined ? message : `${remedy} (${message})`;
}
