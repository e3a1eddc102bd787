import { IMAGES, nameOf, tagOf } from './images.js';
import { type Hole, KNOWN, type Maintenance, type Product } from './known.js';
import { isAtLeast } from './version.js';

/** Why an image should be replaced by a newer one. */
export interface Aged {
  readonly image: string;
  /** What is known of its version, as a sentence without its end. */
  readonly what: string;
  readonly remedy: string;
}

/**
 * What is known against the versions in the tags of these images. Nothing is said of an image whose name or tag does not
 * tell what is in it, and of holes nothing where the tag names a line only (`redis:8.2`), as it is pulled with its newest patch.
 * @param today as `2026-12-18`: an end of maintenance counts from the day after it
 */
export function agedImages(images: readonly string[], today: string): Aged[] {
  return [...new Set(images)].flatMap((image) => {
    const product = nameOf(image).split('/').at(-1) as Product;
    const [version] = /^v?\d+(\.\d+)*/.exec(tagOf(image)) ?? [];
    return version !== undefined && Object.hasOwn(KNOWN, product) ? againstVersion(image, product, version, today) : [];
  });
}

function againstVersion(image: string, product: Product, version: string, today: string): Aged[] {
  const known = KNOWN[product];
  const line = lineOf(known, version);
  const end = line === undefined ? undefined : known.until[line];
  const isOver = end !== undefined && end < today;
  const open = version.split('.').length < 3 ? [] : known.holes.filter((hole) => isOpen(hole, known, version));
  const reasons = [
    ...(isOver ? [`${product} ${line} has had no security fixes since ${end}`] : []),
    ...open.map(({ ids, effect }) => `${ids.join(', ')} ${effect}`),
  ];
  if (reasons.length === 0) return [];
  const next = successor(product, version, isOver);
  const remedy = next === undefined ? 'update cdk8s-redis-sentinel, or name a newer version' : `take ${next} or newer`;
  return [{ image, what: `${product} ${version} is out of date: ${reasons.join('; ')}`, remedy }];
}

function isOpen({ since, fixedIn }: Hole, known: Maintenance, version: string): boolean {
  if (since !== undefined && !isAtLeast(version, since)) return false;
  const line = lineOf(known, version);
  const fix = fixedIn.find((fixed) => lineOf(known, fixed) === line);
  return !isAtLeast(version, fix ?? fixedIn.at(-1) ?? version);
}

/** Never an older line where there is a newer one: a server does not read the files of a newer version. */
function successor(product: Product, version: string, isOver: boolean): string | undefined {
  const known = KNOWN[product];
  const [ours = ''] = tagOf(IMAGES[product]).split('-', 1);
  const newer = [...known.holes.flatMap(({ fixedIn }) => fixedIn), ours].filter((other) => !isAtLeast(version, other));
  const ofLine = isOver ? [] : newer.filter((other) => lineOf(known, other) === lineOf(known, version));
  if (ofLine.length === 0 && newer.includes(ours)) return ours;
  const [newest] = (ofLine.length > 0 ? ofLine : newer).sort((one, other) => (isAtLeast(one, other) ? -1 : 1));
  return newest;
}

/** `8.2` of `8.2.10`, `24` of `24.24.0`: as the product counts its lines. */
function lineOf({ until }: Maintenance, version: string): string | undefined {
  return Object.keys(until).find((line) => version === line || version.startsWith(`${line}.`));
}
