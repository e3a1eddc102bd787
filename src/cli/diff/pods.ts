import type { Container } from 'kubernetes-types/core/v1.js';
import type { Component } from '../../contract/names.js';
import { HOLD_RESERVE_MS } from '../../contract/switchover.js';
import { containersOf, type Workload } from '../shared/kubernetes.js';
import { counted, listed } from '../shared/phrases.js';
import { DEGRADED_UPDATE_GUIDE, updateRisk } from '../status/update-findings.js';
import type { DiffRule, DiffSides, RuleFinding } from './finding.js';
import { type TopologyManifest, templateText, textOf } from './topology-manifest.js';

/** The rules for changes that replace, add or remove pods. */
export const PODS: readonly DiffRule[] = [
  ...(['server', 'sentinel', 'proxy'] as const).map(
    (component): DiffRule => ({
      area: 'pods',
      field: `${component === 'proxy' ? 'Deployment' : 'StatefulSet'} spec.template`,
      read: (topology) => podTemplateOf(topology, component),
      describe: (to, from, sides) => (to && from ? replaced(component, sides) : undefined),
    }),
  ),
  {
    area: 'pods',
    field: 'StatefulSet spec.replicas',
    read: (topology) => topology.workload('server')?.spec.replicas?.toString(),
    describe: (_, __, { before, after }) => (before.servers && after.servers ? resized(before, after) : undefined),
  },
  {
    area: 'pods',
    field: 'Deployment',
    read: (topology) => topology.workload('proxy') && String(topology.workload('proxy')?.spec.replicas),
    describe: (to, from) => {
      if (to === undefined) return 'The proxies are removed';
      return from === undefined
        ? `${counted(Number(to), 'proxy pod')} start`
        : `There are ${to} proxies instead of ${from}`;
    },
  },
];

/** Returns a component's pod template as text for comparison. Undefined if the component has no pods. */
export function podTemplateOf(topology: TopologyManifest, component: Component): string | undefined {
  const workload = topology.workload(component);
  return workload && workload.spec.replicas !== 0 ? templateText(workload.spec.template) : undefined;
}

function replaced(component: Component, sides: DiffSides): string | RuleFinding {
  const [before, after] = [sides.before.workload(component), sides.after.workload(component)] as [Workload, Workload];
  const why = `Changes in the ${component === 'sentinel' ? 'Sentinel' : component} pods: ${listed(causes(before, after, component === 'proxy' ? [] : changedFiles(sides)))}`;
  if (component === 'server' && sides.before.servers === 1) return { message: why, overlap: onlyServerStops(sides) };
  const risk = component === 'server' && updateRisk(sides.before.objects);
  if (risk) {
    const advice = `First repair the topology, until \`cdkrs status\` reports that it is healthy. See ${DEGRADED_UPDATE_GUIDE}`;
    return { message: why, overlap: { outcome: 'outage', message: risk, advice } };
  }
  return component === 'proxy' ? `The proxies are replaced one at a time, and their clients reconnect. ${why}` : why;
}

/** Describes the replacement of the pod of a single server, which cannot switch over. */
function onlyServerStops({ before, after }: DiffSides): RuleFinding['overlap'] {
  const pod = `${after.name}-0`;
  if (after.servers > 1)
    return {
      outcome: 'interrupted',
      message: `Writes stop for a few seconds when ${pod} stops, until a new server has taken over with its data`,
    };
  if (before.setting('PERSISTENT') !== 'no')
    return {
      outcome: 'interrupted',
      message: `Redis is down until ${pod} has restarted, because it is the only server`,
    };
  return { outcome: 'outage', message: `All data is lost, because ${pod} is the only server, and has no volume` };
}

