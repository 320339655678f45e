/** dsp as most people start it, by `npx`: it ends with that, and only with that. */
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';
import { execa } from 'execa';
import { expect, test, vi } from 'vitest';
import { groupState, groupMembersOf } from '../../src/runtimes/supervisor/group.ts';
import { launcher } from '../support/dsp.ts';

const checkout = fileURLToPath(new URL('../..', import.meta.url));
const waiting = { timeout: 30_000, interval: 50 };

/**
 * Starts a command in a process group of its own; resolves with all its processes once dsp serves.
 */
async function serving(command: string, args: readonly string[], env = {}) {
  const started = execa(command, args, {
    cwd: checkout,
    detached: true,
    reject: false,
    env,
  });
  const [line] = await once(started.stdout, 'data');
  expect(String(line)).toContain('http://127.0.0.1:');
  return { started, processes: groupMembersOf(started.pid!) };
}

const running = (processes: readonly number[]) =>
  processes.filter((pid) => groupState(pid) !== 'gone');

test.each(['SIGTERM', 'SIGKILL', 'SIGHUP'] as const)('%s to npx alone ends dsp', async (signal) => {
  const { started, processes } = await serving('npx', ['dsp', 'toxiproxy', '--port', '0']);
  expect(processes.length).toBeGreaterThan(1);
  started.kill(signal);
  await vi.waitUntil(() => running(processes).length === 0, waiting);
});

test('a shell that ends leaves the dsp that it has started in the background', async () => {
  const script = '"$0" "$1" toxiproxy --port 0 & read line';
  const env = { npm_config_user_agent: undefined };
  const { started, processes } = await serving(
    'sh',
    ['-c', script, process.execPath, launcher],
    env,
  );
  started.stdin.end();
  await vi.waitUntil(() => groupState(started.pid!) === 'gone', waiting);
  await new Promise((resolve) => setTimeout(resolve, 1500));
  const [dsp, ...others] = running(processes);
  expect(others).toEqual([]);
  process.kill(dsp!);
  await vi.waitUntil(() => running(processes).length === 0, waiting);
});
