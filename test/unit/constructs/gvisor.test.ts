import { expect, test } from 'vitest';
import { Profile, type RedisSentinelProps, Sentinels, Tls } from '../../../src/index.js';
import { synth } from './synth.js';

/** Returns gVisor's annotations of each workload's pods, by kind. */
function annotationsOf(props: RedisSentinelProps, kind: string) {
  const workloads = synth({ ...props, verification: true }).all(kind);
  return workloads.map(({ spec }) =>
    Object.entries(spec.template.metadata.annotations ?? {}).filter(([key]) => key.startsWith('dev.gvisor.')),
  );
}

test.each(['gvisor', 'runsc-kvm'])('with the runtime %s, only the pods with the volume `run` share it', (name) => {
  const props = {
    pod: { runtimeClassName: name },
    profile: Profile.ASYNC,
    sentinels: Sentinels.separate({ count: 3 }),
  };
  const shared = {
    'dev.gvisor.spec.mount.run.share': 'pod',
    'dev.gvisor.spec.mount.run.type': 'tmpfs',
    'dev.gvisor.spec.mount.run.options': 'rw,rprivate',
  };
  expect(annotationsOf(props, 'StatefulSet').map(Object.fromEntries)).toEqual([shared, shared]);
  expect(annotationsOf(props, 'Job').flat()).toEqual([]);
});

test.each<[string, RedisSentinelProps]>([
  ['another runtime', { pod: { runtimeClassName: 'kata' } }],
  ['TLS, with which GKE would reject them', { pod: { runtimeClassName: 'gvisor' }, tls: Tls.fromSecret() }],
])("pods do not get gVisor's annotations with %s", (_, props) => {
  expect(annotationsOf(props, 'StatefulSet')).toEqual([[]]);
});
