import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { createInterface } from 'node:readline';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { isAvailable } from '../../../test/support/needs.ts';
import { type NodeId, nodeIds } from '../../core/ids.ts';
import { hostDate } from '../../core/time.ts';
import { signalNode } from '../supervisor/group.ts';
import { type ProcessClocks, processClocks } from './clocks.ts';
import { noClockSkew } from './try.ts';

const [n1, n2] = nodeIds(2) as [NodeId, NodeId];

/** Prints its clocks in milliseconds for each line that it reads. */
const program = `require('node:readline').createInterface({ input: process.stdin }).on('line', () =>
  console.log(JSON.stringify([+new Date, Number(process.hrtime.bigint()) / 1e6])))`;

let clocks: ProcessClocks;
let started: ChildProcess[];

interface Reader {
  readonly pid: number;
  /** How far its clocks are ahead, to a millisecond or as long as the question took. */
  ahead(): Promise<{ readonly wallMs: number; readonly monotonicMs: number }>;
}

async function start(node: NodeId, command = [process.execPath, '-e', program]): Promise<Reader> {
  const child = spawn(command[0]!, command.slice(1), {
    detached: true,
    stdio: ['pipe', 'pipe', 'inherit'],
  });
  started.push(child);
  clocks.started(node, child.pid!);
  const lines = createInterface({ input: child.stdout });
  const ahead = async () => {
    const [wallBefore, before] = [hostDate().getTime(), performance.now()];
    child.stdin.write('\n');
    const [line] = (await once(lines, 'line')) as [string];
    const tookMs = performance.now() - before;
    const [wall, monotonic] = JSON.parse(line) as [number, number];
    const late = (aheadMs: number) => (aheadMs >= -1 && aheadMs <= tookMs + 1 ? 0 : aheadMs);
    const monotonicBefore = Number(process.hrtime.bigint()) / 1e6 - tookMs;
    return { wallMs: late(wall - wallBefore), monotonicMs: late(monotonic - monotonicBefore) };
  };
  await ahead();
  clocks.check();
  return { pid: child.pid!, ahead };
}

const correct = { wallMs: 0, monotonicMs: 0 };
const hourMs = 3_600_000;
const anHour = { wallMs: expect.closeTo(hourMs, -4) as number, monotonicMs: 0 };

const canSkew = isAvailable('clocks', (await noClockSkew())?.why);

describe.runIf(canSkew)('the clocks of a program that knows nothing of it', () => {
  beforeEach(() => {
    clocks = processClocks([n1, n2]);
    started = [];
  });
  afterEach(() => {
    clocks[Symbol.dispose]();
    for (const { pid } of started) signalNode(pid!, 'SIGKILL');
  });

  test('are wrong at its node only, and correct again when they are healed', async () => {
    const [wrong, other] = await Promise.all([start(n1), start(n2)]);
    expect(await wrong.ahead()).toEqual(correct);
    await clocks.offset(n1, hourMs);
    expect(await wrong.ahead()).toEqual(anHour);
    expect(await other.ahead()).toEqual(correct);
    await clocks.heal(n1);
    expect(await wrong.ahead()).toEqual(correct);
  });

  test('run at another rate, but not the monotonic one', async () => {
    const reader = await start(n1);
    await clocks.drift(n1, 1_000_000);
    await reader.ahead();
    const { wallMs, monotonicMs } = await reader.ahead();
    expect(wallMs).toBeGreaterThan(1000);
    expect(monotonicMs).toBe(0);
  });

  test('jump ahead and back', async () => {
    const reader = await start(n1);
    await clocks.strobe(n1, hourMs, 5);
    const seen = new Set<boolean>();
    while (seen.size < 2) seen.add((await reader.ahead()).wallMs === 0);
  });

  test('are wrong when a frozen process goes on, and in one that is started later', async () => {
    const frozen = await start(n1);
    signalNode(frozen.pid, 'SIGSTOP');
    await clocks.offset(n1, hourMs);
    signalNode(frozen.pid, 'SIGCONT');
    expect(await frozen.ahead()).toEqual(anHour);
    const command = ['sh', '-c', '"$0" -e "$1"; true', process.execPath, program];
    const child = await start(n1, command);
    expect(await child.ahead()).toEqual(anHour);
  });

  test('are marked as planned while the node is dead, and read back once it runs', async () => {
    await clocks.offset(n1, hourMs);
    const planned = await clocks.read(n1);
    expect(planned.wallMs - planned.trueMs).toBeCloseTo(hourMs, 0);
    expect(planned.isPlanned).toBe(true);
    expect(await (await start(n1)).ahead()).toEqual(anHour);
    expect(await clocks.read(n1)).not.toHaveProperty('isPlanned');
  });

  describe('on a kernel that forbids writes to code through /proc', () => {
    beforeEach(() => {
      const { writeSync } = fs;
      vi.spyOn(fs, 'writeSync').mockImplementation((fd, ...rest) => {
        if (!fs.readlinkSync(`/proc/self/fd/${fd}`).endsWith('/mem')) return writeSync(fd, ...rest);
        throw Object.assign(new Error('EIO: i/o error, write'), { code: 'EIO' });
      });
      syncBuiltinESMExports();
    });
    afterEach(() => {
      vi.restoreAllMocks();
      syncBuiltinESMExports();
    });

    test('are refused, and read as unchanged', async () => {
      await expect(start(n1)).rejects.toMatchObject({
        code: 'environment',
        message: expect.stringContaining('the clock of n1 cannot be changed: the kernel') as string,
        hint: expect.stringContaining('proc_mem.force_override') as string,
      });
      await clocks.offset(n1, hourMs);
      const { wallMs, trueMs } = await clocks.read(n1);
      expect(wallMs - trueMs).toBeCloseTo(0, 0);
    });

    test('are reported as impossible to skew, with the kernel setting', async () => {
      expect((await noClockSkew())?.remedy).toContain('proc_mem.force_override=always');
    });
  });
});
