import page from '../../../../docs/runbooks.md';

/**
 * What docs/runbooks.md says of an alert, without its links: whoever is woken by it may have nothing but the alert at hand.
 * @param name with its prefix
 * @param topology takes the place of the page's example
 */
export function runbookOf(name: string, topology: string): string {
  const [, section = ''] = page.split(`\n### ${name}\n`);
  const [text = ''] = section.split(/\n#{2,3} /);
  return text
    .trim()
    .replace(/\[([^\]]*)\]\([^)]*\)/g, '$1')
    .replace(/\bproduction\b/g, topology);
}
