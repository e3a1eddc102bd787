/**
 * Returns the IDs of the Sentinels' blocked command connections (flag `b`) in a CLIENT LIST reply.
 *
 * Any client can choose a name of several megabytes. Lines are split into fields, because a regular expression over a
 * whole line would backtrack on such a name and stall the agent.
 */
export function blockedSentinels(list: string): string[] {
  return list.split('\n').flatMap((line) => {
    const fields = line.split(' ');
    const read = (key: string) => fields.find((field) => field.startsWith(`${key}=`))?.slice(key.length + 1) ?? '';
    const name = read('name');
    const isSentinel = name.startsWith('sentinel-') && name.endsWith('-cmd');
    return isSentinel && read('flags').includes('b') ? read('id') : [];
  });
}
