import { expect, it, onTestFinished, vi } from 'vitest';
import { checkReadBuffer } from '../../../../src/programs/gateway/net/read-buffer.js';

it('accepts this version of Node.js', async () => {
  await expect(checkReadBuffer('127.0.0.1')).resolves.toBeUndefined();
});

it('rejects a version whose sockets have no `_handle`', async () => {
  const { get } = Reflect;
  const spy = vi
    .spyOn(Reflect, 'get')
    .mockImplementation((...args) => (args[1] === '_handle' ? undefined : get(...args)));
  onTestFinished(() => spy.mockRestore());
  await expect(checkReadBuffer('127.0.0.1')).rejects.toThrow(/cannot run on Node.js v\d.* Use the default/);
});
