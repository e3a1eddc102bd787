import { join } from 'node:path';
import { type Counting, PAUSE_MS, type Route, snippetOf, snippetVia } from '../counting.js';
import { built, isInstalled, sourceOf } from './built.js';

export const JEDIS = '8.0.2';
export const LETTUCE = '7.9.0';
export const REDISSON = '4.9.0';
export const SPRING_BOOTS = ['4.2.1', '3.5.16'] as const;

export const hasJava = isInstalled('javac') && isInstalled('mvn');

/** These options reduce the CPU time that a JVM needs to start. */
const JVM = ['java', '-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC', '-Xmx256m', `-Dpause=${PAUSE_MS}`] as const;

/** The folder in which `bind()` mounts a folder for each topology. */
const MOUNTED = '/etc/redis-sentinel/';

/** For each documented code block of Spring Boot 4: its first bean, and the package of its customizers. */
const SPRING_BEANS = [
  { name: 'noResends', from: 'data.redis.autoconfigure' },
  { name: 'immediateWrites', from: 'cache.autoconfigure' },
];

/** Downloads the dependencies of some profiles of pom.xml, and returns their class path. */
async function librariesOf(profiles: string, version: string): Promise<string> {
  const goal = 'org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy-dependencies';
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
  const folder = await built(sources, [
    'javac',
    '--release=25',
    '-parameters',
    '-proc:none',
    '-cp',
    libraries,
    ...names,
  ]);
  return { files: {}, command: [...JVM, '-cp', `${folder}:${libraries}`, classes[0]] };
}

export const jedisSnippet = (route: Route) => snippetVia(route, 'java', 'JedisClientConfig');

export const inJedis = (route: Route) => inJava('jedis', JEDIS, ['JedisCounter'], jedisSnippet(route));

export const inLettuce = (route: Route) =>
  inJava('lettuce', LETTUCE, ['LettuceCounter'], snippetVia(route, 'java', 'RedisURI'));

export const inRedisson = (route: Route, main: 'RedissonCounter' | 'RedissonLocks' = 'RedissonCounter') =>
  inJava('redisson', REDISSON, [main, 'RedissonConnection'], snippetVia(route, 'java', 'Redisson.create'));

export function inSpring(version: string, route: Route): Promise<Counting> {
  return springProgram(version, route, 'SpringCounter');
}

/** Returns the web application SpringShop.java, with the documented properties for Spring Session. */
export function inSpringShop(version: string): Promise<Counting> {
  const [major] = version.split('.');
  const printed = snippetOf('properties', (text) => text.includes('spring.session'));
  const session = major === '3' ? printed.replaceAll('session.data.redis', 'session.redis') : printed;
  const web = ['server.address=127.0.0.1', 'server.port=0', 'management.endpoint.health.show-components=always'];
  return springProgram(version, 'sidecar', 'SpringShop', ['web', `session-${major}`], [session, ...web]);
}

/**
 * Returns a Spring application with the documented beans and application.properties. A test's working folder takes the
 * place of `MOUNTED`.
 * @param profiles more profiles of pom.xml
 */
async function springProgram(
  version: string,
  route: Route,
  main: 'SpringCounter' | 'SpringShop',
  profiles: readonly string[] = [],
  properties: readonly string[] = [],
): Promise<Counting> {
  const usesJedis = route === 'sidecar' && version.startsWith('3.');
  const hasBeans = route === 'sidecar' && !usesJedis;
  const beans = hasBeans ? SPRING_BEANS.slice(0, main === 'SpringShop' ? 2 : 1) : [];
  const imports = beans.map(({ from }) => `import org.springframework.boot.${from}.*;\n`);
  const methods = beans.map(({ name }) => snippetOf('java', (text) => text.includes(` ${name}(`)));
  const settings = `${imports.join('')}@Configuration class SpringSettings {\n${methods.join('')}}`;
  const allProfiles = ['spring', ...(usesJedis ? ['spring-jedis'] : []), ...profiles].join();
  const program = await inJava(allProfiles, version, [main, 'SpringSettings'], settings);
  const lines = [
    snippetVia(route, 'properties', MOUNTED).replace(MOUNTED, './'),
    ...(usesJedis ? [snippetOf('properties', (text) => text.includes('client-type'))] : []),
    'spring.main.banner-mode=off',
    'logging.level.root=warn',
    ...properties,
  ];
  return { ...program, files: { 'application.properties': lines.join('\n') } };
}
