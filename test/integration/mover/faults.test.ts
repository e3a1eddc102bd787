import { describe, expect, onTestFinished, test } from 'vitest';
import { Application } from './support/application.js';
import { Link } from './support/link.js';
import { begin, server, takesWrites, until } from './support/moving.js';
import { PROGRAMS } from './support/plain-server.js';

/** Each step of a cut by its command, the side that it is sent to, and the side that takes writes after a fault there. */
const STEPS = [
  { step: 'pauses', at: 'from', command: /PAUSE\r\n\$4/, writer: 'from' },
  { step: 'closes', at: 'from', command: /-@write/, writer: 'from' },
  { step: 'prepares the other side', at: 'to', command: /opening /, writer: 'from' },
  { step: 'marks the side that is left', at: 'from', command: /following /, writer: 'to' },
  { step: 'opens', at: 'to', command: /independent|\nDEL\r/, writer: 'to' },
] as const;

/** What is confirmed outlives a kill; a copy from a file is followed at once. */
const CONFIG = ['--appendonly', 'yes', '--appendfsync', 'no', '--repl-diskless-sync', 'no'];

describe.each(['in', 'back'] as const)('one side takes writes, and has them all, after a cut %s', (direction) => {
  async function beforeCut() {
    const [old, heir] = await Promise.all([server(PROGRAMS[0], 'old', CONFIG), server(PROGRAMS[0], 'new', CONFIG)]);
    const origin = { server: old, link: await Link.to(old), phase: 'following' as const };
    const successor = { server: heir, link: await Link.to(heir), phase: 'moved' as const };
    const start = () => begin(origin.link, successor.link);
    const mover = start();
    await until(mover, 'following');
    if (direction === 'back') {
      await mover.cutOver(() => {});
      await until(mover, 'moved');
    }
    const sides = direction === 'in' ? { from: origin, to: successor } : { from: successor, to: origin };
    const application = new Application([sides.from.server, sides.from.server]);
    onTestFinished(() => application.end());
    await expect.poll(() => application.acknowledged, { timeout: 30_000 }).toBeGreaterThan(0);
    const expectWriter = async (writer: 'from' | 'to', running = mover) => {
      const { server: winner, phase } = sides[writer];
      await until(running, phase);
      await application.end();
      await expect.poll(() => takesWrites(winner), { timeout: 10_000 }).toBe(true);
      if (writer === 'to') expect(await takesWrites(sides.from.server)).toBe(false);
      expect(await running.writer()).toBe(phase === 'moved' ? 'successor' : 'origin');
      const written = new Set((await winner.ask('LRANGE', application.key, '0', '-1')) as string[]);
      expect(written.size).toBeGreaterThanOrEqual(application.acknowledged);
    };
    return { ...sides, mover, start, application, expectWriter };
  }

  test.each(STEPS)('whose mover is lost as it $step', async ({ at, command, writer }) => {
    const scene = await beforeCut();
    const links = [scene.from.link, scene.to.link];
    const cut = scene.mover.cutOver(() => {}).catch(() => {});
    await scene[at].link.cutAt(command);
    for (const link of links) link.cut();
    scene.mover.stop();
    await cut;
    for (const link of links) link.heal();
    await scene.expectWriter(writer, scene.start());
  });

  test.each(STEPS.slice(2))('whose link breaks as it $step', async ({ at, command, writer }) => {
    const scene = await beforeCut();
    const cut = scene.mover.cutOver(() => {}).catch((error: Error) => error.message);
    await scene[at].link.cutAt(command);
    scene[at].link.heal();
    expect(String(await cut).includes('takes writes as before')).toBe(writer === 'from');
    await scene.expectWriter(writer);
  });

  test('whose old master is killed before it learns that it follows', async () => {
    const { mover, from, to, application, expectWriter } = await beforeCut();
    const cut = mover.cutOver(() => {});
    await from.link.cutAt(/following /, false);
    await Promise.all([from.server.end(), cut]);
    expect(await takesWrites(to.server)).toBe(true);
    await application.end();
    await from.server.start();
    from.link.heal();
    await expectWriter('to');
  });
});
