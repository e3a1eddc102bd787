import { expect } from 'vitest';
import type { Rehearsal } from '../../../../src/cli/rehearse/rehearsal.js';
import type { RedisSentinelProps } from '../../../../src/constructs/topology/props.js';
import { Tls, type TlsTransition } from '../../../../src/index.js';
import { withFile } from '../../../support/patched-agent.js';
import { fastRenewalAgent } from './fast-agent.js';
import { roll } from './passwords.js';
import { objectsOf, withSecret } from './rehearsed.js';
import { SECRET } from './users.js';

type Stage = 'none' | TlsTransition | 'only';

function tlsIn(stage: Stage): Tls | undefined {
  const transition = stage === 'accept' || stage === 'prefer' ? stage : undefined;
  return stage === 'none' ? undefined : Tls.fromSecret(undefined, { transition });
}

/** Applies a TLS stage with a rolling restart, and expects the verification to pass. */
export async function enter(rehearsal: Rehearsal, stage: Stage, props: RedisSentinelProps = {}): Promise<void> {
  const objects = withFile(objectsOf({ ...props, tls: tlsIn(stage) }), 'agent.cjs', await fastRenewalAgent());
  rehearsal.apply(props.auth ? withSecret(objects, SECRET) : objects);
  await roll(rehearsal, rehearsal.pods);
  await rehearsal.healthy();
  const verified = await rehearsal.verify();
  expect(verified?.code, `${stage}: ${verified?.output}`).toBe(0);
}

/** Returns the agents' log lines about killed servers and listener errors. */
export function hangs(rehearsal: Rehearsal): string[] {
  return rehearsal.pods.flatMap(
    (pod) => rehearsal.log(pod, 'agent').match(/^.*(server-killed|error \w+ listener:).*$/gm) ?? [],
  );
}
