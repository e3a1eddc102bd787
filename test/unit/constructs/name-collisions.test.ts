import { App, Chart, type ChartProps } from 'cdk8s';
import { describe, expect, test } from 'vitest';
import { RedisSentinel, type RedisSentinelProps } from '../../../src/index.js';

describe('two topologies with the same name', () => {
  const both = (first: ChartProps, second: ChartProps, props: RedisSentinelProps = {}) => {
    const app = new App();
    new RedisSentinel(new Chart(app, 'shop', first), 'cache', { name: 'cache' });
    new RedisSentinel(new Chart(app, 'search', second), 'cache', { name: 'cache', ...props });
    return () => app.synthYaml();
  };

  test('are rejected in one namespace, and the error names both construct paths', () => {
    const expected = /topologies at shop\/cache and search\/cache both create the StatefulSet 'cache' in /;
    expect(both({}, {})).toThrow(expected);
    expect(both({ namespace: 'caches' }, { namespace: 'caches' })).toThrow(expected);
  });

  test('are accepted in different namespaces, or if one is renamed', () => {
    expect(both({ namespace: 'a' }, { namespace: 'b' })).not.toThrow();
    expect(both({}, {}, { name: 'other' })).not.toThrow();
  });
});
