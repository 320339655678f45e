/** Sessions on a pool of real processes. */
import { once } from 'node:events';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { classify } from '../../core/model/error-registry.ts';
import { groupState } from '../../runtimes/supervisor/group.ts';
import type { ProgramSession } from './client-program.ts';
import { poolOf, who } from './pool.fixture.ts';
import type { PoolSpec } from './pool.ts';

const waiting = { timeout: 100_000 };
const never = new AbortController().signal;

async function started(spec?: Partial<PoolSpec>) {
  const made = poolOf('', spec);
  await made.pool.start(never);
  return made;
}

const reply = (session: ProgramSession, result: object) =>
  session.call('reply', JSON.stringify(result)).catch(classify);

test('sends arguments without the signal, and has only the offered calls', async () => {
  const session = await (await started()).open();
  const long = 'ü€\n'.repeat(100_000);
  expect(await session.call('echo', 1, [null], long, never)).toEqual([1, [null], long]);
  expect(await session.get('a', never)).toBe('a');
  expect(session['compare-and-set']).toBeUndefined();
});

test('an error ends the session, unless its result says that it is open', async () => {
  const session = await (await started()).open();
  const aborted = { type: 'fail', error: '40001' };
  expect(await reply(session, { ...aborted, isOpen: true, answeredBy: 'n2' })).toEqual(aborted);
  expect(session).toMatchObject({ isOpen: true, answeredBy: 'n2' });
  const lost = { type: 'info', error: 'reset' };
  expect(await reply(session, { ...lost, isOpen: true })).toEqual(lost);
  expect(session.isOpen).toBe(false);
});

test('reuses a process after a close and after a failed connect', async () => {
  const { pool, open } = await started({ overdueMs: 200_000 });
  const isBack = () => vi.waitUntil(() => pool.idleCount >= 2, waiting);
  const first = await open();
  const { pid } = await who(first);
  first.close!();
  await isBack();
  await expect(open('down')).rejects.toThrow('refused');
  await isBack();
  expect(await who(await open())).toMatchObject({ pid, connects: 3 });
  await expect(who(first).catch(classify)).resolves.toMatchObject({ type: 'info' });
});

test('a late result reaches no session, and frees its process', async () => {
  const { pool, folder, open } = await started();
  const first = await open();
  const { pid } = await who(first);
  const late = first.call('wait-for', 'go').catch(classify);
  first.close!();
  expect(await late).toEqual({ type: 'info', error: 'timeout' });
  expect((await who(await open())).pid).not.toBe(pid);
  await vi.waitUntil(() => pool.idleCount === 1, waiting);
  writeFileSync(join(folder, 'go'), '');
  await vi.waitUntil(() => pool.idleCount === 2, waiting);
  expect(await who(await open())).toMatchObject({ pid, connects: 2 });
});

test('kills a process that stays in its call, with its children, and goes on', async () => {
  const { pool, folder, said, open } = await started({ operationTimeoutMs: 1 });
  const session = await open();
  const { pid } = await who(session);
  session.call('hang', 'child').catch(() => {});
  const file = join(folder, 'child');
  const child = await vi.waitUntil(() => existsSync(file) && +readFileSync(file, 'utf8'), waiting);
  session.close!();
  await vi.waitUntil(() => [pid, child].every((each) => groupState(each) === 'gone'), waiting);
  expect(said).toEqual([expect.stringContaining('"call":"hang"')]);
  expect((await who(await open())).pid).not.toBe(pid);
  expect(pool.failed.aborted).toBe(false);
});

test('takes back a process that hangs in connect', async () => {
  const { said, open } = await started({ operationTimeoutMs: 1 });
  await expect(open('stuck', 10)).rejects.toMatchObject({ code: 'timeout' });
  await vi.waitUntil(() => said.some((line) => line.includes('"call":"connect"')), waiting);
});

test.each([
  ['logs', /wrote starting up in reply to {"id":1,"call":"init","args":\[\]}: expected one line/],
  [
    'throws',
    /exited with code 1 before it responded to .*"init".*, after logging "Error: no driver"/,
  ],
  ['refuses', /responded to init with .*"unknown call"}: expected "type":"ok"/],
  ['quits', /exited with code 0 before it responded to .*"close"/],
])('a program that %s does not start', async (mode, message) => {
  await expect(poolOf(mode).pool.start(never)).rejects.toThrow(message);
});

test('a script whose interpreter is missing does not start', async () => {
  const { pool, folder } = poolOf('', { command: ['./client'] });
  writeFileSync(join(folder, 'client'), '#!/no/such/python\n', { mode: 0o755 });
  await expect(pool.start(never)).rejects.toThrow('the client `./client` cannot be started');
});

test('a program that never answers does not start', async () => {
  await expect(poolOf('silent', { readyTimeoutMs: 10 }).pool.start(never)).rejects.toThrow(
    'did not respond to {"id":1,"call":"init","args":[]} within 10 ms: expected the line {"id":1,"type":"ok"}',
  );
});

test.each<[string, (session: ProgramSession) => Promise<unknown>, RegExp]>([
  ['an exit', (s) => s.call('exit'), /exited with code 3 before it responded to .*"exit"/],
  ['a log line', (s) => s.call('log', '\u001b[1mhi'), /wrote \\u{1b}\[1mhi in reply to/],
  ['a numeral for a number', (s) => s.get('3', never), /"value":"3".*3 and "3" differ/],
  ['a reserved name', (s) => s.call('close'), /expected a name other than init, connect, close/],
  [
    'a call without a result',
    (s) => Promise.all([s.call('skip'), s.close!()]),
    /wrote {"id":5,"type":"ok"} in reply to {"id":4,"call":"skip".*expected "id":4/,
  ],
])('%s ends the run', async (_, act, message) => {
  const { pool, open } = await started();
  const failed = once(pool.failed, 'abort');
  act(await open()).catch(() => {});
  await failed;
  expect((pool.failed.reason as Error).message).toMatch(message);
});

test('a numeral may be read once one was written', async () => {
  const session = await (await started()).open();
  await session.put('a', '3', never);
  expect(await session.get('3', never)).toBe('3');
});
