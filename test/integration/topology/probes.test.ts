// @module-tag long
import { expect, it } from 'vitest';
import { httpGet } from './support/agent.js';
import { healthyRehearsal } from './support/rehearsed.js';

const HEALTHY = { live: 200, redis: 200, sentinel: 200 };

it("the liveness and readiness probes reflect the state of the pod's own processes", async () => {
  const { rehearsal, master } = await healthyRehearsal();
  const [refusing, hanging] = rehearsal.servers.filter((pod) => pod !== master) as [string, string];
  const tells = async (pod: string) => {
    const [live, redis, sentinel] = await Promise.all(
      ['/livez', '/readyz?of=redis', '/readyz?of=sentinel'].map((path) => httpGet(rehearsal, pod, path)),
    );
    return { live, redis, sentinel };
  };
  const until = (pod: string, expected: Awaited<ReturnType<typeof tells>>) =>
    rehearsal.until(
      async () => JSON.stringify(await tells(pod)) === JSON.stringify(expected),
      `${pod} does not tell ${JSON.stringify(expected)}`,
    );
  for (const pod of rehearsal.servers) await until(pod, HEALTHY);
  expect([await httpGet(rehearsal, master, '/metrics'), await httpGet(rehearsal, master, '/status')]).toEqual([
    200, 200,
  ]);

  // A password rotation does not affect the probes.
  rehearsal.changePassword('another');
  rehearsal.refreshSecret(refusing);
  expect(await tells(refusing)).toEqual(HEALTHY);

  // A server that rejects its agent's password is not ready.
  await rehearsal.view.redis(hanging, 'ACL', 'SETUSER', 'agent', 'resetpass', '>set by hand');
  await rehearsal.view.redis(hanging, 'ACL', 'SETUSER', 'agent:local', 'resetpass', '>set by hand');
  await rehearsal.view.redis(hanging, 'CLIENT', 'KILL', 'TYPE', 'normal');
  await until(hanging, { ...HEALTHY, redis: 503 });

  // The server first runs a script for longer than any client waits. Afterwards, a server hangs.
  await rehearsal.view.redis(master, 'CONFIG', 'SET', 'busy-reply-threshold', '50');
  const script = rehearsal.view.redis(master, 'EVAL', 'while true do end', '0').catch(() => undefined);
  await rehearsal.until(async () => {
    const reply = await rehearsal.view.redis(master, 'PING').catch((error: Error) => error.message);
    return String(reply).includes('BUSY');
  }, 'the script does not run');
  expect((await tells(master)).live).toBe(200);
  await rehearsal.view.redis(master, 'SCRIPT', 'KILL');
  await script;
  rehearsal.killServer(hanging, 'SIGSTOP');
  rehearsal.killServer(hanging, 'SIGSTOP', 'sentinel');
  await until(hanging, { live: 200, redis: 503, sentinel: 503 });
});
