import type { IncarnationRecord, ReceiveOrder } from '../../../../contract/receiving.js';
import type { SiteRecord } from '../../../../contract/site.js';
import { freshInfo, localServer } from '../views.js';
import { type OrderContext, type OrderOf, type OrderStep, poll, reply, send, waitOrRefuse } from './order-steps.js';
import { save } from './phase.js';
import type { ReceivingState } from './state.js';

export type SiteOrder = OrderOf<'site' | 'allow-start' | 'keep-dump'>;

export function isSiteOrder(order: ReceiveOrder): order is SiteOrder {
  return order.order === 'site' || order.order === 'allow-start' || order.order === 'keep-dump';
}

/**
 * Executes or refuses an order from the bridge, which is the pod that connects two disaster recovery sites. The order
 * `site` carries a new site record, which holds the site's role.
 *
 * | Order | Condition | Action |
 * |---|---|---|
 * | Any | The topology file has no `standbyOf` | Refuse |
 * | `site` | The new record's version is not the stored version plus 1 | Refuse |
 * | `site` | The pod is `active`, and has no site record yet | Store the record |
 * | `site` | The pod is `active`, and the new role is `demoted` or `fenced` | Enter the phase `receiving` |
 * | `site` | The pod is the head and `receiving`, and the new role is `active` | Stop replicating, enter `promoting` |
 * | `site` | The pod is the head and `receiving`, and the new role is not `active` | Store the record |
 * | `site` | Otherwise | Refuse |
 * | `allow-start` | Always | Allow the waiting server to start |
 * | `keep-dump` | The pod is `receiving` | Preserve `dump.rdb` under a second file name |
 */
export function executeSiteOrder(context: OrderContext, order: SiteOrder): OrderStep {
  if (!context.observed.incarnation.isSite) return reply(order, "This pod's topology has no 'standbyOf'.");
  if (order.order === 'site') return changeSite(context, order);
  return order.order === 'keep-dump' ? keepDump(context, order) : reply(order);
}

function changeSite(context: OrderContext, order: OrderOf<'site'>): OrderStep {
  const { observed, record } = context;
  const { site } = order;
  if (JSON.stringify(site) === JSON.stringify(record.site)) return reply(order);
  if (site.version !== (record.site?.version ?? 0) + 1)
    return reply(order, 'The state of the site was changed by another request.');
  const store = (next: IncarnationRecord): OrderStep => ({ ...save(next, `site-${site.role}`), memory: {} });
  if (record.phase === 'active') {
    if (site.role === 'demoted' || site.role === 'fenced') return store(asReadOnly(record, site));
    const isFirst = site.role === 'active' && !record.site;
    return isFirst ? store({ ...record, site }) : reply(order, 'An active site can only be demoted or fenced.');
  }
  if (record.phase !== 'receiving' || !observed.isHead) {
    return reply(order, 'Only the agent of the head can change the role of a read-only site.');
  }
  if (site.role === 'active') return detach(context, order) ?? store(asPromoting(observed, { ...record, site }));
  // The time of the last sync changes every 10 s, which is not worth a line in the log.
  return { ...store({ ...record, site }), ...(site.role === record.site?.role && { log: [] }) };
}

/**
 * Disconnects the head from the bridge to the other site, so that no full sync can start during the promotion.
 * @returns undefined once the head is disconnected
 */
function detach(context: OrderContext, order: SiteOrder): OrderStep | undefined {
  const { observed, memory, receivedAt } = context;
  const { me } = observed.plan;
  const info = freshInfo(localServer(observed), memory.command?.sentAt ?? receivedAt);
  if (info?.master === me && !info.loading) return undefined;
  if (memory.command) return poll(memory, 'detaching from the bridge');
  if (!info || info.loading) return waitOrRefuse(context, order, 'The head is not running, or is loading its data.');
  return send(context, (number) => ({ do: 'set-feeder', number }));
}

function keepDump(context: OrderContext, order: OrderOf<'keep-dump'>): OrderStep {
  const { observed, record, memory } = context;
  if (record.phase !== 'receiving') return reply(order, 'The site is not read-only.');
  if (!memory.command) return send(context, (number) => ({ do: 'keep-dump', file: order.file, number }));
  const result = observed.results.get(memory.command.number);
  if (result === undefined) return poll(memory, 'keeping the dump');
  return reply(order, result === 'done' ? undefined : "The dump could not be saved to disk. See the agent's log.");
}

/**
 * Returns the record to store when this disaster recovery site stops accepting writes. The record omits the state of
 * any earlier data import or migration.
 */
export function asReadOnly({ id }: IncarnationRecord, site: SiteRecord): IncarnationRecord {
  return { phase: 'receiving', id, hasReceived: true, site };
}

/** Returns the record that the head stores when it is ordered to make the topology writable. */
export function asPromoting({ epochRecord }: ReceivingState, record: IncarnationRecord): IncarnationRecord {
  return { ...record, phase: 'promoting', promotedIn: epochRecord?.term.epoch };
}