function resized(before: TopologyManifest, after: TopologyManifest): string | RuleFinding {
  if (before.isStopped) return `${counted(after.servers, 'server')} start`;
  if (after.isStopped) {
    const data =
      before.setting('PERSISTENT') === 'no' ? 'They have no volumes, so all data is lost' : 'Their volumes are kept';
    return {
      kind: 'danger',
      message: `All servers stop. ${data}`,
      advice: 'See "Apply a change with downtime" in docs/day-2.md',
    };
  }
  const [from, to] = [before.servers, after.servers];
  const others = Array.from({ length: Math.abs(to - from) }, (_, i) => `${after.name}-${Math.min(to, from) + i}`);
  if (to > from)
    return `${listed(others)} start ${after.isDurable ? 'as soon as all pods are scheduled' : 'at once'}, and copy the data`;
  if (to === 1) {
    return {
      kind: 'danger',
      outcome: 'outage',
      message: `All pods stop at once, and ${after.name}-0 returns alone, possibly without the latest writes`,
      advice: 'Create a new topology with one server instead, and restore a backup into it if you need the data',
    };
  }
  const majority = Math.floor(from / 2) + 1;
  if (to < majority && !after.workload('sentinel')) {
    return {
      kind: 'danger',
      outcome: 'outage',
      message: `${listed(others)} stop at once. An election still needs ${majority} of the previous ${from} pods, so the remaining ${to} may be left without a master`,
      advice: `Scale down to ${majority % 2 === 1 ? majority : majority + 1} servers first, and wait until every pod is replaced`,
    };
  }
  const leftovers = after.keepsVolumes('whenScaled') ? 'Services and volumes' : 'Services';
  const message = `${listed(others)} stop. If the master is among them, a switchover happens first. Their ${leftovers} stay until you delete them`;
  if (Number(before.setting('MIN_REPLICAS')) <= to - 2) return message;
  const grace = before.workload('server')?.spec.template.spec.terminationGracePeriodSeconds ?? 0;
  const successor = `${after.name}-${to - 1}`;
  return `${message}. ${others.at(-1)} stays for up to ${grace - HOLD_RESERVE_MS / 1000} s, until ${successor} has been replaced and has become master in one more switchover. If that takes longer, writes stop until then`;
}

/** Lists the changes that cause a workload's pods to be replaced. */
function causes(before: Workload, after: Workload, files: readonly string[]): string[] {
  const found = new Set<string>();
  const containers = ({ spec }: Workload) => new Map(containersOf(spec.template.spec).map((one) => [one.name, one]));
  const [old, now] = [containers(before), containers(after)];
  for (const [name, container] of now) {
    const other = old.get(name);
    if (!other) found.add(`a new container ${name}`);
    else for (const cause of causesIn(other, container)) found.add(`${cause} of ${name}`);
  }
  for (const name of old.keys()) if (!now.has(name)) found.add(`the removal of the container ${name}`);
  const all = [...found, ...files];
  return all.length > 0 ? all : ['other fields of the pod template'];
}

/** Lists the changed files of the server and Sentinel pods. */
function changedFiles(sides: DiffSides): string[] {
  const found = new Set<string>();
  for (const file of ['redis.conf', 'sentinel.conf', 'users.acl', 'sentinel-users.acl', 'launch.sh', 'switchover.sh']) {
    const [from, to] = [sides.before.configuration(file), sides.after.configuration(file)];
    if (textOf(from) !== textOf(to))
      found.add(file.endsWith('.conf') ? `${file} (${directives(from, to).join(', ')})` : file);
  }
  if (textOf(sides.before.configuration('agent.cjs')) !== textOf(sides.after.configuration('agent.cjs'))) {
    found.add("the agent's program");
  }
  return [...found];
}

function causesIn(before: Container, after: Container): string[] {
  const variables = ({ env = [] }: Container) => textOf(env);
  return [
    ...(before.image === after.image ? [] : ['the image']),
    ...(textOf(before.resources) === textOf(after.resources) ? [] : ['the resources']),
    ...(variables(before) === variables(after) ? [] : ['the settings']),
  ];
}

/** The names of the directives that were added, changed or removed. */
function directives(before: readonly string[], after: readonly string[]): string[] {
  const others = [...after.filter((line) => !before.includes(line)), ...before.filter((line) => !after.includes(line))];
  const names = others.flatMap((line) => /^(?:sentinel )?([^#\s]+)/.exec(line)?.[1] ?? []);
  return names.length > 0 ? [...new Set(names)] : ['comments or the order of lines'];
}
