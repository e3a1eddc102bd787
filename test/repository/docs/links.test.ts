import { existsSync, readdirSync, statSync } from 'node:fs';
import { dirname, join, normalize } from 'node:path';
import { slug } from 'github-slugger';
import { describe, expect, it } from 'vitest';
import { anchorsOf, type Link, linksOf, PAGES, RECORDS, read, root } from './support/pages.js';

const isElsewhere = ({ target }: Link) => /^[a-z]+:/.test(target);
const local = [...PAGES, ...RECORDS].flatMap(linksOf).filter((link) => !isElsewhere(link));

/** Resolves a link to a path relative to the repository root, and its anchor. */
function destination({ page, target }: Link): { path: string; anchor?: string } {
  const [path = '', anchor] = target.split('#');
  return { path: path === '' ? page : normalize(join(dirname(page), path)), anchor };
}

describe.each([...PAGES, ...RECORDS])('%s', (page) => {
  it('links only to files and headings that exist', () => {
    const broken = local
      .filter((link) => link.page === page)
      .filter((link) => {
        const { path, anchor } = destination(link);
        if (path.startsWith('..') || !existsSync(join(root, path))) return true;
        return anchor !== undefined && !(path.endsWith('.md') && anchorsOf(path).has(anchor));
      })
      .map(({ target }) => target);
    expect(broken).toEqual([]);
  });
});

it('every page is reachable from the README', () => {
  const reached = new Set(['README.md']);
  for (const page of reached) {
    for (const link of local) {
      if (link.page === page && PAGES.includes(destination(link).path)) reached.add(destination(link).path);
    }
  }
  expect(PAGES.filter((page) => !reached.has(page))).toEqual([]);
});

it('keeps the README to 200 lines', () => {
  expect(read('README.md').trimEnd().split('\n').length).toBeLessThanOrEqual(200);
});

it('file paths in inline code exist in the repository', () => {
  // That page names the files of its own example, which another test synthesizes.
  const named = [...PAGES, ...RECORDS]
    .filter((page) => page !== 'docs/fleets.md')
    .flatMap((page) =>
      [...read(page).matchAll(/`((?:src|test|charts|bench)\/[\w./-]*\w)`/g)].map(([, path = '']) => ({ page, path })),
    );
  expect(named.length).toBeGreaterThan(20);
  expect(named.filter(({ path }) => !statSync(join(root, path), { throwIfNoEntry: false }))).toEqual([]);
});

describe('a message of the CLI or an in-pod program', () => {
  // A comment can wrap in the middle of a reference.
  const sources = ['src', 'simulator']
    .flatMap((top) =>
      readdirSync(join(root, top), { recursive: true, encoding: 'utf8' }).map((file) => join(top, file)),
    )
    .filter((file) => /\.(ts|sh|lua)$/.test(file))
    .map((file) => ({ file, text: read(file).replaceAll(/\n *(\*|\/\/) /g, ' ') }));
  /** Matches a page, with either a quoted heading before it or an anchor after it. */
  const REFERENCE = /(?:["']([^"'\n]+?)\\?["'] (?:in|of) )?(?<![\w/])(docs\/[\w/-]+\.md)(?:#([\w${}-]+))?/g;

  it('refers only to pages and sections that exist', () => {
    const references = sources.flatMap(({ file, text }) =>
      [...text.matchAll(REFERENCE)].map(([, heading, page = '', anchor = heading && slug(heading)]) => ({
        file,
        page,
        anchor,
      })),
    );
    expect(references.filter(({ anchor }) => anchor).length).toBeGreaterThan(10);
    // The anchors of alerts are computed, and the tests of the alerts check them.
    const isLiteral = (anchor?: string): anchor is string => anchor !== undefined && !anchor.includes('$');
    const broken = references.filter(
      ({ page, anchor }) => !existsSync(join(root, page)) || (isLiteral(anchor) && !anchorsOf(page).has(anchor)),
    );
    expect(broken).toEqual([]);
  });

  it('does not name a runbook by its title, which no test could check', () => {
    expect(sources.filter(({ text }) => /" in the runbooks/.test(text)).map(({ file }) => file)).toEqual([]);
  });
});
