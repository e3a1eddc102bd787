import { ADVISORIES, LAST_CHECKED, type Maintenance, type Product, type Vulnerability } from './advisories.js';
import { IMAGES, nameOf, tagOf } from './images.js';
import { isAtLeast } from './version.js';

/** An image whose version is out of date. */
export interface OutdatedImage {
  readonly image: string;
  /** The version and the reasons why it is out of date, as a message for the user. */
  readonly message: string;
  readonly remedy: string;
}

/**
 * Returns the images whose version has reached its end of life or has a known vulnerability.
 *
 * An image is skipped if its name and tag do not identify the product and version. A tag such as `redis:8.2` is not
 * checked for vulnerabilities, because it pulls the newest patch.
 * @param today the date, such as `2026-12-18`. A version is still maintained on its last day of support.
 */
export function outdatedImages(images: readonly string[], today: string): OutdatedImage[] {
  return [...new Set(images)].flatMap((image) => {
    const product = nameOf(image).split('/').at(-1) as Product;
    const [version] = /^v?\d+(\.\d+)*/.exec(tagOf(image)) ?? [];
    return version !== undefined && Object.hasOwn(ADVISORIES, product)
      ? checkAdvisories(image, product, version, today)
      : [];
  });
}

/** Formats an outdated image as a warning. */
export function outdatedImageText({ image, message, remedy }: OutdatedImage): string {
  return `${image}: ${message} (as known on ${LAST_CHECKED}): ${remedy}`;
}

function checkAdvisories(image: string, product: Product, version: string, today: string): OutdatedImage[] {
  const maintenance = ADVISORIES[product];
  const line = lineOf(maintenance, version);
  const end = line === undefined ? undefined : maintenance.until[line];
  const isEndOfLife = end !== undefined && end < today;
  const open =
    version.split('.').length < 3
      ? []
      : maintenance.vulnerabilities.filter((vulnerability) => affectsVersion(vulnerability, maintenance, version));
  const reasons = [
    ...(isEndOfLife ? [`${product} ${line} has had no security fixes since ${end}`] : []),
    ...open.map(({ ids, effect }) => `${ids.join(', ')} ${effect}`),
  ];
  if (reasons.length === 0) return [];
  const next = upgradeTarget(product, version, isEndOfLife);
  const remedy =
    next === undefined ? 'update cdk8s-redis-sentinel, or choose a newer version' : `upgrade to ${next} or newer`;
  return [{ image, message: `${product} ${version} is out of date: ${reasons.join('; ')}`, remedy }];
}

function affectsVersion({ since, fixedIn }: Vulnerability, maintenance: Maintenance, version: string): boolean {
  if (since !== undefined && !isAtLeast(version, since)) return false;
  const line = lineOf(maintenance, version);
  const fix = fixedIn.find((fixed) => lineOf(maintenance, fixed) === line);
  return !isAtLeast(version, fix ?? fixedIn.at(-1) ?? version);
}

/**
 * Returns the version to upgrade to, from the same release line if that line is maintained and has every fix. The result is never
 * an older version, because a server cannot read the files that a newer version wrote.
 */
function upgradeTarget(product: Product, version: string, isEndOfLife: boolean): string | undefined {
  const maintenance = ADVISORIES[product];
  const [defaultVersion = ''] = tagOf(IMAGES[product]).split('-', 1);
  const { vulnerabilities } = maintenance;
  const newer = [...vulnerabilities.flatMap(({ fixedIn }) => fixedIn), defaultVersion].filter(
    (other) => !isAtLeast(version, other) && !vulnerabilities.some((one) => affectsVersion(one, maintenance, other)),
  );
  const sameLine = isEndOfLife
    ? []
    : newer.filter((other) => lineOf(maintenance, other) === lineOf(maintenance, version));
  if (sameLine.length === 0 && newer.includes(defaultVersion)) return defaultVersion;
  const [newest] = (sameLine.length > 0 ? sameLine : newer).sort((one, other) => (isAtLeast(one, other) ? -1 : 1));
  return newest;
}

/** Returns the release line of a version, such as `8.2` for `8.2.10`, or undefined if the line is unknown. */
function lineOf({ until }: Maintenance, version: string): string | undefined {
  return Object.keys(until).find((line) => version === line || version.startsWith(`${line}.`));
}
