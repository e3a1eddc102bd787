import { expect, it } from 'vitest';
import { allowsWritingStamp, controlChannelMatching } from '../../../src/constructs/auth/control-names.js';

it.each([
  ['shop:*', undefined],
  ['agent:*', undefined],
  ['[^_r]*', undefined],
  [`${'*'.repeat(500)}x`, undefined],
  ['*:*', '__sentinel__:hello'],
  ['\\__sentinel__:hell?', '__sentinel__:hello'],
  ['[z-a]edis-sentinel:agent:c*', 'redis-sentinel:agent:confirm'],
  ['*:agent:confir[m', 'redis-sentinel:agent:confirm'],
  ['*:agent:[^l]*', 'redis-sentinel:agent:confirm'],
])('the pattern %s matches the control channel %s', (pattern, channel) => {
  expect(controlChannelMatching(pattern)).toBe(channel);
});

it.each([
  ['redis-*', true],
  ['%W~*:mark', true],
  ['%R~redis-*', false],
  ['shop:*', false],
  ['*', false],
])('the key pattern %s would allow writing the stamp: %s', (pattern, allows) => {
  expect(allowsWritingStamp(pattern)).toBe(allows);
});
