import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { compileClockProgram } from '../../../test/support/clock-programs.ts';
import { hasProgram, isAvailable } from '../../../test/support/needs.ts';
import { nodeIds } from '../../core/model/ids.ts';
import { unguarded } from '../../core/host/confinement.ts';
import { scratchFolder } from '../../core/host/scratch-folder.ts';
import { hostDate } from '../../core/time.ts';
import { startNodeProcess } from '../process/node-process.ts';
import { signalNode } from '../supervisor/group.ts';
import { superviseRun } from '../supervisor/supervisor.ts';
import { type ProcessClocks, processClocks } from './clocks.ts';
import { noClockSkew } from './try.ts';

const node = nodeIds(1)[0]!;
const hourMs = 3_600_000;
const ways = ['condition', 'semaphore', 'sleep', 'timerfd', 'timer', 'queue'];
const onTime = { isOver: 1, isEarly: 0, isDateKept: 1 };

let clocks: ProcessClocks;
let child: ChildProcess;
let lines: AsyncIterator<string, undefined>;

const next = async (): Promise<unknown> => JSON.parse((await lines.next()).value!);

function ask(command: string, ms = 0): Promise<unknown> {
  child.stdin!.write(`${command} ${ms}\n`);
  return next();
}

/** Without the launcher, nothing traces it until `attach`. */
async function start(program: string, launcher = clocks.launcher): Promise<void> {
  const [file, ...args] = [...launcher, program];
  child = spawn(file, args, { detached: true, stdio: ['pipe', 'pipe', 'inherit'] });
  lines = createInterface({ input: child.stdout! })[Symbol.asyncIterator]();
  if (launcher.length > 0) clocks.started(node, child.pid!);
  await next();
}

async function attach(): Promise<void> {
  clocks.started(node, child.pid!);
  await clocks.check();
}

/** Resolves when the waiting thread is in the kernel. */
async function beginWait(way: string, ms: number): Promise<void> {
  await ask(way, ms);
  const tasks = `/proc/${child.pid}/task`;
  const isAsleep = (id: string) => /\) S /.test(readFileSync(`${tasks}/${id}/stat`, 'utf8'));
  await expect.poll(() => readdirSync(tasks).every(isAsleep), { timeout: 10_000 }).toBe(true);
}

/** For each way of reading the date. */
const hoursAhead = async (command = 'read'): Promise<number[]> =>
  ((await ask(command)) as number[]).map(
    (seconds) => Math.round((seconds * 1000 - hostDate().getTime()) / hourMs) + 0,
  );
const all = (hours: number): number[] => Array.from({ length: 6 }, () => hours);

const canRun = hasProgram('compiler', 'cc') && isAvailable('clocks', (await noClockSkew())?.why);

