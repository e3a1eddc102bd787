import docstrings from 'docstrings:props';

/** The documentation of a key in a topology file, taken from the docstring of the corresponding construct prop. */
export interface KeyDocs {
  readonly description: string;
  /** The first sentence of the description. */
  readonly summary: string;
  /** The default as shown to users: its value, a remark about it, or both. */
  readonly default?: string;
  /** The default as YAML, if the prop's docstring states a value. A test checks that the manifests use this default. */
  readonly defaultValue?: string;
}

/**
 * Returns the documentation of the key at a path in a topology file.
 * @throws Error if the corresponding prop has no docstring
 */
export function keyDocs(path: readonly string[]): KeyDocs {
  const { description, defaultTag = '' } = docstrings[path.join('.')] ?? {};
  if (!description) throw new Error(`The key '${path.join('.')}' has no description. Add a docstring to its prop.`);
  // The tag is `VALUE`, `VALUE - remark` or `- remark`.
  const [, value, remark] = /^(.*?)(?:(?:^| )- (.*))?$/.exec(defaultTag) ?? [];
  const defaultValue = value ? toYaml(value) : undefined;
  return {
    description,
    summary: description.replace(/(?<=\.) .*/, ''),
    default: defaultValue && remark ? `${defaultValue} (${remark})` : (defaultValue ?? remark),
    defaultValue,
  };
}

const UNITS: Readonly<Record<string, string>> = {
  millis: 'ms',
  seconds: 's',
  minutes: 'm',
  hours: 'h',
  mebibytes: 'Mi',
  gibibytes: 'Gi',
  percent: '%',
};

/**
 * Converts a TypeScript default to YAML. For example, `Duration.seconds(3)` becomes `3s`, `Profile.ASYNC` becomes
 * `async`, and `Sentinels.withServers()` becomes `with-servers`.
 */
function toYaml(expression: string): string {
  return expression.replaceAll(/\b[A-Z]\w+\.(\w+)(?:\((\d*)\))?/g, (_, member: string, amount?: string) =>
    amount ? `${amount}${UNITS[member]}` : member.replaceAll(/(?<=[a-z])(?=[A-Z])/g, '-').toLowerCase(),
  );
}
