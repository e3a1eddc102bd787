import { sizeText } from '../../constructs/schema/quantities.js';

const KIB = 2 ** 10;
const MIB = 2 ** 20;
const GIB = 2 ** 30;

/** `a, b and c`. */
export function listed(items: readonly string[]): string {
  const last = items.at(-1) ?? '';
  return items.length < 2 ? last : `${items.slice(0, -1).join(', ')} and ${last}`;
}

/** `1 pod`, `3 pods`. */
export function counted(number: number, what: string): string {
  return `${number} ${what}${number === 1 ? '' : 's'}`;
}

/** As a person would say it: `666Mi` of 697932185 bytes. */
export function roughly(bytes: number): string {
  if (bytes === 0) return '0';
  const unit = bytes >= 10 * GIB ? GIB : bytes >= 10 * MIB ? MIB : KIB;
  return bytes % unit === 0 ? sizeText(bytes) : sizeText(Math.round(bytes / unit) * unit);
}

/** `0.16 s`. */
export function inSeconds(milliseconds: number): string {
  return `${(milliseconds / 1000).toFixed(2)} s`;
}