describe.runIf(canRun)('a C program with a skewed clock', { timeout: 30_000 }, () => {
  let folder: ReturnType<typeof scratchFolder>;
  let dates: string;
  beforeAll(() => {
    folder = scratchFolder();
    dates = compileClockProgram('dates', folder.path);
  });
  afterAll(() => folder[Symbol.dispose]());
  beforeEach(async () => void (clocks = await processClocks([node])));
  afterEach(async () => {
    const failure: unknown = clocks.lost.reason;
    // It may not be traced yet.
    (child as ChildProcess | undefined)?.kill('SIGKILL');
    await clocks[Symbol.asyncDispose]();
    expect(failure).toBeUndefined();
  });

  test.each([
    ['ahead', () => clocks.offset(node, hourMs)],
    ['behind', () => clocks.offset(node, -hourMs)],
    ['slow', () => clocks.drift(node, 0.5)],
  ])('waits until a date of its own clock, which is %s', async (_, skew) => {
    await start(dates);
    await skew();
    for (const way of ways) {
      await ask(way, 30);
      expect(await next(), way).toEqual(onTime);
    }
  });

  test('stops waiting when its clock is set past the date, and not before', async () => {
    await start(dates);
    for (const way of ways) {
      await clocks.heal(node);
      await beginWait(way, 2 * hourMs);
      await clocks.offset(node, hourMs);
      expect(await hoursAhead(), way).toEqual(all(1));
      await clocks.offset(node, 3 * hourMs);
      expect(await next(), way).toEqual(onTime);
    }
  });

  test('waits longer when its clock is set back meanwhile, as on a real host', async () => {
    await start(dates);
    for (const [n, way] of ways.entries()) {
      await beginWait(way, 300);
      await clocks.offset(node, -100 * (n + 1));
      expect(await next(), way).toEqual(onTime);
    }
  });

  test('stops waiting when it continues, if its clock was set while it was paused', async () => {
    await start(dates);
    for (const way of ways) {
      await clocks.heal(node);
      await beginWait(way, hourMs);
      signalNode(child.pid!, 'SIGSTOP');
      await clocks.offset(node, 2 * hourMs);
      await clocks.check();
      const state = () => readFileSync(`/proc/${child.pid}/stat`, 'utf8');
      await expect.poll(state, { timeout: 10_000 }).toMatch(/\) t /);
      signalNode(child.pid!, 'SIGCONT');
      expect(await next(), way).toEqual(onTime);
    }
  });

  test('keeps a timer that it has since set to a relative time', async () => {
    await start(dates);
    await ask('disarm', hourMs);
    await clocks.offset(node, 2 * hourMs);
    await clocks.check();
    expect(await ask('left')).toBeGreaterThan(80_000);
  });

  test('passes the skew to a child, and to a program that one of its threads executes', async () => {
    await start(dates);
    await clocks.offset(node, hourMs);
    expect(await hoursAhead('fork')).toEqual(all(1));
    await clocks.offset(node, 2 * hourMs);
    expect(await hoursAhead()).toEqual(all(2));
    await ask('exec');
    expect(await hoursAhead()).toEqual(all(2));
    await ask('condition', 30);
    expect(await next()).toEqual(onTime);
  });

  test('is skewed when it is linked statically', async () => {
    await clocks.offset(node, hourMs);
    await start(compileClockProgram('dates', folder.path, '-static'));
    expect(await hoursAhead()).toEqual(all(1));
    await ask('condition', 30);
    expect(await next()).toEqual(onTime);
  });

  test('is skewed while it is already running and waiting, as in a container', async () => {
    await start(dates, []);
    await beginWait('condition', hourMs);
    await attach();
    expect(await hoursAhead()).toEqual(all(0));
    await clocks.offset(node, 2 * hourMs);
    expect(await next()).toEqual(onTime);
  });

  test('is skewed if the functions of its vDSO are five-byte jumps', async () => {
    await start(dates, []);
    expect(await hoursAhead('jumps')).toEqual(all(0));
    await attach();
    await clocks.offset(node, hourMs);
    expect(await hoursAhead()).toEqual(all(1));
    const { wallMs, trueMs } = await clocks.read(node);
    expect(wallMs - trueMs).toBeCloseTo(hourMs, 0);
  });

  test('counts as running while it waits for the tracer, and as paused after a pause', async () => {
    await using supervisor = superviseRun(folder.path);
    const places = { dataFolder: folder.path, folder: folder.path };
    const address = { host: '127.0.0.1', port: 1, others: {} };
    const command = { node, file: dates, arguments: [], environment: {}, address, ...places };
    const started = startNodeProcess(
      { ...command, confinement: unguarded('tool') },
      supervisor,
      clocks.launcher,
    );
    clocks.started(node, started.pid);
    await clocks.check();
    const tracer = Number(clocks.launcher[1]);
    const stateOf = (pid: number) => () => readFileSync(`/proc/${pid}/stat`, 'utf8');
    process.kill(tracer, 'SIGSTOP');
    await expect.poll(stateOf(tracer), { timeout: 10_000 }).toMatch(/\) T /);
    process.kill(started.pid, 'SIGURG');
    await expect.poll(stateOf(started.pid), { timeout: 10_000 }).toMatch(/\) t /);
    expect(await started.state()).toBe('running');
    process.kill(tracer, 'SIGCONT');
    await started.pause();
    expect(await started.state()).toBe('paused');
    await started.kill();
  });

  test('exits with the tracer, which aborts the run', async () => {
    await using other = await processClocks([node]);
    await start(dates, []);
    other.started(node, child.pid!);
    await other.check();
    process.kill(Number(other.launcher[1]), 'SIGKILL');
    const [ended] = await Promise.all([once(child, 'exit'), once(other.lost, 'abort')]);
    expect(ended).toEqual([null, 'SIGKILL']);
    await expect(other.read(node)).rejects.toMatchObject({ code: 'harness' });
  });
});
