/** The version in package.json. The in-pod programs cannot import it, so a new version by itself restarts no pod. */
declare module 'package:version' {
  const version: string;
  export default version;
}

/** A shell script, imported as text. It is embedded at build or test time (see asset-plugins.ts). */
declare module '*.sh' {
  const text: string;
  export default text;
}

/** A Lua script, imported as text. */
declare module '*.lua' {
  const text: string;
  export default text;
}

/** A Markdown page, imported as text. */
declare module '*.md' {
  const text: string;
  export default text;
}

/**
 * An in-pod program, bundled with its imports into one minified CommonJS file and imported as text. The path is
 * relative to src/, as in `program:programs/verify/main.ts`. The bundle needs only Node.js to run.
 */
declare module 'program:*' {
  const text: string;
  export default text;
}

/** The docstrings of all props, by the dotted path of their key in a topology file (see tools/build/prop-docs.ts). */
declare module 'docstrings:props' {
  const docstrings: Readonly<Record<string, { readonly description: string; readonly defaultTag?: string }>>;
  export default docstrings;
}
