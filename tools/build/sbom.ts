// Prints the software bill of materials (SBOM) of the built package, in CycloneDX 1.6 format.
// `npm sbom` would miss the bundled packages, because package.json lists them as development dependencies.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import manifest from '../../package.json' with { type: 'json' };

interface LockFile {
  /** The installed packages, by the path of their folder. */
  readonly packages: Record<string, { readonly version?: string; readonly integrity?: string }>;
}

const read = (path: string) => readFileSync(join(import.meta.dirname, '../..', path), 'utf8');
const lockFile: LockFile = JSON.parse(read('package-lock.json'));

// The build generates these headings from the bundler's list of inputs. See notices.ts.
const headings = read('build/THIRD-PARTY-NOTICES.txt').matchAll(/^=== (\S+) (\S+) \((.+)\) ===$/gm);
const bundled = [...headings].map(([, name = '', version = '', license]) => ({
  ...library(name, version),
  description: 'Bundled into the package.',
  licenses: [{ expression: license }],
  hashes: [{ alg: 'SHA-512', content: archiveHash(name, version) }],
}));

// Unbundled dependencies are listed without a version, because the user's lock file selects it.
const installed = Object.entries({ ...manifest.dependencies, ...manifest.peerDependencies }).map(([name, range]) => ({
  ...library(name),
  description: `Installed with the package, in the version range ${range}.`,
}));

const component = { ...library(manifest.name, manifest.version), licenses: [{ expression: manifest.license }] };
const components = [...bundled, ...installed];
const dependencies = [{ ref: component.purl, dependsOn: components.map(({ purl }) => purl) }];
const format = { bomFormat: 'CycloneDX', specVersion: '1.6', version: 1 };
console.log(JSON.stringify({ ...format, metadata: { component }, components, dependencies }, undefined, 2));

function library(name: string, version?: string) {
  const purl = `pkg:npm/${name.replace('@', '%40')}${version ? `@${version}` : ''}`;
  return { type: 'library', 'bom-ref': purl, name, version, purl };
}

/** Returns the SHA-512 hash of a package's archive in the registry, in hexadecimal. */
function archiveHash(name: string, version: string): string {
  // A copy that is shipped inside another package has no hash of its own.
  const entry = Object.entries(lockFile.packages)
    .filter(([path]) => path.endsWith(`node_modules/${name}`))
    .map(([, each]) => each)
    .find((each) => each.version === version && each.integrity?.startsWith('sha512-'));
  if (!entry?.integrity) {
    throw new Error(`package-lock.json has no SHA-512 hash for ${name} ${version}. Reinstall that package.`);
  }
  return Buffer.from(entry.integrity.slice('sha512-'.length), 'base64').toString('hex');
}
