/** Real processes, one of them in a group of its own, as PostgreSQL's backends are. */
import { once } from 'node:events';
import { spawn } from 'node:child_process';
import { expect, test, vi } from 'vitest';
import { groupState, membersOf, signalNode } from './group.ts';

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

test('there is nobody to signal in a group that is gone', async () => {
  const child = spawn(process.execPath, ['-e', ''], { detached: true });
  await once(child, 'exit');
  expect(signalNode(child.pid!, 'SIGKILL')).toEqual([]);
});
