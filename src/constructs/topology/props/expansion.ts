import { type Violation, violation } from '../../schema/violation.js';
import type { BackupSettings } from './backup.js';
import type { ExternalSettings } from './external.js';
import type { StandbySettings } from './standby.js';

/** Rejects the free text that would reach a container changed, because Kubernetes expands `$(NAME)` and `$$` in it. */
export function* expansionRules(settings: BackupSettings & ExternalSettings & StandbySettings): Generator<Violation> {
  const texts: Record<string, string | undefined> = {
    'backup.to': settings.backup?.folder,
    'restore.from': settings.restore?.folder,
    'standbyOf.tls.serverName': settings.standbyOf?.tls?.serverName,
  };
  for (const prop of ['migrateFrom', 'migrateTo'] as const) {
    texts[`${prop}.user`] = settings[prop]?.user;
    texts[`${prop}.sentinels.user`] = settings[prop]?.sentinelUser;
    texts[`${prop}.sentinels.masterName`] = settings[prop]?.masterName;
  }
  for (const [prop, text = ''] of Object.entries(texts)) {
    if (!/\$(\(|\$(?!\{))/.test(text)) continue;
    const fix = "Write out the value. Kubernetes would expand these characters in the pod's variables.";
    yield violation(prop.split('.'), `'${prop}' must not contain $( or $$`, text, fix);
  }
}
