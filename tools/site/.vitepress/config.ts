// The documentation site. `npm run site` builds it into build/site from the Markdown pages of the repository.
//   SITE_BASE        the path under which the site is served, such as /cdk8s-redis-sentinel
//   SITE_REPOSITORY  the URL of the repository on GitHub; without it, links to source files become plain text
import { join } from 'node:path';
import { slug } from 'github-slugger';
import { defineConfig } from 'vitepress';
import manifest from '../../../package.json' with { type: 'json' };
import { root } from '../../build/asset-plugins.ts';
import { githubPages } from '../markdown.ts';
import { listPages, sidebarOf } from '../navigation.ts';
import { writeSimulator } from '../simulator.ts';

const { name, description } = manifest;
const repository = process.env.SITE_REPOSITORY;
const pages = listPages(root);
const nav = [
  { text: 'Get started', link: '/docs/getting-started' },
  { text: 'Configuration', link: '/docs/configuration' },
  { text: 'API', link: '/docs/api' },
];

export default defineConfig({
  title: name,
  description,
  base: `${process.env.SITE_BASE ?? ''}/`,
  srcDir: root,
  srcExclude: ['{bench,build,charts,src,test,tools}/**'],
  rewrites: { 'README.md': 'index.md' },
  outDir: join(root, 'build/site'),
  cacheDir: join(root, 'node_modules/.cache/vitepress'),
  head: [['link', { rel: 'icon', href: 'data:,' }]],
  markdown: {
    anchor: { slugify: (heading) => slug(heading) },
    // GitHub has no attribute syntax, so braces are ordinary text.
    attrs: { disable: true },
    config: (markdown) => markdown.use(githubPages, { pages, repository }),
  },
  themeConfig: {
    nav: [
      ...nav,
      // The simulator is a separate application. A target makes the browser load it instead of VitePress' router.
      { text: 'Simulator', link: '/simulator/index.html', target: '_self' },
    ],
    sidebar: sidebarOf(pages),
    outline: [2, 3],
    socialLinks: repository ? [{ icon: 'github', link: repository }] : [],
    editLink: repository ? { pattern: `${repository}/edit/main/:path` } : undefined,
    search: {
      provider: 'local',
      options: {
        detailedView: true,
        // VitePress sends these functions to the browser as text, so they cannot use anything outside themselves.
        miniSearch: {
          searchOptions: {
            combineWith: 'AND',
            boost: { title: 12, titles: 2, text: 1 },
            // Abbreviations must match exactly, or "OOM" would find "room".
            fuzzy: (term) => (term.length > 5 ? 0.2 : false),
            // Guides rank above generated references.
            boostDocument: (id) => (/\/(api|configuration\/\w+|internals|CHANGELOG)\b/.test(id) ? 0.3 : 1),
          },
        },
      },
    },
  },
  buildEnd: ({ outDir }) => writeSimulator(outDir, [{ text: name, link: '/index' }, ...nav]),
});
