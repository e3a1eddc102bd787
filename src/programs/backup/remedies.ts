/** What stores and rclone say, by the services' own codes and the words of Go's errors, and what helps. The first that fits. */
const REMEDIES: readonly (readonly [said: RegExp, remedy: string])[] = [
  [/didn't find section in config file/, 'its rclone.conf has no remote of this name: it stands there in brackets'],
  [
    /no space left|disk quota|QuotaExceeded|StorageFull|InsufficientStorage|StatusCode: 507|Error 507/i,
    "it is full: give it room, or lower 'keep'",
  ],
  [
    /StatusCode: 40[13]|AccessDenied|Forbidden|SignatureDoesNotMatch|InvalidAccessKeyId|unable to authenticate|Error 40[13]/i,
    'it refuses the credentials in rclone.conf, or does not let them do this',
  ],
  [/NoSuchBucket|bucket.*not.*exist/i, 'create the bucket, or correct the folder'],
  [
    /connection refused|no such host|i\/o timeout|network is unreachable|no route to host|connection reset/i,
    'it does not answer: the next run makes up for it. Else look at its address, and at the NetworkPolicy',
  ],
];

/** What the store said, behind what to do about it where that is known. */
export function withRemedy(said: string): string {
  const remedy = REMEDIES.find(([pattern]) => pattern.test(said))?.[1];
  return remedy === undefined ? said : `${remedy} (${said})`;
}
