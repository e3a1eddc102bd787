// The pages of the site and its sidebar. The sidebar is generated from docs/index.md, so that the repository and the
// site have the same table of contents.
import { readdirSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';

const INDEX = 'docs/index.md';

export interface PageLink {
  readonly text: string;
  /** The page's path on the site. */
  readonly link: string;
}

interface SidebarGroup {
  readonly text: string;
  readonly items: PageLink[];
  readonly collapsed: boolean;
}

/** Returns the text of every page by its path in the repository. */
export function listPages(root: string): Map<string, string> {
  const docs = readdirSync(join(root, 'docs'), { recursive: true }).map((file) => `docs/${file}`);
  const paths = [...readdirSync(root), ...docs].filter((path) => path.endsWith('.md')).sort();
  return new Map(paths.map((path) => [path, readFileSync(join(root, path), 'utf8')]));
}

/** Returns the path of a page on the site. The README is the home page. */
export function routeOf(page: string): string {
  return page === 'README.md' ? '/' : `/${page.replace(/(index)?\.md$/, '')}`;
}

/**
 * Returns the sidebar. It has one group for each section of docs/index.md, with the first link of each list item. Pages
 * that are not listed go into a last group, and listed pages that do not exist are left out.
 */
export function sidebarOf(pages: ReadonlyMap<string, string>): SidebarGroup[] {
  const unlisted = new Set(pages.keys());
  unlisted.delete(INDEX);
  const sections = pages.get(INDEX)?.split(/^## /m).slice(1) ?? [];
  const groups = sections.map((section) => ({
    text: section.slice(0, section.indexOf('\n')),
    items: [...section.matchAll(/^- \[(.+?)\]\((.+?)\)/gm)].flatMap(([, text = '', target = '']) => {
      const page = posix.join('docs', target);
      return unlisted.delete(page) ? [{ text, link: routeOf(page) }] : [];
    }),
  }));
  const titleOf = (page: string) => /^# (.+)$/m.exec(pages.get(page) ?? '')?.[1] ?? page;
  groups.push({ text: 'More', items: [...unlisted].map((page) => ({ text: titleOf(page), link: routeOf(page) })) });
  return groups.filter(({ items }) => items.length > 0).map((group, index) => ({ ...group, collapsed: index > 3 }));
}
