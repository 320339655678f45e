/** Writes during a sync, on a served disk and on a real ext4. */
import { statSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { describe, expect, test, vi } from 'vitest';
import { hasExt4, newExt4 } from '../../../../test/support/ext4.ts';
import { hasProgram } from '../../../../test/support/needs.ts';
import { canServeDisks, mountedDisk } from '../../../../test/support/served-disk.ts';
import type { NodeId } from '../../../core/model/ids.ts';
import { processClocks } from '../../clocks/clocks.ts';
import { SyncReturns } from './sync-returns.ts';

/** One thread appends while another syncs. Prints the size before and after the sync. */
const program = `
import os, sys, threading, time
log = os.open(sys.argv[1] + '/log', os.O_WRONLY | os.O_CREAT | os.O_APPEND)
os.write(log, b'x' * 400000); size = before = os.fstat(log).st_size
def append():
    global size
    while True:
        size += os.write(log, b'y' * 64); time.sleep(0.0001)
threading.Thread(target=append, daemon=True).start()
os.fdatasync(log)
print(before, size, flush=True); os._exit(0)`;

const commandIn = (folder: string): string[] => ['python3', '-c', program, folder];
const start = ([file, ...args]: string[]) => execa(file!, args, { detached: true, reject: false });
const sizesIn = (stdout: string) => stdout.split(' ').map(Number) as [number, number];
const sizeOfLog = (folder: string): number => statSync(join(folder, 'log')).size;
const hasPython = hasProgram('python', 'python3');

describe.runIf(canServeDisks() && hasPython && process.arch === 'x64')('a served disk', () => {
  test.each([false, true])(
    'loses what was written during a sync (traced: %s)',
    async (isTraced) => {
      const node = 'n1' as NodeId;
      await using mounted = await mountedDisk('overlap');
      await using clocks = isTraced ? await processClocks([node]) : undefined;
      await using returns = new SyncReturns();
      const { disk, inside } = mounted;
      if (clocks !== undefined) returns.useTracer(clocks.tracer);
      await returns.serve(disk);
      await disk.slow(1000, true);
      const running = start([...(clocks?.launcher ?? []), ...commandIn(inside)]);
      clocks?.started(node, running.pid!);
      const [before, after] = sizesIn((await running).stdout);
      const { overlap } = await disk.read();
      expect(overlap).toEqual({ syncs: 1, changes: expect.toSatisfy((count) => count > 3) });
      await disk.losePower('data-lost');
      await disk.open();
      expect(sizeOfLog(inside)).toBeGreaterThanOrEqual(before);
      expect(sizeOfLog(inside)).toBeLessThan(after);
    },
  );

  test('lets a process die while the return of its sync is delayed', async () => {
    await using mounted = await mountedDisk('killed');
    await using returns = new SyncReturns();
    await returns.serve(mounted.disk);
    await mounted.disk.slow(4000, true);
    const running = start(commandIn(mounted.inside));
    const isDelayed = async () => (await mounted.disk.read()).overlap!.changes > 0;
    await vi.waitUntil(isDelayed, { timeout: 60_000 });
    running.kill('SIGKILL');
    expect(await running).toMatchObject({ signal: 'SIGKILL', stdout: '' });
  });

  test('completes the sync of a thread that it cannot trace, and says so', async () => {
    await using mounted = await mountedDisk('untraced');
    await using clocks = await processClocks(['n1' as NodeId]);
    await using returns = new SyncReturns();
    returns.useTracer(clocks.tracer);
    await returns.serve(mounted.disk);
    await mounted.disk.slow(50, true);
    expect(await start(commandIn(mounted.inside))).toMatchObject({ exitCode: 0 });
    const { overlap } = await mounted.disk.read();
    expect(overlap).toEqual({ syncs: 0, changes: 0, whyNot: 'dsp may not trace python3' });
  });
});

test.runIf(hasExt4() && hasPython)('ext4 loses what was written during a sync', async () => {
  await using ext4 = await newExt4();
  let isLost = false;
  for (let round = 0; round < 20 && !isLost; round++) {
    const [before, after] = sizesIn((await start(commandIn(ext4.inside))).stdout);
    await using left = await ext4.afterPowerLoss();
    expect(sizeOfLog(left.inside)).toBeGreaterThanOrEqual(before);
    isLost = sizeOfLog(left.inside) < after;
  }
  expect(isLost).toBe(true);
});
