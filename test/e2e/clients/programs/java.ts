import { join } from 'node:path';
import { type Counting, PAUSE_MS, type Route, snippetOf, snippetVia } from '../counting.js';
import { built, isInstalled, sourceOf } from './built.js';

export const JEDIS = '8.0.2';
export const LETTUCE = '7.9.0';
export const REDISSON = '4.8.0';
export const SPRING_BOOTS = ['4.2.0', '3.5.16'] as const;

export const hasJava = isInstalled('javac') && isInstalled('mvn');

/** These options reduce the CPU time that a JVM needs to start. */
const JVM = ['java', '-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC', '-Xmx256m', `-Dpause=${PAUSE_MS}`] as const;

/** The folder in which `bind()` mounts a folder for each topology. */
const MOUNTED = '/etc/redis-sentinel/';

/** Downloads the dependencies of some profiles of pom.xml, and returns their class path. */
async function librariesOf(profiles: string, version: string): Promise<string> {
  const goal = 'org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy-dependencies';
  const options = [`--activate-profiles=${profiles}`, `-Dclient.version=${version}`, '-DoutputDirectory=.'];
  const files = { 'pom.xml': sourceOf('java/pom.xml') };
  return join(await built(files, ['mvn', '--batch-mode', '--quiet', ...options, goal]), '*');
}

/** Compiles classes of the folder `java` with a snippet. The program runs the first class. */
export async function inJava(
  profiles: string,
  version: string,
  classes: readonly [string, ...string[]],
  snippet?: string,
): Promise<Counting> {
  const libraries = await librariesOf(profiles, version);
  const names = [...classes, 'Counter'].map((name) => `${name}.java`);
  const sources = Object.fromEntries(names.map((name) => [name, sourceOf(`java/${name}`, snippet)]));
  const folder = await built(sources, ['javac', '-parameters', '-proc:none', '-cp', libraries, ...names]);
  return { files: {}, command: [...JVM, '-cp', `${folder}:${libraries}`, classes[0]] };
}

export const jedisSnippet = (route: Route) => snippetVia(route, 'java', 'JedisClientConfig');

export const inJedis = (route: Route) => inJava('jedis', JEDIS, ['JedisCounter'], jedisSnippet(route));

export const inLettuce = (route: Route) =>
  inJava('lettuce', LETTUCE, ['LettuceCounter'], snippetVia(route, 'java', 'RedisURI'));

export const inRedisson = (route: Route, main: 'RedissonCounter' | 'RedissonLocks' = 'RedissonCounter') =>
  inJava('redisson', REDISSON, [main, 'RedissonConnection'], snippetVia(route, 'java', 'Redisson.create'));

export async function inSpring(version: string, route: Route): Promise<Counting> {
  const settings = springSettings(version, route === 'sidecar' ? ['noResends'] : []);
  return configured(await inJava('spring', version, ['SpringCounter', 'SpringSettings'], settings), route);
}

/** Returns the web application SpringShop.java, with the documented properties for Spring Session. */
export async function inSpringShop(version: string): Promise<Counting> {
  const [major] = version.split('.');
  const printed = snippetOf('properties', (text) => text.includes('spring.session'));
  const session = major === '3' ? printed.replaceAll('session.data.redis', 'session.redis') : printed;
  const web = ['server.address=127.0.0.1', 'server.port=0', 'management.endpoint.health.show-components=always'];
  const settings = springSettings(version, major === '3' ? ['noResends'] : ['noResends', 'immediateWrites']);
  const program = await inJava(`spring,web,session-${major}`, version, ['SpringShop', 'SpringSettings'], settings);
  return configured(program, 'sidecar', [session, ...web]);
}

/** Returns the class SpringSettings, with the documented code blocks that define these beans. */
function springSettings(version: string, beans: readonly string[]): string {
  const packages = [
    version.startsWith('3.') ? 'autoconfigure.data.redis' : 'data.redis.autoconfigure',
    ...(beans.includes('immediateWrites') ? ['cache.autoconfigure'] : []),
  ];
  const imports = packages.map((name) => `import org.springframework.boot.${name}.*;\n`);
  const blocks = beans.map((bean) => snippetOf('java', (text) => text.includes(` ${bean}(`)));
  return `${imports.join('')}@Configuration class SpringSettings {\n${blocks.join('')}}`;
}

/** Adds the documented application.properties. A test's working folder takes the place of `MOUNTED`. */
function configured(program: Counting, route: Route, more: readonly string[] = []): Counting {
  const printed = snippetVia(route, 'properties', MOUNTED).replace(MOUNTED, './');
  const quiet = ['spring.main.banner-mode=off', 'logging.level.root=warn'];
  return { ...program, files: { 'application.properties': [printed, ...quiet, ...more].join('\n') } };
}
