/**
 * Returns the client IDs of the Sentinels' command connections that are blocked (flag `b`) in a CLIENT LIST reply.
 *
 * This splits lines into fields instead of using a regular expression. A client's name can be several megabytes long,
 * and backtracking over it would stall the agent.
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
