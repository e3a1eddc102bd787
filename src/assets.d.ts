/** The exact text of a shell script, embedded when the project is built or tested (see asset-plugins.mjs). */
declare module '*.sh' {
  const text: string;
  export default text;
}

/** The same of a script for HAProxy. */
declare module '*.lua' {
  const text: string;
  export default text;
}

/** The exact text of a page of the documentation, likewise. */
declare module '*.md' {
  const text: string;
  export default text;
}

/**
 * `program:programs/verify/main.ts`, a path below src/: that TypeScript program bundled with everything it
 * imports into one minified CommonJS file, as text. It runs in a pod that has nothing but Node.
 */
declare module 'program:*' {
  const text: string;
  export default text;
}

/** The docstrings of all props, by the dotted path of their key in a topology file (see tools/build/prop-docs.mjs). */
declare module 'docstrings:props' {
  const docstrings: Readonly<Record<string, { readonly description: string; readonly defaultTag?: string }>>;
  export default docstrings;
}
