import { expect, it } from 'vitest';
import { startServer } from './agent/engine.js';

it('a test fails immediately and names the program if its server is not installed', async () => {
  await expect(startServer({ engine: 'not-installed' })).rejects.toThrow('not-installed-server ENOENT');
});
