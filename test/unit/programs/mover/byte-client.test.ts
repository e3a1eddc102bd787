import { expect, it, onTestFinished } from 'vitest';
import { ByteClient, bufferOf, ServerError } from '../../../../src/programs/mover/byte-client.js';
import { type Answer, FakeServer } from '../../redis/server.js';

async function clientOf(answer: Answer, password?: string): Promise<ByteClient> {
  const server = await FakeServer.start(answer);
  onTestFinished(() => server.stop());
  return new ByteClient({ ...server.endpoint, password });
}

it('preserves bytes that are not valid UTF-8', async () => {
  const client = await clientOf((_, socket) => void socket.write(bufferOf('$3\r\n\xff\x00\xfe\r\n')));
  expect(await client.ask('GET', 'key')).toBe('\xff\x00\xfe');
});

it('throws a ServerError for an error reply, even if the connection closes right after it', async () => {
  const client = await clientOf((_, socket) => void socket.end('-NOPERM no\r\n'));
  await expect(client.ask('GET', 'key')).rejects.toBeInstanceOf(ServerError);
});

it('does not report a rejected login as the refusal of a command', async () => {
  const client = await clientOf(() => '-WRONGPASS invalid\r\n', 'wrong');
  const reply = client.ask('GET', 'key');
  await expect(reply).rejects.toThrow('WRONGPASS');
  await expect(reply).rejects.not.toBeInstanceOf(ServerError);
});

it('keeps any number of commands pending, and fails them with the reason for closing', async () => {
  const client = await clientOf(() => undefined);
  const reason = new Error('too slow');
  const pending = Array.from({ length: 10_001 }, () => client.ask('PING').catch((error) => error));
  client.close(reason);
  expect(new Set(await Promise.all(pending))).toEqual(new Set([reason]));
  await expect(client.ask('PING')).rejects.toBe(reason);
});
