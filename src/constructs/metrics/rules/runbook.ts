import page from '../../../../docs/runbooks.md';

/**
 * Returns an alert's section of `docs/runbooks.md` with the links removed. The text goes into the alert, because the
 * person on call may have nothing else at hand.
 * @param name the alert's name, with its prefix
 * @param topology the topology's name, which replaces the example name `production` in the text
 */
export function runbookOf(name: string, topology: string): string {
  const [, section = ''] = page.split(`\n### ${name}\n`);
  const [text = ''] = section.split(/\n#{2,3} /);
  return text
    .trim()
    .replace(/\[([^\]]*)\]\([^)]*\)/g, '$1')
    .replace(/\bproduction\b/g, topology);
}
