/** Real processes, one of them in a group of its own, as PostgreSQL's backends are. */
import { once } from 'node:events';
import { spawn } from 'node:child_process';
import { expect, onTestFinished, test, vi } from 'vitest';
import { groupState, membersOf, signalLeader, signalNode } from './group.ts';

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
      expect(new Set(membersOf(pid))).toEqual(new Set([pid, backend]));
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

test('there is nobody to signal in a group that is gone', async () => {
  const child = spawn(process.execPath, ['-e', ''], { detached: true });
  await once(child, 'exit');
  expect(signalNode(child.pid!, 'SIGKILL')).toEqual([]);
});
