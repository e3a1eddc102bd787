type Properties = Record<string, string | number | boolean | undefined | ((event: Event) => void)>;
export type Child = Node | string;

/**
 * Creates an HTML element. A property whose value is a function, such as `onclick`, becomes an event listener. The
 * value `true` sets an empty attribute, and `undefined` or `false` omits the attribute.
 */
export function h<Name extends keyof HTMLElementTagNameMap>(
  name: Name,
  properties: Properties = {},
  ...children: readonly Child[]
): HTMLElementTagNameMap[Name] {
  const element = document.createElement(name);
  for (const [key, value] of Object.entries(properties)) {
    if (typeof value === 'function') element.addEventListener(key.slice(2), value);
    else if (value === true) element.setAttribute(key, '');
    else if (value !== undefined && value !== false) element.setAttribute(key, String(value));
  }
  element.append(...children);
  return element;
}

/** Sets an element's text only if it has changed, to avoid needless layout work and screen reader announcements. */
export function setText(element: Element, text: string): void {
  if (element.textContent !== text) element.textContent = text;
}

export function setAttribute(element: Element, name: string, value: string): void {
  if (element.getAttribute(name) !== value) element.setAttribute(name, value);
}

export function section(id: string, title: string, ...children: readonly Node[]): HTMLElement {
  return h('section', { 'aria-labelledby': id }, h('h2', { id }, title), ...children);
}

export function collapsed(title: string, ...children: readonly Node[]): HTMLElement {
  return h('details', {}, h('summary', {}, title), ...children);
}

export function row(...children: readonly Child[]): HTMLElement {
  return h('div', { class: 'row' }, ...children);
}
