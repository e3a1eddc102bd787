/**
 * Browser replacements for the Node.js functions that the topology loader uses. Functions for reading files and
 * generating passwords are left out, because the loader never calls them in a browser.
 */
export function basename(path: string, suffix = ''): string {
  const name = path.slice(path.lastIndexOf('/') + 1);
  return suffix !== '' && name.endsWith(suffix) && name !== suffix ? name.slice(0, -suffix.length) : name;
}

export function extname(path: string): string {
  const name = basename(path);
  const dot = name.lastIndexOf('.');
  return dot > 0 ? name.slice(dot) : '';
}

export function resolve(path: string): string {
  return path;
}

export function join(...parts: readonly string[]): string {
  return parts.join('/');
}

/** Returns the IP version, 4 or 6, or 0 if the text is not an IP address. */
export function isIP(text: string): 0 | 4 | 6 {
  const part = '(?:25[0-5]|2[0-4]\\d|1?\\d?\\d)';
  if (new RegExp(`^${part}(?:\\.${part}){3}$`).test(text)) return 4;
  try {
    return text.includes(':') && new URL(`http://[${text}]/`).hostname !== '' ? 6 : 0;
  } catch {
    return 0;
  }
}

/** A stub that throws. It replaces the Node.js functions that the page must never call. */
export function absent(): never {
  throw new Error('Node.js modules are not available in the browser');
}
