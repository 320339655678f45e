/** `syncfs` on a mounted disk. `sync` takes the same path in the kernel, but for the whole host. */
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { hasProgram } from '../../../../test/support/needs.ts';
import {
  canServeDisks,
  type DiskForTests,
  mountedDisk,
} from '../../../../test/support/served-disk.ts';
import { lossText } from '../../../core/faults/fault-effect.ts';

const append = ({ inside }: DiskForTests): void =>
  fs.appendFileSync(join(inside, 'log'), 'x'.repeat(100_000));
const syncfs = ({ inside }: DiskForTests): unknown => execFileSync('sync', ['-f', inside]);

async function sizeAfterPowerLoss({ disk, inside }: DiskForTests): Promise<number> {
  await disk.losePower();
  await disk.open();
  return fs.statSync(join(inside, 'log'), { throwIfNoEntry: false })?.size ?? 0;
}

async function markerReplaced({ pid }: DiskForTests): Promise<void> {
  const holders = () => fs.readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8').split(' ');
  const [first] = holders();
  await vi.waitUntil(() => !holders().includes(first!), { timeout: 100_000 });
}

/** Any program of this host may call `sync`, so a loss is looked for more than once. */
async function mayLose(mounted: DiskForTests, steps: () => unknown): Promise<boolean> {
  for (let round = 0; round < 3; round++) {
    await steps();
    const { size } = fs.statSync(join(mounted.inside, 'log'));
    if ((await sizeAfterPowerLoss(mounted)) < size) return true;
  }
  return false;
}

describe.runIf(canServeDisks() && hasProgram('perl', 'perl'))('a served disk', () => {
  afterEach(() => vi.unstubAllEnvs());

  test('keeps what was written before each syncfs, and shows no file of its own', async () => {
    await using mounted = await mountedDisk('syncfs');
    for (let round = 1; round <= 3; round++) {
      for (let i = 0; i < 10; i++) {
        append(mounted);
        syncfs(mounted);
      }
      expect(await sizeAfterPowerLoss(mounted)).toBe(round * 1_000_000);
    }
    expect(fs.readdirSync(mounted.inside)).toEqual(['log']);
  });

  test('may lose what was written after syncfs', async () => {
    await using mounted = await mountedDisk('after');
    expect(await mayLose(mounted, () => [syncfs(mounted), append(mounted)])).toBe(true);
  });

  test('does not take its own unmounting for a sync', async () => {
    await using mounted = await mountedDisk('unmounted');
    const steps = async () => {
      append(mounted);
      await mounted.disk.repair();
      await mounted.disk.open();
    };
    expect(await mayLose(mounted, steps)).toBe(true);
  });

  test('notices syncfs after its marker was replaced, and not the replacement', async () => {
    await using mounted = await mountedDisk('replaced');
    const appendAndWait = async () => {
      append(mounted);
      await markerReplaced(mounted);
    };
    await appendAndWait();
    syncfs(mounted);
    expect(await sizeAfterPowerLoss(mounted)).toBe(100_000);
    expect(await mayLose(mounted, appendAndWait)).toBe(true);
  });

  test('replaces its marker while a program keeps the top folder busy', async () => {
    await using mounted = await mountedDisk('busy');
    const script = `for (;;) { fs.mkdirSync('folder'); fs.rmdirSync('folder'); }`;
    const busy = spawn(process.execPath, ['-e', script], { cwd: mounted.inside, stdio: 'ignore' });
    await markerReplaced(mounted).finally(() => busy.kill());
    expect(await once(busy, 'exit')).toEqual([null, 'SIGTERM']);
  });

  test('works without Perl, and says with each loss that it misses syncfs', async () => {
    const programs = fs.mkdtempSync(join(tmpdir(), 'dsp-programs-'));
    using _ = { [Symbol.dispose]: () => fs.rmSync(programs, { recursive: true }) };
    for (const name of ['unshare', 'mount', 'umount', 'sync']) {
      const path = execFileSync('sh', ['-c', `command -v ${name}`], { encoding: 'utf8' });
      fs.symlinkSync(path.trim(), join(programs, name));
    }
    vi.stubEnv('PATH', programs);
    await using mounted = await mountedDisk('blind');
    append(mounted);
    syncfs(mounted);
    expect(lossText([await mounted.disk.losePower()])).toContain('sync and syncfs do not count');
  });
});
