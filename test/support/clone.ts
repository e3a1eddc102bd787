import { join } from 'node:path';

const root = join(import.meta.dirname, '../..');

/** A script that turns the working directory into a copy of this repository as `npm ci` leaves it, without a build. */
export const CLONE = `git -C '${root}' ls-files -z --cached --others --exclude-standard | tar -C '${root}' --null --ignore-failed-read -T - -c | tar -x
  cp -al '${root}/node_modules' . 2>/dev/null || cp -a '${root}/node_modules' .`;
