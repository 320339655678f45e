import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { hostname, tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { endedController, unusedPid } from './controller.fixture.ts';
import { controllerState, thisController } from './controller.ts';
import { isOnLocalDisk, thisKernel } from './kernel.ts';
import { removeLeftoverLocks } from './leftovers.ts';
import { releaseUnusedLocks } from './lock.ts';
import { privateEntries, privateFolder } from './private-folder.ts';
import { recordRun, removeRecord } from './run-record.ts';

let folder: string;
beforeEach(() => {
  // Longer than the path of a Unix socket may be.
  folder = mkdtempSync(join(tmpdir(), `dsp-test-${'x'.repeat(110)}`));
  vi.stubEnv('TMPDIR', folder);
});
afterEach(() => {
  vi.unstubAllEnvs();
  rmSync(folder, { recursive: true, force: true });
});

const stateOf = (controller: string) => controllerState(controller, folder);

const inOtherNamespace = (controller: string): string => controller.replace(/\d*$/, '7');

/** A process that holds the lock of a controller with this name. */
async function holderOf(controller: string) {
  const script = `(await import(process.argv[1])).holdLock(process.argv[2]);
    console.log();
    process.stdin.resume();`;
  const module = new URL('lock.ts', import.meta.url).href;
  const holder = spawn(process.execPath, ['--input-type=module', '-e', script, module, controller]);
  onTestFinished(() => void holder.kill('SIGKILL'));
  await once(holder.stdout, 'data');
  return holder;
}

test('a controller runs while it holds its lock, whatever its pid means here', async () => {
  const controller = inOtherNamespace(endedController());
  const holder = await holderOf(controller);
  holder.kill('SIGSTOP');
  removeLeftoverLocks();
  expect(stateOf(controller)).toBe('running');
  holder.kill('SIGKILL');
  await once(holder, 'exit');
  expect(stateOf(controller)).toBe('ended');
  expect(stateOf(thisController())).toBe('running');
  removeLeftoverLocks();
  expect(privateEntries().filter((path) => path.includes(controller))).toEqual([]);
});

test('a copy of a lock proves nothing', () => {
  const controller = inOtherNamespace(endedController());
  execFileSync('mkfifo', [join(privateFolder(), `lock+${controller}+0+1-1`)]);
  expect(stateOf(controller)).toBe('unknown');
});

test('without a lock, only a missing pid in this namespace proves an end', () => {
  const ended = endedController();
  expect(stateOf(ended)).toBe('ended');
  expect(stateOf(ended.replace(/^\d+/, '1'))).toBe('running');
  expect(stateOf(inOtherNamespace(ended))).toBe('unknown');
});

test('a lock is kept as long as a record needs it', () => {
  const record = recordRun('process', 'test', folder);
  releaseUnusedLocks();
  expect(readdirSync(privateFolder())).toHaveLength(2);
  removeRecord(record);
  expect(readdirSync(privateFolder())).toEqual([]);
});

describe.runIf(isOnLocalDisk(tmpdir()))('on a local disk', () => {
  const { machine, pidNamespace } = thisKernel();

  test('a controller of an earlier boot has ended, unlike one of another machine', () => {
    expect(stateOf(`1:0:${machine}:earlier:${pidNamespace}`)).toBe('ended');
    expect(stateOf(`${unusedPid}:0:other:earlier:${pidNamespace}`)).toBe('unknown');
  });

  test('a name in another form proves nothing', () => {
    expect(stateOf(`${unusedPid}:1@${hostname()}:${pidNamespace}`)).toBe('unknown');
  });
});
