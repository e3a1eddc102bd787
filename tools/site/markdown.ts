// A markdown-it plugin that adapts pages written for GitHub to the site.
import { posix } from 'node:path';
import type { MarkdownEnv, MarkdownRenderer } from 'vitepress';

type Token = ReturnType<MarkdownRenderer['parse']>[number];

interface LinkTargets {
  /** The pages of the site, by their paths in the repository. */
  readonly pages: ReadonlyMap<string, string>;
  /** The URL of the repository, if it is known. */
  readonly repository?: string;
}

/** Adapts the links, diagrams and inline code of pages that were written for GitHub. */
export function githubPages(markdown: MarkdownRenderer, targets: LinkTargets): void {
  markdown.core.ruler.push('github-pages', ({ tokens, env }: { tokens: Token[]; env: Partial<MarkdownEnv> }) => {
    // The site shows its own outline beside each page.
    const contents = tokens.findIndex(({ type, content }) => type === 'inline' && content.startsWith('**Contents**'));
    if (contents > 0) tokens.splice(contents - 1, 3);

    const folder = posix.dirname(env.relativePath ?? '');
    for (const { children } of tokens) adaptLinks(children ?? [], folder, targets);
  });

  const { fence, code_inline: inlineCode } = markdown.renderer.rules;
  if (!fence || !inlineCode) throw new Error('markdown-it has no rules for code blocks and inline code.');
  markdown.renderer.rules.fence = (tokens, index, ...rest) => {
    const token = tokens[index];
    if (token?.info.trim() !== 'mermaid') return fence(tokens, index, ...rest);
    return `<MermaidDiagram source="${encodeURIComponent(token.content)}" />`;
  };
  // Without v-pre, Vue would evaluate the {{ … }} of Helm and Prometheus templates.
  markdown.renderer.rules.code_inline = (tokens, index, ...rest) => {
    tokens[index]?.attrSet('v-pre', '');
    return inlineCode(tokens, index, ...rest);
  };
}

/**
 * Rewrites relative links for the site. A link to the README opens the home page, and a link to a source file opens
 * that file on GitHub.
 */
function adaptLinks(tokens: readonly Token[], folder: string, { pages, repository }: LinkTargets): void {
  for (const [index, token] of tokens.entries()) {
    const href = token.type === 'link_open' ? token.attrGet('href') : undefined;
    if (!href || /^([a-z]+:|#)/.test(href)) continue;
    const path = posix.join(folder, href.replace(/#.*/, ''));
    if (pages.has(path)) {
      token.attrSet('href', href.replace('README.md', 'index.md'));
    } else if (repository) {
      token.attrSet('href', `${repository}/blob/main/${posix.join(folder, href)}`);
    } else {
      const close = tokens.slice(index).find(({ type }) => type === 'link_close');
      for (const tag of [token, close]) if (tag) Object.assign(tag, { type: 'text', content: '' });
    }
  }
}
