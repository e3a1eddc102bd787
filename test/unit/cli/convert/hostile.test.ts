import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { convert } from '../../../../src/cli/convert/convert.js';

const converted = (values: object) => convert(JSON.stringify(values), 'cache', 'bitnami-redis');

test.each(['\n', '\r'])('the line break %j in an unknown key cannot add a key to the topology', (lineBreak) => {
  const { text } = converted({ [`x${lineBreak}images:${lineBreak}\tengine`]: 'evil' });
  expect(text).not.toMatch(/^images/m);
  expect(parse(text)).not.toHaveProperty('images');
});

test.each(['a$(id)', 'a }\nimages: {', '--kubeconfig=x'])('the release name %j is not used in commands', (name) => {
  const { secret, migrateFrom, addresses } = converted({ fullnameOverride: name });
  expect([...secret, migrateFrom, ...addresses.map(({ old }) => old)].join()).not.toContain(name);
  expect(secret[0]).toContain('RELEASE');
});

test.each(['primaryauth', 'primaryuser', 'slave-announce-ip', 'slave-read-only', 'slave-serve-stale-data'])(
  'the alias %s of a managed directive is not converted',
  (directive) => {
    expect(converted({ commonConfiguration: `${directive} hunter2` }).text).not.toContain('hunter2');
  },
);

test.each(['__proto__ x', '__proto__.polluted x', 'constructor.prototype.polluted x', 'hz 10\nhz.polluted x'])(
  'the directive %j is reported as not converted',
  (commonConfiguration) => {
    expect(converted({ commonConfiguration }).notTaken).toHaveLength(1);
    expect({}).not.toHaveProperty('polluted');
  },
);
