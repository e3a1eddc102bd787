import { actionOf } from '../scenarios/actions.js';
import { CATALOGUE } from '../scenarios/catalogue.js';
import { zoneName } from '../scenarios/placement.js';
import type { InteractiveSession } from '../scenarios/session.js';
import { h, row, setText } from './dom.js';

/** A button that injects or repairs a fault. Its label and effect depend on the simulation's current state. */
interface Action {
  readonly key?: string;
  readonly text: () => string;
  /** Returns the fault or repair to apply, such as `kill-server:0`, or undefined if the button is disabled. */
  readonly act: () => string | undefined;
}

/** The buttons and keyboard shortcuts that inject and repair faults, mostly on the selected pod. */
export class FaultButtons {
  readonly root = h('section', { 'aria-labelledby': 'faults' });
  private readonly buttons: { readonly action: Action; readonly button: HTMLButtonElement }[] = [];
  private readonly title = h('h2', { id: 'faults' }, 'Break something');
  private readonly fault = h('select', { id: 'fault' });
  private readonly other = h('select', { id: 'other' });
  private readonly does = h('p', { class: 'quiet' });

  constructor(
    private readonly session: () => InteractiveSession,
    private readonly selected: () => number,
    private readonly run: (act: string) => void,
  ) {
    for (const fault of CATALOGUE) this.fault.append(h('option', { value: actionOf(fault) }, fault.name));
    const explain = () =>
      setText(this.does, CATALOGUE.find((fault) => actionOf(fault) === this.fault.value)?.does ?? '');
    this.fault.addEventListener('change', explain);
    explain();
    this.root.append(
      this.title,
      this.group('Processes', this.processButtons()),
      this.group('Pod and disk', this.podButtons()),
      this.group('Node and zone', this.placementButtons()),
      row(
        h('label', { for: 'other' }, 'Link to'),
        this.other,
        this.button({
          key: 'l',
          text: () => (this.isCut() ? 'Restore the link' : 'Cut the link'),
          act: () =>
            this.other.value === ''
              ? undefined
              : `${this.isCut() ? 'heal' : 'cut'}:${this.selected()}:${this.other.value}`,
        }),
      ),
      h('h3', {}, 'All pods'),
      row(
        this.button({ key: 'x', text: () => 'Stop everything', act: () => 'all-pods-deleted-at-once' }),
        this.button({ key: 'r', text: () => 'Rolling restart', act: () => 'rolling-restart' }),
      ),
      h('h3', {}, 'Predefined faults'),
      row(
        h('label', { for: 'fault' }, 'Fault'),
        this.fault,
        this.button({ key: 'Enter', text: () => 'Inject', act: () => this.fault.value }),
      ),
      this.does,
    );
  }

  private group(title: string, actions: readonly Action[]): HTMLElement {
    return h('div', {}, h('h3', {}, title), row(...actions.map((action) => this.button(action))));
  }

  private button(action: Action): HTMLButtonElement {
    const button = h('button', {
      type: 'button',
      'aria-keyshortcuts': action.key,
      onclick: () => this.perform(action),
    });
    this.buttons.push({ action, button });
    return button;
  }

  private perform(action: Action): void {
    const act = action.act();
    if (act !== undefined) this.run(act);
  }

  /** Runs the action for a keyboard shortcut. Returns false if the key has no enabled action. */
  press(key: string): boolean {
    const found = this.buttons.find(({ action }) => action.key === key && key !== 'Enter');
    if (!found || found.button.disabled) return false;
    this.perform(found.action);
    return true;
  }

  private get pod() {
    return this.session().scenario.world.pods[this.selected()];
  }

  private isCut(): boolean {
    return this.session().scenario.target.isCut(this.selected(), Number(this.other.value));
  }

  private processButtons(): Action[] {
    const part = (name: 'server' | 'sentinel' | 'agent', title: string, kill: string, hang: string): Action[] => {
      const isHanging = () => this.session().scenario.target.isHanging(name, this.selected());
      const ifRunning = (verb: string) => {
        const process = this.pod?.[name];
        const isRunning = process !== undefined && (!('alive' in process) || process.alive);
        return isRunning ? `${verb}-${name}:${this.selected()}` : undefined;
      };
      return [
        { key: kill, text: () => `Kill the ${title}`, act: () => ifRunning('kill') },
        {
          key: hang,
          text: () => (isHanging() ? `Resume the ${title}` : `Hang the ${title}`),
          act: () => (isHanging() ? `go-on-${name}:${this.selected()}` : ifRunning('hang')),
        },
      ];
    };
    return [
      ...part('server', 'server', 'k', 'h'),
      ...part('sentinel', 'Sentinel', 'q', 'w'),
      ...part('agent', 'agent', 'g', 'b'),
    ];
  }

  private podButtons(): Action[] {
    const disk = () => this.session().scenario.world.disks[this.selected()];
    const running = (act: string) => (this.pod?.state === 'running' ? `${act}:${this.selected()}` : undefined);
    return [
      { key: 'd', text: () => 'Delete the pod', act: () => running('delete-pod') },
      { key: 'v', text: () => 'Delete the volume', act: () => running('lose-volume') },
      {
        key: 's',
        text: () => (disk()?.slowness ? 'Restore the disk speed' : 'Slow down the disk'),
        act: () => `${disk()?.slowness ? 'quick' : 'slow'}-disk:${this.selected()}`,
      },
      {
        key: 'f',
        text: () => (disk()?.full ? 'Free disk space' : 'Fill the disk'),
        act: () => `${disk()?.full ? 'free' : 'fill'}-disk:${this.selected()}`,
      },
    ];
  }

  private placementButtons(): Action[] {
    const target = () => this.session().scenario.target;
    const node = () => target().nodeOf(this.selected());
    const zone = () => target().zoneOf(this.selected());
    const isZoneOff = () =>
      target()
        .nodesOfZone(zone())
        .every((one) => target().isPoweredOff(one));
    return [
      {
        key: 'i',
        text: () => `${target().isIsolated(node()) ? 'Reconnect' : 'Isolate'} node ${node() + 1}`,
        act: () => `${target().isIsolated(node()) ? 'join' : 'isolate'}-node:${node()}`,
      },
      {
        key: 'p',
        text: () => `${target().isPoweredOff(node()) ? 'Power on' : 'Power off'} node ${node() + 1}`,
        act: () => `power-${target().isPoweredOff(node()) ? 'on' : 'off'}:${node()}`,
      },
      {
        key: 'z',
        text: () => `${isZoneOff() ? 'Power on' : 'Power off'} zone ${zoneName(zone())}`,
        act: () => `zone-${isZoneOff() ? 'on' : 'off'}:${zone()}`,
      },
    ];
  }

  show(): void {
    const { pods } = this.session().scenario.world;
    const host = this.selected();
    setText(this.title, `Break something: pod ${pods[host]?.name ?? ''}`);
    const others = pods.filter((pod) => pod.host !== host);
    const wanted = others.map((pod) => pod.host).join();
    if (this.other.dataset.hosts !== wanted) {
      this.other.dataset.hosts = wanted;
      this.other.replaceChildren(...others.map((pod) => h('option', { value: pod.host }, `pod ${pod.name}`)));
    }
    for (const { action, button } of this.buttons) {
      const isPossible = action.act() !== undefined;
      if (button.disabled === isPossible) button.disabled = !isPossible;
      const text = action.key && action.key !== 'Enter' ? `${action.text()} (${action.key})` : action.text();
      setText(button, text);
    }
  }
}
