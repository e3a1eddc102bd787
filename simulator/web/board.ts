import { zoneName } from '../scenarios/placement.js';
import type { NodeView, PartView, PodView, ServerView, View } from '../scenarios/view.js';
import { h, setAttribute, setText } from './dom.js';

/** The height of the band above the zones, in pixels. It equals the top padding of `.zones`. */
const ARC_HEIGHT = 56;

interface PartElements {
  readonly row: HTMLElement;
  readonly text: HTMLElement;
}

interface PodElements {
  readonly root: HTMLElement;
  readonly button: HTMLButtonElement;
  readonly server?: PartElements;
  readonly sentinel?: PartElements;
  readonly agent: PartElements;
}

/**
 * The diagram of zones, nodes, pods and clients. The lines from replicas to masters are only a visual aid, because the
 * diagram also gives all information as text.
 */
export class Board {
  readonly root = h('div', { class: 'zones', id: 'board', tabindex: -1 });
  private readonly pods = new Map<number, PodElements>();
  private readonly nodes = new Map<number, HTMLElement>();
  private readonly clients = h('ul', { class: 'clients', 'aria-label': 'Clients' });
  private readonly links = document.createElementNS('http://www.w3.org/2000/svg', 'svg');
  private drawn = '';

  constructor(
    view: View,
    private readonly select: (host: number) => void,
  ) {
    this.links.setAttribute('class', 'links');
    this.links.setAttribute('aria-hidden', 'true');
    const zones = [...new Set(view.nodes.map(({ zone }) => zone))].sort((one, other) => one - other);
    const box = (id: string, title: string, ...children: HTMLElement[]) =>
      h('section', { class: 'zone', 'aria-labelledby': id }, h('h3', { id }, title), ...children);
    this.root.append(this.links);
    for (const zone of zones) {
      const nodes = view.nodes.filter((node) => node.zone === zone).map((node) => this.node(node));
      this.root.append(box(`zone-${zone}`, `Zone ${zoneName(zone)}`, ...nodes));
    }
    this.root.append(this.clients);
    new ResizeObserver(() => {
      this.drawn = '';
    }).observe(this.root);
  }

  private node({ node, pods }: NodeView): HTMLElement {
    const state = h('span');
    this.nodes.set(node, state);
    return h('div', {}, h('h4', {}, `Node ${node + 1}, `, state), ...pods.map((pod) => this.pod(pod)));
  }

  private pod(pod: PodView): HTMLElement {
    const part = (view: PartView): PartElements => {
      const text = h('span');
      return { row: h('div', { class: 'part' }, h('b', { class: 'name' }, view.name), text), text };
    };
    const button = h('button', { type: 'button', onclick: () => this.select(pod.host) }, pod.name);
    const elements: PodElements = {
      button,
      server: pod.server && part(pod.server),
      sentinel: pod.sentinel && part(pod.sentinel),
      agent: part(pod.agent),
      root: h('div'),
    };
    const { server, sentinel, agent, root } = elements;
    root.append(button, ...[server, sentinel, agent].flatMap((each) => (each ? [each.row] : [])));
    this.pods.set(pod.host, elements);
    return root;
  }

  show(view: View, selected: number): void {
    for (const { node, text, health, pods } of view.nodes) {
      const state = this.nodes.get(node) as HTMLElement;
      setText(state, text);
      setAttribute(state, 'class', health);
      for (const pod of pods) this.showPod(pod, pod.host === selected);
    }
    if (this.clients.childElementCount !== view.clients.length) {
      this.clients.replaceChildren(...view.clients.map(() => h('li')));
    }
    for (const [index, { name, text, health }] of view.clients.entries()) {
      const item = this.clients.children[index] as HTMLElement;
      setText(item, `${name} ${text}`);
      setAttribute(item, 'class', health);
    }
    this.link(view);
  }

  private showPod(pod: PodView, isSelected: boolean): void {
    const { button, server, sentinel, agent } = this.pods.get(pod.host) as PodElements;
    setAttribute(button, 'aria-pressed', String(isSelected));
    setText(button, `${pod.name} ${pod.text}`);
    const show = (elements: PartElements | undefined, part: PartView | undefined, role = '') => {
      if (!elements || !part) return;
      setText(elements.text, part.text);
      setAttribute(elements.text, 'class', part.health);
      setAttribute(elements.row, 'class', `part ${role}`);
    };
    show(server, pod.server, pod.server?.role);
    show(sentinel, pod.sentinel);
    show(agent, pod.agent);
  }

  /**
   * Draws a line from each replica to its master. The lines are redrawn only when replication or the layout changes.
   */
  private link(view: View): void {
    const servers = view.nodes
      .flatMap(({ pods }) => pods)
      .flatMap(({ host, server }) => (server ? [{ host, server }] : []));
    const following = servers.filter(
      (one): one is { host: number; server: ServerView & { follows: number } } =>
        one.server.role === 'replica' && one.server.follows !== undefined,
    );
    const key = following.map(({ host, server }) => `${host}>${server.follows}${server.inSync}`).join();
    if (key === this.drawn) return;
    this.drawn = key;
    const origin = this.root.getBoundingClientRect();
    // The lines are arcs above the zones, so that no text hides them.
    const centerOf = (host: number) => {
      const pod = this.pods.get(host)?.root.getBoundingClientRect() ?? origin;
      return pod.left - origin.left + pod.width / 2;
    };
    this.links.replaceChildren(
      ...following.map(({ host, server }) => {
        const path = document.createElementNS('http://www.w3.org/2000/svg', 'path');
        const [from, to] = [centerOf(host), centerOf(server.follows)];
        const top = ARC_HEIGHT * (1 - (1.8 * Math.abs(from - to)) / origin.width);
        path.setAttribute('d', `M${from} ${ARC_HEIGHT}C${from} ${top} ${to} ${top} ${to} ${ARC_HEIGHT}`);
        path.setAttribute('class', server.inSync ? 'in-sync' : '');
        return path;
      }),
    );
  }
}
