import type { ObservedSentinel, ObservedServer } from '../decide/observed-state.js';

type Mutable<T> = { -readonly [K in keyof T]: T[K] };

export type MutableServerState = Mutable<ObservedServer>;
export type MutableSentinelState = Mutable<ObservedSentinel>;

const NEVER = Number.NEGATIVE_INFINITY;

// Every field is present from the start. A simulation reads them millions of times per second, and objects of one shape
// are faster.

export function initialServerState(): MutableServerState {
  return {
    contact: 'unknown',
    askedAt: NEVER,
    answeredAt: undefined,
    pendingSince: undefined,
    info: undefined,
    infoAt: NEVER,
  };
}

export function initialSentinelState(): MutableSentinelState {
  return {
    contact: 'unknown',
    askedAt: NEVER,
    answeredAt: undefined,
    pendingSince: undefined,
    view: undefined,
    viewAt: NEVER,
    vote: undefined,
    replicas: undefined,
    replicasAt: NEVER,
  };
}
