/** Real processes, one of them in a group of its own, as PostgreSQL's backends are. */
import { once } from 'node:events';
import { spawn } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { groupState, groupMembersOf, pausedState, signalLeader, signalNode } from './group.ts';
import { psRows } from './process-table.ts';

const server = `
  const { spawn } = require('node:child_process');
  const backend = spawn(process.execPath, ['-e', 'setInterval(() => {}, 1000)'], { detached: true });
  console.log(backend.pid);
  setInterval(() => {}, 1000);
`;

test.runIf(process.platform === 'linux')(
  'a signal reaches processes that a node has started in groups of their own',
  async () => {
    const leader = spawn(process.execPath, ['-e', server], { detached: true });
    const pid = leader.pid!;
    try {
      const [printed] = (await once(leader.stdout, 'data')) as [Buffer];
      const backend = Number(printed.toString());
      const both = () => [pid, backend].map(groupState);
      expect(new Set(groupMembersOf(pid))).toEqual(new Set([pid, backend]));
      signalNode(pid, 'SIGSTOP');
      await vi.waitUntil(() => both().every((state) => state === 'stopped'));
      signalNode(pid, 'SIGCONT');
      await vi.waitUntil(() => both().every((state) => state === 'running'));
      expect(new Set(signalNode(pid, 'SIGKILL'))).toEqual(new Set([pid, backend]));
      await vi.waitUntil(() => both().every((state) => state === 'gone'));
    } finally {
      signalNode(pid, 'SIGKILL');
    }
  },
);

test.runIf(process.platform === 'linux').each([
  ['reaches a server behind unshare', 'exec unshare --fork "$@"', [7, null]],
  ['does not reach a server behind a shell', '"$@"; exit', [null, 'SIGTERM']],
])('the stop signal %s', async (_, script, exit) => {
  const graceful = `process.on('SIGTERM', () => process.exit(7)); console.log(); process.stdin.resume();`;
  const leader = spawn('sh', ['-c', script, 'sh', process.execPath, '-e', graceful], {
    detached: true,
  });
  onTestFinished(() => void signalNode(leader.pid!, 'SIGKILL'));
  await once(leader.stdout, 'data');
  signalLeader(leader.pid!, 'SIGTERM');
  expect(await once(leader, 'exit')).toEqual(exit);
});

test.runIf(process.platform === 'linux')(
  'a shell that is paused while it starts a command counts as paused',
  async () => {
    const script = 'while :; do /bin/true; done';
    const pid = spawn('sh', ['-c', script], { detached: true, stdio: 'ignore' }).pid!;
    onTestFinished(() => void signalNode(pid, 'SIGKILL'));
    const polling = { interval: 1, timeout: 3000 };
    // Only some pauses fall between `vfork` and `exec`.
    for (let pause = 0; pause < 50; pause++) {
      process.kill(-pid, 'SIGSTOP');
      await expect.poll(() => pausedState(pid), polling).toBe('stopped');
      process.kill(-pid, 'SIGCONT');
      await sleep(2);
    }
  },
  30_000,
);

test('there is nobody to signal in a group that is gone', async () => {
  const child = spawn(process.execPath, ['-e', ''], { detached: true });
  await once(child, 'exit');
  expect(signalNode(child.pid!, 'SIGKILL')).toEqual([]);
});

/** Makes `kill` fail with EPERM for these pids. */
function forbidSignals(...pids: readonly number[]): void {
  const kill = process.kill.bind(process);
  const spy = vi.spyOn(process, 'kill').mockImplementation((pid, signal) => {
    if (pids.includes(pid)) throw Object.assign(new Error('kill EPERM'), { code: 'EPERM' });
    return kill(pid, signal);
  });
  onTestFinished(() => spy.mockRestore());
}

describe('EPERM for a group', () => {
  test.each(['SIGKILL', 'SIGSTOP', 'SIGCONT'] as const)(
    'of zombies, as on macOS, does not fail %s',
    (signal) => {
      const pid = spawn('true', { detached: true, stdio: 'ignore' }).pid!;
      // The child stays a zombie until the event loop runs again.
      while (groupState(pid) !== 'gone') continue;
      forbidSignals(-pid, pid);
      expect(signalNode(pid, signal)).toEqual([pid]);
    },
  );

  test('with a live process is an error', () => {
    const child = spawn('sleep', ['60'], { detached: true, stdio: 'ignore' });
    onTestFinished(() => void child.kill('SIGKILL'));
    forbidSignals(-child.pid!, child.pid!);
    expect(() => signalNode(child.pid!, 'SIGKILL')).toThrow('EPERM');
  });
});

test('the start time from ps does not depend on the time zone', () => {
  onTestFinished(() => void vi.unstubAllEnvs());
  const [east, west] = ['EAST-9', 'WEST+8'].map((zone) => {
    vi.stubEnv('TZ', zone);
    return psRows('-o', 'lstart=', '-p', String(process.pid));
  });
  expect(east).toEqual(west);
});
