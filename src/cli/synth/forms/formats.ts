/** The values of `--format`. They have their own module, so that parsing the command line does not load `yaml`. */
export const FORMATS = ['plain', 'kustomize', 'helm'] as const;
export type Format = (typeof FORMATS)[number];
