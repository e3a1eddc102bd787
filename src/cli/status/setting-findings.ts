import { RUN_DIR } from '../../contract/paths.js';
import type { Finding } from './evaluation.js';
import type { ObservedPod } from './observe.js';

/** Reports Redis settings that a client has changed at run time. Covers only the settings that the agent monitors. */
export function* settingFindings(pods: readonly ObservedPod[]): Generator<Finding> {
  for (const { name, agent } of pods) {
    for (const { setting, found, expected, isRestored } of agent?.settingChanges ?? []) {
      yield isRestored
        ? {
            kind: 'warning',
            message: `a client changed ${setting} to ${found} in ${name}, and the agent restored ${expected}`,
            fix: 'change settings in the topology instead, and restrict applications with ACL users (auth.users)',
          }
        : {
            kind: 'error',
            message: `${setting} is ${found} instead of ${expected} in ${name}, so the topology's guarantees do not apply`,
            fix: `kubectl exec ${name} -c agent -- node -e "fs.rmSync('${RUN_DIR}/keep-settings')"`,
          };
    }
  }
}
