/** Real programs that log through a served disk's process. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import {
  canServeDisks,
  type DiskForTests,
  mountedDisk,
} from '../../../../test/support/served-disk.ts';
import { outputTo } from './node-lines.ts';

const line = { call: 'line', files: 'compacting' } as const;

describe.runIf(canServeDisks())('log lines as points', { timeout: 30_000 }, () => {
  let mounted: DiskForTests;
  let logFolder: string;
  beforeEach(async () => {
    mounted = await mountedDisk('lines');
    logFolder = fs.mkdtempSync(join(tmpdir(), 'dsp-lines-'));
  });
  afterEach(async () => {
    await mounted[Symbol.asyncDispose]();
    fs.rmSync(logFolder, { recursive: true });
  });

  /** `$0` is the data folder. */
  async function start(script: string) {
    const mountPoint = join(logFolder, 'output');
    await mounted.disk.watchLines({ logFolder, mountPoint, nodeNames: [] });
    const [file, ...args] = [...mounted.prefix, ...outputTo(mountPoint), 'sh', '-ec', script];
    const child = spawn(file, [...args, mounted.below], { stdio: 'ignore' });
    return { child, exited: once(child, 'exit') };
  }
  const run = async (script: string) =>
    expect(await (await start(script)).exited).toEqual([0, null]);
  const logged = (file = 'stdout.log'): string => fs.readFileSync(join(logFolder, file), 'utf8');
  const kinds = async () => (await mounted.disk.calls()).filter(({ call }) => call === 'line');

  test('lines are counted, and neither use the disk nor feel its faults', async () => {
    await run('echo compacting 1 >&2');
    await mounted.disk.ready();
    await mounted.disk.fill(true);
    await mounted.disk.fail({ of: 'write', lasting: true });
    await run('printf compac >&2; echo ting 2 >/dev/stderr; echo compacting 3 >>/dev/stderr');
    expect(logged('stderr.log')).toBe('compacting 1\ncompacting 2\ncompacting 3\n');
    expect(await kinds()).toMatchObject([{ ...line, count: 2, startCount: 1 }]);
    expect(await mounted.disk.activity()).toMatchObject({ isUsed: false });
  });

  test.for([
    ['', 'before\n10:00:00 compacting\nagain\n'],
    ['>>"$0/server.log"', 'before\nagain\n'],
  ])('a crash stops the writer at its line %s', async ([redirection, expected]) => {
    const frozen = mounted.disk.freezeAt({ ...line, moment: 'after' });
    const { child, exited } = await start(
      `echo before; echo 10:00:00 compacting ${redirection}; echo after`,
    );
    expect(await frozen).toBe(true);
    await sleep(100);
    child.kill('SIGKILL');
    await exited;
    await mounted.disk.endFreeze('power-loss');
    await mounted.disk.open();
    await run('echo again');
    expect(logged()).toBe(expected);
  });

  test('a held writer continues after the release, and others use the disk meanwhile', async () => {
    const held = mounted.disk.holdAt(line);
    const { exited } = await start('echo compacting; echo after');
    expect(await held).toBe(true);
    fs.writeFileSync(join(mounted.inside, 'data'), 'x');
    await sleep(100);
    expect(logged()).toBe('compacting\n');
    await mounted.disk.releaseCalls();
    await exited;
    expect(logged()).toBe('compacting\nafter\n');
  });

  test('records of a journal are not lines', async () => {
    await run(`echo 'set apple red' >"$0/wal.log"; echo '10:00:00 set apple' >"$0/table"`);
    expect(await kinds()).toEqual([]);
  });

  test('a flood is logged in full, and leaves room for other kinds', async () => {
    await run(`seq 50000 | tr 0-9 k-t | sed 's/^/hello dear /'; echo compacting`);
    expect(logged().split('\n')).toHaveLength(50_002);
    const examples = await mounted.disk.lineExamples();
    expect(examples).toHaveLength(33);
    expect(examples[0]!.late).toBe('buffered');
    expect(examples.at(-1)).toEqual({ kind: 'compacting', text: 'compacting' });
  });

  test('a line that reaches the log by another way freezes the disk, and is late', async () => {
    const frozen = mounted.disk.freezeAt({ ...line, moment: 'after' });
    await mounted.disk.watchLines({ logFolder, mountPoint: undefined, nodeNames: [] });
    fs.appendFileSync(join(logFolder, 'stderr.log'), 'compacting\n');
    expect(await frozen).toBe(true);
    expect(await mounted.disk.lineExamples()).toMatchObject([{ late: 'container' }]);
  });
});
