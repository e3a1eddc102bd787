import { PROFILE_NAMES, type ProfileName } from '../model/setting.js';
import { DEFAULT_URL_STATE, type UrlState } from '../scenarios/url-state.js';
import { h, row, section } from './dom.js';

/** The form that starts a new run with a different topology, seed or load. */
export class SettingsForm {
  readonly root: HTMLElement;
  private readonly profile = h(
    'select',
    { id: 'profile' },
    ...PROFILE_NAMES.map((name) => h('option', { value: name }, name)),
  );
  private readonly seed = number('seed', 0, 999_999_999);
  private readonly rate = number('rate', 1, 2000);
  private readonly zones = number('zones', 1, 26);
  private readonly nodes = number('nodes', 1, 99);
  private readonly confirmed = h('input', { type: 'checkbox', id: 'confirmed' });
  private readonly yaml = h('textarea', {
    id: 'yaml',
    rows: 8,
    spellcheck: 'false',
    placeholder: 'profile: async\nservers: 5\nfailover: { downAfter: 2s }',
  });

  constructor(private readonly begin: (urlState: UrlState) => void) {
    const labelled = (text: string, field: HTMLElement) => [h('label', { for: field.id }, text), field];
    this.root = section(
      'settings',
      'Topology and seed',
      row(
        ...labelled('Profile', this.profile),
        ...labelled('Seed', this.seed),
        ...labelled('Zones', this.zones),
        ...labelled('Nodes', this.nodes),
        ...labelled('Writes per second', this.rate),
        this.confirmed,
        h('label', { for: 'confirmed' }, 'Confirm each write with WAIT'),
      ),
      h('p', {}, h('label', { for: 'yaml' }, 'Your own topology file (replaces the profile):')),
      this.yaml,
      h('p', {}, h('button', { type: 'button', class: 'main', onclick: () => this.apply() }, 'Start again')),
      h(
        'p',
        { class: 'quiet' },
        'The URL contains the whole run, so anyone who opens it sees the same events. Keys: 1 to 9 select a pod, space runs or pauses, comma steps back, and period steps forward.',
      ),
    );
  }

  show({ profile, seed, rate, zones, nodes, confirmed, yaml }: UrlState): void {
    this.profile.value = profile ?? 'durable';
    this.seed.value = String(seed);
    this.rate.value = String(rate);
    this.zones.value = zones === undefined ? '' : String(zones);
    this.nodes.value = nodes === undefined ? '' : String(nodes);
    this.confirmed.checked = confirmed;
    this.yaml.value = yaml ?? '';
  }

  private apply(): void {
    const yaml = this.yaml.value;
    this.begin({
      ...DEFAULT_URL_STATE,
      profile: this.profile.value as ProfileName,
      seed: numberIn(this.seed) ?? DEFAULT_URL_STATE.seed,
      rate: numberIn(this.rate) ?? DEFAULT_URL_STATE.rate,
      zones: numberIn(this.zones),
      nodes: numberIn(this.nodes),
      confirmed: this.confirmed.checked,
      yaml: yaml.trim() === '' ? undefined : yaml,
    });
  }
}

function number(id: string, min: number, max: number): HTMLInputElement {
  return h('input', { type: 'number', id, min, max, step: 1 });
}

/** Returns the field's number, or undefined if it is empty or invalid. */
function numberIn(input: HTMLInputElement): number | undefined {
  return input.value !== '' && input.checkValidity() ? Number(input.value) : undefined;
}
