// @module-tag long
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { CACHE, type Counting } from '../../e2e/clients/counting.js';
import { GoRedis } from '../../e2e/clients/programs/go.js';
import { hasJava, inJava, JEDIS, jedisSnippet } from '../../e2e/clients/programs/java.js';
import { inPython, PYTHON } from '../../e2e/clients/programs/python.js';
import { hasHaproxy } from '../topology/support/proxy.js';
import { BoundTopology, WITH_DOWNLOAD } from './failovers.js';

/** Returns the text that a program prints after `result:`. Its list and its channel stay empty. */
async function resultOf(program: Counting): Promise<string | undefined> {
  const topology = await BoundTopology.of({});
  await topology.start();
  const [result] = await topology.run(program).printed(/^result: (.*)$/m);
  return result;
}

describe.skipIf(!hasHaproxy)('blocking commands and subscriptions', () => {
  it.skipIf(PYTHON === undefined)(
    'the redis-py snippet can wait for jobs and messages only in steps that are shorter than its timeout',
    async () => {
      const waiting = `
from redis import TimeoutError
channel = cache.pubsub(ignore_subscribe_messages=True)
channel.subscribe("news")
steps = [cache.blpop("jobs", 2), *(channel.get_message(timeout=2) for _ in range(3))]
try:
    cache.blpop("jobs", 5)
except TimeoutError:
    steps.append("timeout")
print("result:", *steps, flush=True)`;
      expect(await resultOf(inPython(false, undefined, waiting))).toBe('None None None None timeout');
    },
  );

  it('the go-redis snippet blocks and subscribes for longer than its timeout', WITH_DOWNLOAD, async ({ skip }) => {
    const waiting = `
	ctx := context.Background()
	channel := cache.Subscribe(ctx, "news")
	time.AfterFunc(4*time.Second, func() { cache.Publish(ctx, "news", "late") })
	popped := cache.BLPop(ctx, 2*time.Second, "jobs").Err()
	message, err := channel.ReceiveMessage(ctx)
	fmt.Println("result:", popped, message)
	return err
`;
    const goRedis =
      (await GoRedis.of('v9.17.3', join(CACHE, 'go-redis-blocking'))) ?? skip('go-redis is not available');
    expect(await resultOf(await goRedis.counting(false, waiting))).toBe('redis: nil Message<news: late>');
  });

  it.skipIf(!hasJava)(
    'the Jedis snippet blocks and subscribes for longer than its timeout (Java 25 and Maven)',
    WITH_DOWNLOAD,
    async () => {
      const waiting = `${jedisSnippet('sidecar')}
      new Thread(() -> cache.subscribe(new JedisPubSub() {}, "news")).start();
      System.out.println("result: " + cache.blpop(4, "jobs") + " " + cache.publish("news", "late"));`;
      expect(await resultOf(await inJava('jedis', JEDIS, ['JedisCounter'], waiting))).toBe('null 1');
    },
  );
});
