import { join } from 'node:path';

const root = join(import.meta.dirname, '../..');
/** The installed packages, without the caches in hidden folders, whose files come and go while other tests run. */
const packages = `'${root}/node_modules'/* '${root}/node_modules/.bin' '${root}/node_modules/.package-lock.json'`;

/** A script that turns the working directory into a copy of this repository as `npm ci` leaves it, without a build. */
export const CLONE = `git -C '${root}' ls-files -z --cached --others --exclude-standard | tar -C '${root}' --null --ignore-failed-read -T - -c | tar -x
  mkdir node_modules
  cp -al ${packages} node_modules 2>/dev/null || cp -a --remove-destination ${packages} node_modules`;
