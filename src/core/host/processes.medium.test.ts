import { once } from 'node:events';
import { expect, test } from 'vitest';
import { runSync, startChild } from './processes.ts';

test('a program inherits the environment unless it gets another, and its output is unchanged', () => {
  const print = ['-c', 'echo "$HOME,$OWN"; exit 3'];
  const inherited = runSync('/bin/sh', print);
  expect(inherited).toMatchObject({ exitCode: 3, stdout: `${process.env['HOME'] ?? ''},\n` });
  expect(runSync('/bin/sh', print, { env: { OWN: 'a' } }).stdout).toBe(',a\n');
});

test('a missing program is a result or an event, and is not thrown', async () => {
  expect(runSync('/nowhere', []).cause).toMatchObject({ code: 'ENOENT' });
  const [error] = await once(startChild('/nowhere', [], {}), 'error');
  expect(error).toMatchObject({ code: 'ENOENT' });
});

test('a child exchanges plain messages, as with Node.js alone', async () => {
  const echo = "process.once('message', (message) => process.send(message))";
  const child = startChild(process.execPath, ['-e', echo], {
    stdio: ['ignore', 'ignore', 'ignore'],
    ipc: true,
  });
  const closed = once(child, 'close');
  child.send({ id: 1 });
  expect((await once(child, 'message'))[0]).toEqual({ id: 1 });
  expect(await closed).toEqual([0, null]);
});
