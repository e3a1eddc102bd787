/**
 * The notes of a release: its section of the changelog, with links that lead to the files of its tag.
 * @param version as package.json has it
 * @param repository address of its page
 * @throws where the tag is another version's, or the changelog does not tell of a release
 */
export declare function notesOf(changelog: string, version: string, tag: string, repository: string): string;
