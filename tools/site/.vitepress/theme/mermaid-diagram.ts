/// <reference types="vitepress/client" />
import mermaidUrl from '@mermaid-js/tiny/dist/mermaid.tiny.js?url';
import { useData } from 'vitepress';
import { defineComponent, h, onMounted, ref, watch } from 'vue';

/** The functions of Mermaid that the site uses. The package has no type declarations. */
interface Mermaid {
  initialize(options: { startOnLoad: boolean; theme: string }): void;
  render(id: string, source: string): Promise<{ svg: string }>;
}

declare global {
  interface Window {
    /** Defined once Mermaid's script has loaded. */
    mermaid: Mermaid;
  }
}

let loading: Promise<Mermaid> | undefined;
let diagrams = 0;

/** Loads Mermaid on demand. It is larger than the rest of the site's code, so only pages with a diagram load it. */
function loadMermaid(): Promise<Mermaid> {
  loading ??= new Promise((resolve, reject) => {
    const script = Object.assign(document.createElement('script'), { src: mermaidUrl, onerror: reject });
    script.onload = () => resolve(window.mermaid);
    document.head.append(script);
  });
  return loading;
}

/** Draws a `mermaid` code block, as GitHub does. `source` is the URI-encoded text of the block. */
export const MermaidDiagram = defineComponent({
  props: { source: { type: String, required: true } },
  setup(props) {
    const { isDark } = useData();
    const svg = ref('');
    async function draw() {
      const mermaid = await loadMermaid();
      mermaid.initialize({ startOnLoad: false, theme: isDark.value ? 'dark' : 'neutral' });
      svg.value = (await mermaid.render(`diagram-${diagrams++}`, decodeURIComponent(props.source))).svg;
    }
    onMounted(draw);
    watch(isDark, draw);
    return () => h('div', { class: 'diagram', innerHTML: svg.value });
  },
});
