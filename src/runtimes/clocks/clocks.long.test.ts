import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { isAvailable } from '../../../test/support/needs.ts';
import { type NodeId, nodeIds } from '../../core/model/ids.ts';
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
  const [file, ...args] = [...clocks.launcher, ...command];
  const child = spawn(file!, args, {
    detached: true,
    stdio: ['pipe', 'pipe', 'inherit'],
  });
  started.push(child);
  clocks.started(node, child.pid!);
  const lines = createInterface({ input: child.stdout });
  const ahead = async () => {
    const wallBefore = hostDate().getTime();
    const before = performance.now();
    child.stdin.write('\n');
    const [line] = (await once(lines, 'line')) as [string];
    const tookMs = performance.now() - before;
    const [wall, monotonic] = JSON.parse(line) as [number, number];
    const late = (aheadMs: number) => (aheadMs >= -1 && aheadMs <= tookMs + 1 ? 0 : aheadMs);
    const monotonicBefore = Number(process.hrtime.bigint()) / 1e6 - tookMs;
    return { wallMs: late(wall - wallBefore), monotonicMs: late(monotonic - monotonicBefore) };
  };
  await ahead();
  await clocks.check();
  return { pid: child.pid!, ahead };
}

const correct = { wallMs: 0, monotonicMs: 0 };
const hourMs = 3_600_000;
const anHour = { wallMs: expect.closeTo(hourMs, -4) as number, monotonicMs: 0 };

const canSkew = isAvailable('clocks', (await noClockSkew())?.why);

describe.runIf(canSkew)('the clocks of an unmodified program', () => {
  beforeEach(async () => {
    clocks = await processClocks([n1, n2]);
    started = [];
  });
  afterEach(async () => {
    await clocks[Symbol.asyncDispose]();
    for (const { pid } of started) signalNode(pid!, 'SIGKILL');
  });

  test('are skewed only at its node, and correct again after healing', async () => {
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

  test('are skewed when a paused process resumes, and in one that is started later', async () => {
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

  test('are left alone in all processes if a container has ended, and has the pid 0', async () => {
    clocks.started(n1, 0);
    expect(await clocks.read(n1)).toHaveProperty('isPlanned');
  });

  test('are not given to a command that does not exist, which exits with 127', async () => {
    const [file, ...args] = [...clocks.launcher, 'no-such-program'];
    const child = spawn(file, args, { detached: true });
    clocks.started(n1, child.pid!);
    const [said, ended] = await Promise.all([child.stderr.toArray(), once(child, 'exit')]);
    expect([said.join(''), ended[0]]).toEqual(['cannot execute no-such-program\n', 127]);
  });
});
