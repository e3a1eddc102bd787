import type { SentinelSeen, ServerSeen } from '../decide/known.js';

type Mutable<T> = { -readonly [K in keyof T]: T[K] };

/** What is known of a server, in a form that changes. */
export type ServerState = Mutable<ServerSeen>;
/** What is known of a Sentinel, likewise. */
export type SentinelState = Mutable<SentinelSeen>;

const NEVER = Number.NEGATIVE_INFINITY;

// All keys from the beginning: a simulation reads them some million times a second, and objects of one shape are read faster.

export function unseenServer(): ServerState {
  return {
    contact: 'unknown',
    askedAt: NEVER,
    answeredAt: undefined,
    pendingSince: undefined,
    info: undefined,
    infoAt: NEVER,
    position: undefined,
    positionAt: NEVER,
  };
}

export function unseenSentinel(): SentinelState {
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
