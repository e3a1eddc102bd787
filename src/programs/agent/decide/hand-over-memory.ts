import type { Address } from './known.js';
import type { Election, Promoted } from './memory.js';

/** How far a planned stop has come, by what is awaited. */
export type HandOverMemory =
  | HandOverIdle
  | HandOverBegun
  | HandOverElecting
  | HandOverPausing
  | HandOverCatchingUp
  | HandOverPromoting
  | HandOverAgreeing
  | HandOverBySentinel
  | HandOverEnded;

interface Last {
  /** For how long the last one paused writes, ms. */
  readonly lastMs?: number;
}

/** Nobody has asked for one. */
export interface HandOverIdle extends Last {
  readonly phase?: undefined;
}

/** The pod may stop. */
export interface HandOverEnded extends Last {
  readonly phase: 'over';
}

/** All are asked who could be the heir. */
export interface HandOverBegun extends Last {
  readonly phase: 'begin';
  /** Of this phase, likewise below. */
  readonly since: number;
}

interface Elected extends Last {
  readonly since: number;
  /** The first one is preferred. */
  readonly candidates: readonly Address[];
  readonly election: Election;
}

export interface HandOverElecting extends Elected {
  readonly phase: 'elect';
}

interface Paused extends Elected {
  /** Undefined: the election came to nothing. */
  readonly epoch?: number;
  /** Since when writes are paused, and until when: real time, ms. */
  readonly pausedAt: number;
  readonly pausedUntil: number;
}

/** The server is to pause writes. */
export interface HandOverPausing extends Paused {
  readonly phase: 'pause';
  /** Of the order. */
  readonly number: number;
}

/** An heir that has everything is awaited. */
export interface HandOverCatchingUp extends Paused {
  readonly phase: 'catch-up';
}

/** The heir is to become master. */
export interface HandOverPromoting extends Paused {
  readonly phase: 'promote';
  readonly heir: Address;
  readonly epoch: number;
  /** Of the order. */
  readonly number: number;
}

/** The heir is master, and the Sentinels are to name it. */
export interface HandOverAgreeing extends Paused {
  readonly phase: 'agree';
  readonly heir: Address;
  readonly epoch: number;
  readonly promoted?: Promoted;
  /** Until then this server stays a master whose writes are paused, though the heir is promoted. */
  readonly retiresAt?: number;
}

/** A Sentinel is to do it. */
export interface HandOverBySentinel extends Paused {
  readonly phase: 'by-sentinel';
  /** It may have been promoted. */
  readonly heir: Address;
  readonly askedFailoverAt?: number;
}
