import { ANY_TOPOLOGY, COMPONENT, topologyOf } from '../../contract/labels.js';
import { alignColumns } from '../../contract/table.js';
import { EXIT } from '../shared/exit-codes.js';
import { inParallel } from '../shared/in-parallel.js';
import { Kubectl } from '../shared/kubectl.js';
import { print, printJson } from '../shared/print.js';
import { evaluate } from './evaluate.js';
import type { Evaluation } from './evaluation.js';
import { observe } from './observe.js';
import { EXIT_CODES, type ShowOptions } from './show.js';

/** How many topologies `status -A` checks in parallel. Kept low, because each check runs several kubectl processes. */
const CONCURRENT_TOPOLOGIES = 4;

type Row = { readonly namespace: string } & Pick<
  Evaluation,
  'topology' | 'verdict' | 'master' | 'servers' | 'findings'
>;

/**
 * Prints one status line for each topology in the cluster. Each topology gets the same checks as in `status NAME`.
 * @returns 1 if any topology is unhealthy or degraded, otherwise 2 if any is unknown, otherwise 0
 */
export async function showAll(context: string | undefined, { json, ...options }: ShowOptions): Promise<number> {
  // Services are listed too, so that a topology whose StatefulSet was deleted is still found.
  const objects = await new Kubectl({ context }).list(
    'statefulsets,services',
    { ...ANY_TOPOLOGY, [COMPONENT]: 'server' },
    { ...options, flags: ['--all-namespaces'] },
  );
  const places = new Set(objects.map(({ metadata }) => `${metadata.namespace} ${topologyOf(metadata.labels)}`));
  const rows = await inParallel([...places].sort(), CONCURRENT_TOPOLOGIES, async (place): Promise<Row> => {
    const [namespace = '', name = ''] = place.split(' ');
    const target = { name, kubectl: { namespace, context } };
    const evaluation = await observe(target, new Kubectl(target.kubectl), options).then(evaluate, unknown(name));
    options.signal.throwIfAborted();
    return { namespace, ...evaluation };
  });
  if (json) printJson({ topologies: rows });
  else if (rows.length === 0) print('There is no topology in this cluster.');
  else print(alignColumns([HEADERS, ...rows.map(cellsOf)]).join('\n'));
  const codes = rows.map(({ verdict }) => EXIT_CODES[verdict]);
  return [EXIT.failed, EXIT.unknown].find((code) => codes.includes(code)) ?? EXIT.ok;
}

function unknown(topology: string) {
  return ({ message }: Error): Omit<Row, 'namespace'> => ({
    topology,
    verdict: 'unknown',
    servers: [],
    findings: [{ kind: 'unknown', message, fix: 'Run this command again with a longer --timeout.' }],
  });
}

const HEADERS = ['NAMESPACE', 'NAME', 'STATUS', 'MASTER', 'SERVERS', 'CAUSE'];

function cellsOf({ namespace, topology, verdict, master, servers, findings }: Row): string[] {
  const up = servers.filter(({ role, link }) => role === 'master' || link === 'up').length;
  const [cause = '-'] = findings.find(({ kind }) => kind !== 'warning')?.message.split('\n') ?? [];
  return [namespace, topology, verdict, master ?? '-', servers.length > 0 ? `${up}/${servers.length}` : '-', cause];
}
