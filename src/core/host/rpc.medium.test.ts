import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { TestApi } from './rpc.fixture.ts';
import { connectChild, remote } from './rpc.ts';

function start(mode = 'concurrent', file = process.execPath) {
  const child = spawn(file, [join(import.meta.dirname, 'rpc.fixture.ts'), mode], {
    stdio: ['ignore', 'ignore', 'inherit', 'ipc'],
  });
  const client = connectChild<TestApi>(child, {
    failed: (message) => new Error(`failed: ${message}`),
    exited: (how) => new Error(`exited: ${how}`),
  });
  return { ...client, child };
}

test('matches results and errors to their calls, in any order', async () => {
  await using helper = start();
  const waiting = helper.api.wait();
  await expect(helper.api.fail('no space')).rejects.toThrow('failed: no space');
  await expect(helper.api.fail('')).rejects.toThrow('failed: ');
  expect(await helper.api.increment()).toBe(1);
  await helper.api.release('done');
  expect(await waiting).toBe('done');
});

test('runs one call at a time with a mutex', async () => {
  await using helper = start('serial');
  expect(await Promise.all([1, 2, 3].map(() => helper.api.increment()))).toEqual([1, 2, 3]);
});

test('rejects pending and later calls when the helper exits', async () => {
  await using helper = start();
  const rejected = { status: 'rejected', reason: new Error('exited: exit code 3') };
  const outcomes = await Promise.allSettled([helper.api.wait(), helper.api.exit(3)]);
  expect(outcomes).toEqual([rejected, rejected]);
  await expect(helper.api.increment()).rejects.toBe(helper.lost.signal.reason);
});

test('rejects calls when the helper cannot start', async () => {
  await using helper = start('concurrent', 'dsp-no-such-program');
  await expect(helper.api.wait()).rejects.toThrow(/^exited: .*ENOENT/);
});

test('keeps the reason of an abort after disposal has killed the helper', async () => {
  await using helper = start();
  const waiting = helper.api.wait();
  helper.lost.abort(new Error('aborted'));
  await expect(waiting).rejects.toThrow('aborted');
  await helper[Symbol.asyncDispose]();
  expect(helper.child.signalCode).toBe('SIGKILL');
  await expect(helper.api.wait()).rejects.toThrow('aborted');
});

test.each([
  ['while', 'concurrent'],
  ['before', 'late'],
])('the helper exits if its parent disconnects %s it serves', async (_, mode) => {
  const { child } = start(mode);
  await once(child, 'message');
  child.disconnect();
  expect(await once(child, 'exit')).toEqual([0, null]);
});

test('a remote can be the result of a promise', async () => {
  const api = await Promise.resolve(remote<TestApi>(async (request) => request));
  await expect(api.release('x')).resolves.toEqual({ method: 'release', args: ['x'] });
});
