import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import {
  formatChecked,
  readStateFile,
  writeStateFile,
} from '../../../../../src/programs/agent/storage/durable-files.js';
import { RecordFile } from '../../../../../src/programs/agent/storage/record-file.js';
import { planSalvage } from '../../../../../src/programs/agent/storage/salvage-plan.js';
import { stageFiles, useStagedFiles } from '../../../../../src/programs/agent/storage/staged-files.js';
import { DataDirectory } from '../../../../../src/programs/agent/storage/volume.js';
import { VolumeFacts } from '../../../../../src/programs/agent/storage/volume-writes.js';
import { checkEveryFault } from '../../../../support/agent/faulty-disk.js';
import { recordOf } from '../../../../support/agent/protocol.js';
import { aofWith, DUMP, inspect, stampAt } from './files.js';

/** The ID of the data set. A salvage resumes only at stamps that have it. */
const ID = 'k3f9q2';

async function prepareStart(dataDir: string): Promise<void> {
  const { volume, data } = await inspect(dataDir);
  await volume.prepareStart(data);
}

describe('with an error or a power failure at any file call', { timeout: 60_000 }, () => {
  it('a record that was reported as saved is on disk', () =>
    checkEveryFault(
      {},
      (dir) => new RecordFile(dir).write(recordOf(5, 0)),
      (dir, isDone) => expect(new RecordFile(dir).read()).toBeOneOf([recordOf(5, 0), ...(isDone ? [] : [undefined])]),
    ));

  it('a state file has the old or the new value', () =>
    checkEveryFault(
      { state: formatChecked({ value: 1 }), 'state.copy': formatChecked({ value: 1 }) },
      (dir) => writeStateFile(join(dir, 'state'), { value: 2 }),
      (dir, isDone) => expect(readStateFile(join(dir, 'state'))).toBeOneOf([{ value: 2 }, { value: isDone ? 2 : 1 }]),
    ));

  it.each([
    ['incomplete', { there: false }],
    ['outdated', { outdated: true }],
  ] as const)('the flag %s is on disk once it was reported as set', (fact, expected) =>
    checkEveryFault(
      aofWith(stampAt(10)),
      (dir) => new VolumeFacts(dir).write(fact, true),
      async (dir, isDone) => expect((await inspect(dir)).data).toMatchObject(isDone ? expected : {}),
    ),
  );

  it('a torn file never passes for an intact one', () =>
    checkEveryFault(aofWith(`${stampAt(10)}*3\r\n$3\r\nSE`), inspect, async (dir) =>
      expect((await inspect(dir)).data).toMatchObject({ repair: 'torn', fault: undefined, position: { offset: 10 } }),
    ));

  it('intact files are never moved aside, and the snapshot of a planned stop is valid for one start', () =>
    checkEveryFault({ ...aofWith(stampAt(10)), 'redis.restart': '{}' }, prepareStart, async (dir, isDone) => {
      expect((await inspect(dir)).data).toMatchObject({ there: true, fault: undefined, position: { offset: 10 } });
      if (isDone) expect(existsSync(join(dir, 'redis.restart'))).toBe(false);
    }));

  it('the conversion of a snapshot leaves loadable data', () =>
    checkEveryFault({ 'redis/dump.rdb': DUMP, 'redis.snapshots': '' }, prepareStart, async (dir) =>
      expect((await inspect(dir)).data).toMatchObject({ there: true, fault: undefined }),
    ));

  it('the conversion to snapshots leaves loadable data', () =>
    checkEveryFault(
      { ...aofWith(stampAt(10)), 'redis/dump.rdb': DUMP },
      (dir) => new DataDirectory(dir, true, true).finishConversion(),
      async (dir) => expect((await inspect(dir, true)).data).toMatchObject({ there: true, fault: undefined }),
    ));

  it('a salvage leaves the damaged or the salvaged files', () =>
    checkEveryFault(
      aofWith(`${stampAt(10, ID)}damage${stampAt(20, ID)}`),
      async (dir) => {
        const { volume, data } = await inspect(dir, false, ID);
        const plan = await planSalvage({ format: 'append-only', path: volume.aofDir }, ID, false);
        await stageFiles(dir, plan.write);
        await useStagedFiles(dir, data, 1);
        await volume.prepareStart(data);
      },
      async (dir, isDone) =>
        expect((await inspect(dir, false, ID)).data).toMatchObject({
          position: { offset: 20 },
          ...(isDone && { there: true, fault: undefined }),
        }),
    ));
});
