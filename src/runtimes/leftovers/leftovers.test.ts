import { spawn } from 'node:child_process';
import {
  chmodSync,
  chownSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  renameSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { groupState, startTimeOf } from '../supervisor/group.ts';
import { endedController } from './controller.fixture.ts';
import { thisController } from './controller.ts';
import { abandonedDisks, diskBytes, markDisks, removeDisks } from './disks.ts';
import { removeLeftovers } from './leftovers.ts';
import { privateFolder, privateFolders } from './private-folder.ts';
import { abandonedRuns, recordRun, writeRunRecord } from './run-record.ts';
import { temporaryFolder } from './temporary-folder.ts';
import { unfinishedRecords } from './undo-record.ts';

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'dsp-test-'));
  vi.stubEnv('TMPDIR', folder);
});
afterEach(() => {
  vi.unstubAllEnvs();
  rmSync(folder, { recursive: true, force: true });
});

const gone = endedController();

describe('the next run', () => {
  /** A recorded run with one process, which soon stops being a child of this one. */
  async function recorded(controller: string, start?: string) {
    const sleeper = spawn('sleep', ['60'], { detached: true, stdio: 'ignore' });
    const pid = sleeper.pid!;
    await vi.waitUntil(() => startTimeOf(pid) !== undefined);
    const groups = [{ pid, start: start ?? startTimeOf(pid)!, what: 'n1' }];
    writeRunRecord({ ...recordRun('process', 'test', folder), controller, groups });
    return pid;
  }

  test('ends the processes of a run whose controller is gone', async () => {
    const pid = await recorded(gone);
    await removeLeftovers(() => {});
    await vi.waitUntil(() => groupState(pid) === 'gone');
    expect(abandonedRuns()).toEqual([]);
  });

  test.each([
    ['a run that still goes', thisController(), undefined],
    ['a later process with the same pid', gone, 'another time'],
    ['a process whose start time was not recorded', gone, ''],
    ['a pid of another pid namespace', gone.replace(/\d*$/, '7'), undefined],
  ])('does not touch %s', async (_, controller, start) => {
    const pid = await recorded(controller, start);
    await removeLeftovers(() => {});
    expect(groupState(pid)).toBe('running');
    process.kill(pid, 'SIGKILL');
  });

  test('logs a leftover that cannot be measured or removed, and removes the others', async () => {
    const broken = join(folder, 'loop');
    symlinkSync(broken, broken);
    writeRunRecord({ ...recordRun('process', 'broken', broken), controller: gone });
    writeRunRecord({ ...recordRun('process', 'intact', folder), controller: gone });
    const lines: string[] = [];
    await removeLeftovers((line) => lines.push(line));
    expect(lines).toEqual([
      expect.stringMatching(/loop had left is not all removed: ELOOP/),
      expect.stringMatching(/^removed what /),
    ]);
  });

  test.each(['null', '{}', '{"controller":7}', `{"controller":"${gone}","groups":[null]}`])(
    'ignores the damaged record %#',
    async (text) => {
      for (const name of ['a.run.json', 'a.undo.json'])
        writeFileSync(join(privateFolder(), name), text);
      await removeLeftovers(() => {});
      expect([abandonedRuns(), unfinishedRecords()]).toEqual([[], []]);
    },
  );

  test('removes temporary folders whose process is gone, and no others', async () => {
    using own = temporaryFolder();
    const left = own.path.replace(thisController(), gone);
    mkdirSync(left);
    await removeLeftovers(() => {});
    expect([own.path, left].map(existsSync)).toEqual([true, false]);
  });
});

describe('the folder of run records', () => {
  test('is made once, for this user alone', () => {
    expect(privateFolder()).toBe(privateFolder());
    expect(privateFolders()).toEqual([privateFolder()]);
  });

  test('is never one that others may enter, or a link to elsewhere', () => {
    const open = privateFolder();
    chmodSync(open, 0o755);
    const closed = privateFolder();
    expect(closed).not.toBe(open);
    renameSync(closed, join(folder, 'elsewhere'));
    symlinkSync(join(folder, 'elsewhere'), closed);
    expect(privateFolders()).toEqual([]);
  });

  test.runIf(process.getuid?.() === 0)('is never one that another user has made', () => {
    const theirs = privateFolder();
    chownSync(theirs, 12_345, 12_345);
    expect(privateFolder()).not.toBe(theirs);
  });
});

describe('the disks of a run', () => {
  const makeDisk = (run: string) => {
    const disk = join(run, 'nodes', 'n1', 'data');
    mkdirSync(disk, { recursive: true });
    writeFileSync(join(disk, 'log'), 'x'.repeat(1000));
    return disk;
  };

  test('are removed where they are marked, and nothing else of the run', () => {
    const disk = makeDisk(folder);
    markDisks(folder);
    expect(diskBytes(folder)).toBe(1000);
    removeDisks(folder);
    expect([disk, join(disk, '..')].map(existsSync)).toEqual([false, true]);
  });

  test('stay without a mark, as --keep has it', () => {
    const disk = makeDisk(folder);
    removeDisks(folder);
    expect(existsSync(disk)).toBe(true);
  });

  test('are not looked for behind a link', () => {
    const disk = makeDisk(join(folder, 'elsewhere'));
    const run = join(folder, 'run');
    mkdirSync(join(run, 'nodes'), { recursive: true });
    symlinkSync(join(disk, '..'), join(run, 'nodes', 'n1'));
    markDisks(run);
    removeDisks(run);
    expect(existsSync(disk)).toBe(true);
  });

  test('are found in the results folder once the controller is gone', () => {
    const [left, running] = ['a', 'b'].map((name) => join(folder, 'system-workload', name));
    for (const run of [left!, running!]) {
      makeDisk(run);
      markDisks(run);
    }
    writeFileSync(join(left!, 'nodes', 'controller'), `${gone}\n`);
    expect(abandonedDisks(folder)).toEqual([left]);
  });
});
