// A markdown-it plugin that adapts pages written for GitHub to the site.
import { posix } from 'node:path';

/**
 * Adapts the links, diagrams and inline code of pages that were written for GitHub.
 * @param pages The pages of the site, by their paths in the repository.
 * @param repository The URL of the repository, if it is known.
 */
export function githubPages(markdown, { pages, repository }) {
  markdown.core.ruler.push('github-pages', ({ tokens, env }) => {
    // The site shows its own outline beside each page.
    const contents = tokens.findIndex(({ type, content }) => type === 'inline' && content.startsWith('**Contents**'));
    if (contents > 0) tokens.splice(contents - 1, 3);

    const folder = posix.dirname(env.relativePath ?? '');
    for (const { children } of tokens) adaptLinks(children ?? [], folder, pages, repository);
  });

  const { fence, code_inline: inlineCode } = markdown.renderer.rules;
  markdown.renderer.rules.fence = (tokens, index, ...rest) => {
    const { info, content } = tokens[index];
    if (info.trim() !== 'mermaid') return fence(tokens, index, ...rest);
    return `<MermaidDiagram source="${encodeURIComponent(content)}" />`;
  };
  // Without v-pre, Vue would evaluate the {{ … }} of Helm and Prometheus templates.
  markdown.renderer.rules.code_inline = (tokens, index, ...rest) => {
    tokens[index].attrSet('v-pre', '');
    return inlineCode(tokens, index, ...rest);
  };
}

/**
 * Rewrites relative links for the site. A link to the README opens the home page, and a link to a source file opens
 * that file on GitHub.
 */
function adaptLinks(tokens, folder, pages, repository) {
  for (const [index, token] of tokens.entries()) {
    const href = token.type === 'link_open' ? token.attrGet('href') : undefined;
    if (!href || /^([a-z]+:|#)/.test(href)) continue;
    const path = posix.join(folder, href.split('#')[0]);
    if (pages.has(path)) {
      token.attrSet('href', href.replace('README.md', 'index.md'));
    } else if (repository) {
      token.attrSet('href', `${repository}/blob/main/${posix.join(folder, href)}`);
    } else {
      const close = tokens.slice(index).find(({ type }) => type === 'link_close');
      for (const tag of [token, close]) Object.assign(tag, { type: 'text', content: '' });
    }
  }
}
