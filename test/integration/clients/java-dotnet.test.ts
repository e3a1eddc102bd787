// @module-tag long
import { describe, expect, it } from 'vitest';
import { Profile, type RedisSentinelProps, Tls } from '../../../src/index.js';
import type { Counting } from '../../e2e/clients/counting.js';
import { DOTNET_CLIENTS, inDotnet } from '../../e2e/clients/programs/dotnet.js';
import { hasJava, inJedis, inLettuce, inRedisson, inSpring, SPRING_BOOTS } from '../../e2e/clients/programs/java.js';
import { hasOpenssl } from '../../support/openssl.js';
import type { Application } from '../topology/support/application.js';
import { hasHaproxy } from '../topology/support/proxy.js';
import { BoundTopology, WITH_DOWNLOAD, WITH_RESTRICTED_USER } from './failovers.js';

const TOPOLOGIES: [string, RedisSentinelProps][] = [
  ['the durable profile', { profile: Profile.DURABLE }],
  ['an ACL user', WITH_RESTRICTED_USER],
  ['TLS', { tls: Tls.fromSecret() }],
];

async function javaPrograms(): Promise<Record<string, Counting>> {
  const programs: Record<string, Counting> = {
    Jedis: await inJedis('sidecar'),
    Lettuce: await inLettuce('sidecar'),
    Redisson: await inRedisson('sidecar'),
  };
  for (const version of SPRING_BOOTS) programs[`Spring Boot ${version}`] = await inSpring(version, 'sidecar');
  return programs;
}

async function expectRecovery(props: RedisSentinelProps, programs: Readonly<Record<string, Counting>>): Promise<void> {
  const topology = await BoundTopology.of(props);
  await topology.start();
  const applications: Record<string, Application> = {};
  // JVMs that start together would starve the topology of CPU time.
  for (const [name, program] of Object.entries(programs)) {
    applications[name] = topology.run(program);
    await topology.expectWrites(applications, 'after it has started');
  }
  await topology.throughFailovers(async (stage) => {
    await topology.expectWrites(applications, stage);
    await topology.rehearsal.healthy();
    // `diagnose` would report a denied command as an error.
    if (props.auth) expect(await topology.denials()).toEqual([]);
  });
}

describe.skipIf(!hasJava || !hasHaproxy || !hasOpenssl())(
  'Spring Boot, Lettuce, Jedis and Redisson (Java 25 and Maven)',
  () => {
    it.for(TOPOLOGIES)('follow a switchover and a crash with %s', WITH_DOWNLOAD, async ([, props]) =>
      expectRecovery(props, await javaPrograms()),
    );
  },
);

describe.skipIf(DOTNET_CLIENTS.length === 0 || !hasHaproxy || !hasOpenssl())(
  'StackExchange.Redis (dotnet and DOTNET_CLIENTS)',
  () => {
    it.for(TOPOLOGIES)('follows a switchover and a crash with %s', WITH_DOWNLOAD, async ([, props]) => {
      const programs: Record<string, Counting> = {};
      for (const folder of DOTNET_CLIENTS) programs[folder] = await inDotnet(folder, 'sidecar');
      await expectRecovery(props, programs);
    });
  },
);
