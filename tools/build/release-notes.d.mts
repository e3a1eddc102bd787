/**
 * Returns the release notes: the version's section of the changelog, with links that point to the files at `tag`.
 * @param version the version in package.json
 * @param repository the URL of the repository on GitHub
 * @throws Error if the tag does not match the version, or the changelog has no dated section for the version
 */
export declare function notesOf(changelog: string, version: string, tag: string, repository: string): string;
