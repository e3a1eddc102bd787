import { RELEASE_FILES } from '../../constructs/kube/release-files.js';
import { checksums, RELEASE_DIR } from '../../contract/release.js';
import { IMAGES } from '../../contract/versions/images.js';

const PACKAGE = 'cdk8s-redis-sentinel';
/** Scanners recognize a CycloneDX file in an image by this suffix. */
const SBOM_FILE = 'redis-sentinel.cdx.json';
/** Matches the heading of a bundled package's licence, which the build appends to each program. */
const NOTICE_HEADING = /^\/\/ === (\S+) (\S+) \(.+\) ===$/gm;

/** Returns the build context of the image for `images.programs`: the content of each file, by its relative path. */
export function imageFiles(version: string): Record<string, string> {
  return {
    ...Object.fromEntries(Object.entries(RELEASE_FILES).map(([name, text]) => [`programs/${name}`, text])),
    SHA256SUMS: checksums(RELEASE_FILES),
    [SBOM_FILE]: sbom(version),
    Dockerfile: dockerfile(version),
  };
}

/**
 * Returns the Dockerfile. It makes the files readable by all users regardless of the umask, because the pods run as
 * several different users. It has no `RUN` step, so it builds for any architecture without emulation.
 */
function dockerfile(version: string): string {
  return `# The programs of ${PACKAGE} ${version}. The base can be any image with Node.js 26 or newer.
ARG BASE=${IMAGES.node}
FROM $BASE
LABEL org.opencontainers.image.title="${PACKAGE}" org.opencontainers.image.version="${version}"
# Distroless images have Node.js in this directory.
ENV PATH=$PATH:/nodejs/bin
COPY --chmod=0555 programs/ ${RELEASE_DIR}/
COPY --chmod=0444 ${SBOM_FILE} /${SBOM_FILE}
USER 1000:1000
`;
}

/** Lists the npm packages in the programs in CycloneDX format, because a scanner cannot identify them in a bundle. */
function sbom(version: string): string {
  const bundled = Object.values(RELEASE_FILES)
    .flatMap((text) => [...text.matchAll(NOTICE_HEADING)])
    .map(([, name = '', bundledVersion = '']) => npmComponent(name, bundledVersion));
  const byUrl = new Map([npmComponent(PACKAGE, version), ...bundled].map((component) => [component.purl, component]));
  const document = { bomFormat: 'CycloneDX', specVersion: '1.6', version: 1, components: [...byUrl.values()] };
  return `${JSON.stringify(document, undefined, 2)}\n`;
}

function npmComponent(name: string, version: string) {
  const purl = `pkg:npm/${name.replace('@', '%40')}@${version}`;
  return { type: 'library', 'bom-ref': purl, name, version, purl };
}
