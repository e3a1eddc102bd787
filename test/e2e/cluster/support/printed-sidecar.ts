import { join } from 'node:path';
import { parseAllDocuments } from 'yaml';
import { settingsOf } from '../../../../src/cli/client/run.js';
import { sidecarText } from '../../../../src/cli/client/sidecar.js';
import { root } from './environment.js';

/** What `client --format sidecar` prints for the values of a chart. */
export interface PrintedSidecar {
  readonly podLabels: Readonly<Record<string, string>>;
  readonly extraInitContainers: readonly { readonly name: string; readonly image: string }[];
  readonly extraVolumes: readonly object[];
}

/** @param topology the name of a file of charts/ */
export function printedSidecar(topology: string): PrintedSidecar {
  const [values] = parseAllDocuments(sidecarText(settingsOf(join(root, 'charts', `${topology}.yaml`))));
  return values?.toJS() as PrintedSidecar;
}
