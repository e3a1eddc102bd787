/** Thrown if a dump or a command stream does not follow its format. */
export class MalformedData extends Error {}
