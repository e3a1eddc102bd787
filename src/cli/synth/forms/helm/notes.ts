import { COMPONENT, TOPOLOGY } from '../../../../contract/labels.js';
import { GENERATED_MARK } from '../../../shared/dist.js';
import type { KubeObject } from '../../../shared/kubernetes.js';
import { NAME } from './names.js';

export function notesText(objects: readonly KubeObject[]): string {
  const hasTest = objects.some(({ kind, metadata }) => kind === 'Job' && /-verify-/.test(metadata.name));
  return [
    `{{- /* ${GENERATED_MARK}. */ -}}`,
    `The topology ${NAME} is being started in the namespace {{ .Release.Namespace }}.`,
    ...clientLines(objects),
    ...(hasTest ? ['', 'When its pods are ready, verify it and read the report:', ...verifyLines()] : []),
    '',
  ].join('\n');
}

/**
 * Returns the shell commands that run the verification and show its log. They avoid `helm test --logs`, which looks for
 * a pod with the hook's name, and finds none because the hook is a Job.
 */
function verifyLines(): string[] {
  const labels = `${TOPOLOGY}=${NAME},${COMPONENT}=verification`;
  return [
    '  helm test {{ .Release.Name }} --namespace {{ .Release.Namespace }}',
    `  kubectl logs --namespace {{ .Release.Namespace }} --tail=-1 -l ${labels}`,
  ];
}

/** Returns the lines of NOTES.txt that explain how to connect. The values come from the ConfigMap `<name>-client`. */
function clientLines(objects: readonly KubeObject[]): string[] {
  const config = objects.find(({ kind, metadata }) => kind === 'ConfigMap' && metadata.name.endsWith('-client'));
  const data = config?.data as Readonly<Record<string, string>> | undefined;
  if (!data) return [];
  const { REDIS_SENTINEL_SERVICE, REDIS_MASTER_NAME, REDIS_SECRET, REDIS_SECRET_KEY, REDIS_CLIENT_LABEL } = data;
  return [
    '',
    'Clients discover the master through the Sentinels:',
    `  Sentinels   ${REDIS_SENTINEL_SERVICE}`,
    `  master      ${REDIS_MASTER_NAME}`,
    ...(REDIS_SECRET ? [`  password    key ${REDIS_SECRET_KEY} of the Secret ${REDIS_SECRET}`] : []),
    ...(REDIS_CLIENT_LABEL ? [`  pod label   ${REDIS_CLIENT_LABEL}`] : []),
  ];
}
