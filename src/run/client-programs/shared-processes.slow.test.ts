/** Sessions that share a real process. */
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { classify } from '../../core/model/error-registry.ts';
import { groupState } from '../../runtimes/supervisor/group.ts';
import { poolOf, type ScriptedPool, who } from './pool.fixture.ts';
import type { PoolSpec } from './pool.ts';

const waiting = { timeout: 100_000 };

async function started(spec?: Partial<PoolSpec>): Promise<ScriptedPool> {
  const scripted = poolOf('shared', { sessions: 3, ...spec });
  await scripted.pool.start(new AbortController().signal);
  return scripted;
}

async function abandonCall({ open }: ScriptedPool, call: string): Promise<unknown> {
  const session = await open();
  const outcome = session.call(call, 'go').catch(classify);
  session.close!();
  return outcome;
}

test('one process serves every session, and a slow call delays no other', async () => {
  const { pool, folder, open } = await started();
  const slow = await open('a');
  const late = slow.call('wait-for', 'go');
  expect(await who(await open('b'))).toMatchObject({ connected: { host: 'b' } });
  writeFileSync(join(folder, 'go'), '');
  expect(await late).toBe('late');
  expect(await who(slow)).toMatchObject({ connected: { host: 'a' } });
  expect(pool.processCount).toBe(1);
});

test('an abandoned call is info, and its late result reaches no other call', async () => {
  const scripted = await started();
  expect(await abandonCall(scripted, 'wait-for')).toEqual({ type: 'info', error: 'timeout' });
  const next = await scripted.open();
  const unanswered = next.call('skip').catch(classify);
  writeFileSync(join(scripted.folder, 'go'), '');
  await vi.waitUntil(async () => (await who(next)).waits === 0, waiting);
  expect(scripted.pool.idleCount).toBe(3);
  next.close!();
  expect(await unanswered).toEqual({ type: 'info', error: 'timeout' });
  expect(scripted.pool.failed.aborted).toBe(false);
});

test('a process with too many hung sessions is replaced, and serves its open ones', async () => {
  const scripted = await started();
  const healthy = await scripted.open();
  const { pid } = await who(healthy);
  for (let count = 0; count < 103; count++) await abandonCall(scripted, 'wait-for');
  await vi.waitUntil(async () => {
    const session = await scripted.open();
    const served = await who(session);
    session.close!();
    return served.pid !== pid;
  }, waiting);
  expect(scripted.said).toEqual([expect.stringContaining('103 closed sessions hang')]);
  expect(await who(healthy)).toMatchObject({ pid });
  healthy.close!();
  await vi.waitUntil(() => groupState(pid) === 'gone', waiting);
  expect(scripted.pool.failed.aborted).toBe(false);
});

test('a process whose abandoned calls return is kept', async () => {
  const scripted = await started();
  for (let count = 0; count < 200; count++) await abandonCall(scripted, 'echo');
  expect(scripted.said).toEqual([]);
});

test('a call that blocks the whole process makes clients wait, and then ends the run', async () => {
  const scripted = await started({ readyTimeoutMs: 8000 });
  const { pool } = scripted;
  await abandonCall(scripted, 'hang');
  expect(pool.idleCount).toBe(0);
  await once(pool.failed, 'abort');
  expect((pool.failed.reason as Error).message).toMatch(/"hang".*expected it to serve other/);
});

test.each([
  ['{"id":3}', /expected the "id" of a request that has had no result yet/],
  ['{"shared":true}', /expected "shared" only in the result of init/],
  ['{"type":"done"}', /in reply to {"id":5,"call":"reply","session":1,/],
])('a result with %s ends the run', async (fields, message) => {
  const { pool, open } = await started();
  const session = await open();
  void session.call('skip');
  void session.call('reply', fields);
  await once(pool.failed, 'abort');
  expect((pool.failed.reason as Error).message).toMatch(message);
});
