import { describe, expect, it } from 'vitest';
import { blockedSentinels } from '../../../../../src/redis/client-list.js';

describe("the Sentinels' blocked connections", () => {
  it('are found in CLIENT LIST', () => {
    const line = (id: number, name: string, flags: string) =>
      `id=${id} addr=10.0.0.1:5 laddr=10.0.0.2:6379 fd=10 name=${name} age=6 idle=0 flags=${flags} db=0 cmd=publish user=default`;
    const list = [
      line(3, 'sentinel-0781839b-cmd', 'b'),
      line(4, 'sentinel-0781839b-cmd', 'xb'),
      line(5, 'sentinel-0781839b-cmd', 'N'),
      line(6, 'sentinel-0781839b-pubsub', 'P'),
      line(7, 'application', 'b'),
    ];
    expect(blockedSentinels(`${list.join('\n')}\n`)).toEqual(['3', '4']);
  });

  it('are not confused with clients whose name or library name imitates other fields', () => {
    const list = [
      'id=3 fd=10 name=name=sentinel-a-cmd flags=b lib-name=',
      'id=4 fd=11 name=sentinel-a-cmd flags=N lib-name=flags=b',
    ];
    expect(blockedSentinels(list.join('\n'))).toEqual([]);
  });
});
