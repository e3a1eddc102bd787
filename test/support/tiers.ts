// Each test that needs no cluster is in one tier, and each tier has its own Vitest projects:
//   quick   No tag. `npm test` runs these tests.
//   slow    The tag `slow`, for checks that need much CPU time but no server. `.ci/run` runs all of them.
//   long    The tag `long`. `.ci/run` runs a share that rotates with the commit.
export type Tier = 'quick' | 'slow' | 'long';

/** Returns the tier of a test with these tags, which include the tags of its suites and its file. */
export function tierOf(tags: readonly string[]): Tier {
  if (tags.includes('long')) return 'long';
  return tags.includes('slow') ? 'slow' : 'quick';
}

/** Returns the tiers in which a test file has tests. It reads the tags from the source, without loading the file. */
export function tiersIn(source: string): Tier[] {
  const fileTags = source.match(/(?<=^\/\/ @module-tag )\w+/gm) ?? [];
  const testTags = source.match(/(?<=\btags: ')\w+/g) ?? [];
  return [...new Set([tierOf(fileTags), ...testTags.map((tag) => tierOf([...fileTags, tag]))])];
}
