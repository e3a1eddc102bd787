import mermaidUrl from '@mermaid-js/tiny/dist/mermaid.tiny.js?url';
import { useData } from 'vitepress';
import { h, onMounted, ref, watch } from 'vue';

let loading;
let diagrams = 0;

/** Loads Mermaid on demand. It is larger than the rest of the site's code, so only pages with a diagram load it. */
function loadMermaid() {
  loading ??= new Promise((resolve, reject) => {
    const script = Object.assign(document.createElement('script'), { src: mermaidUrl, onerror: reject });
    script.onload = () => resolve(window.mermaid);
    document.head.append(script);
  });
  return loading;
}

/** Draws a `mermaid` code block, as GitHub does. `source` is the URI-encoded text of the block. */
export const MermaidDiagram = {
  props: ['source'],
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
};
