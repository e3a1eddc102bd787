import { join } from 'node:path';

/** The root directory of this package. The bundled CLI runs from its build/ directory. */
export const PACKAGE_DIR = join(__dirname, '..');
