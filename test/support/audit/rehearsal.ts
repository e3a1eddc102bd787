import type { Rehearsal } from '../../../src/cli/rehearse/rehearsal.js';
import { type AuditOptions, type AuditResult, audit, problemsOf } from './audit.js';
import { localFiles } from './fresh-engine.js';

/** A test may end with servers that are stopped, paused or very large, which must not delay it for long. */
const AFTER_TEST: AuditOptions = { timeoutMs: 1000, maxKeys: 5000 };

const differing = new WeakMap<Rehearsal, RegExp>();

function auditServers({ servers, endpoints }: Rehearsal, options?: AuditOptions): Promise<AuditResult> {
  const { addressOf, serverPort, adminOf, tlsOf } = endpoints;
  const endpointOf = (pod: string) => ({ host: addressOf(pod), port: serverPort, ...adminOf(pod), tls: tlsOf(pod) });
  return audit(
    servers.map((name) => ({ name, endpoint: endpointOf(name), files: localFiles })),
    options,
  );
}

/** Audits the copies of a healthy rehearsal. Returns the differences, and every copy that could not be audited. */
export async function auditProblems(rehearsal: Rehearsal): Promise<string[]> {
  return problemsOf(await auditServers(rehearsal));
}

/**
 * Declares that a test makes the copies differ on purpose, and leaves them so.
 * @param items matches the names of the items that may differ
 */
export function leavesCopiesDifferent(rehearsal: Rehearsal, items = /./): void {
  differing.set(rehearsal, items);
}

/** Audits the servers that a test has left running. Throws if a copy differs. */
export async function auditAfterTest(rehearsal: Rehearsal): Promise<void> {
  const { differences: all } = await auditServers(rehearsal, AFTER_TEST);
  const first = all.filter(({ item }) => !differing.get(rehearsal)?.test(item));
  if (first.length === 0) return;
  // The test's clients may still create and delete keys. Unlike those, a write that a copy lacks stays missing.
  const second = new Set((await auditServers(rehearsal, AFTER_TEST)).differences.map((one) => JSON.stringify(one)));
  const differences = first.filter((one) => second.has(JSON.stringify(one)));
  if (differences.length > 0) throw new Error(problemsOf({ differences, skipped: [] }).join('\n'));
}

/** Audits the copies of a healthy rehearsal. Throws unless every copy was audited and is equal. */
export async function assertEqualCopies(rehearsal: Rehearsal): Promise<void> {
  const problems = await auditProblems(rehearsal);
  if (problems.length > 0) throw new Error(`the audit has failed: ${problems.join('\n')}`);
}
