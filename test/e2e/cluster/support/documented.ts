import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { delimiter, join } from 'node:path';
import { Shell as LocalShell } from '../../../support/shell.js';
import { HELM, resultsFolder } from './environment.js';
import { Pending, until } from './wait.js';

const KUBECTL = process.env.KUBECTL ?? 'kubectl';

/** A user's shell, in which `kubectl`, `helm` and `cdkrs` work on one namespace by default. */
export class Shell extends LocalShell {
  /** @param contexts the namespace of each additional kubeconfig context */
  constructor(
    readonly namespace: string,
    files: Readonly<Record<string, string>> = {},
    contexts: Readonly<Record<string, string>> = {},
  ) {
    super(resultsFolder(), files);
    for (const [name, program] of Object.entries({ kubectl: KUBECTL, helm: HELM })) {
      const script = `#!/bin/sh\nexec env PATH='${process.env.PATH}' '${program}' "$@"\n`;
      writeFileSync(join(this.bin, name), script, { mode: 0o755 });
    }
    const current = JSON.parse(execFileSync(KUBECTL, ['config', 'view', '--minify', '-o', 'json']).toString());
    const config = {
      apiVersion: 'v1',
      kind: 'Config',
      'current-context': 'test',
      contexts: Object.entries({ test: namespace, ...contexts }).map(([name, namespace]) => ({
        name,
        context: { ...current.contexts[0].context, namespace },
      })),
    };
    const file = join(this.home, 'kubeconfig');
    writeFileSync(file, JSON.stringify(config));
    this.env.KUBECONFIG = [file, process.env.KUBECONFIG ?? join(homedir(), '.kube/config')].join(delimiter);
  }

  /** Repeats a script until it exits with `code` and its output matches. Returns that output. */
  until(script: string, expected: RegExp, code = 0): Promise<string> {
    const poll = async () => {
      const result = await this.run(script);
      return result.code === code && expected.test(result.text) ? result.text : new Pending(JSON.stringify(result));
    };
    return until(`${script.trim()} prints ${expected}`, 180, poll, 1000);
  }
}
