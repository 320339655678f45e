import { expect, test } from 'vitest';
import { hasCalled } from '../../core/model/observed-start.ts';
import { serversAmong } from './servers.ts';
import { logOf, sampleTrace } from './trace.fixture.ts';

const { runs } = logOf([sampleTrace]);

test("a program has its forks' and threads' calls, also those before its parent's line", () => {
  expect(runs.map(({ program }) => program)).toEqual(['/bin/sh', '/p/run/kv', '/bin/cli']);
  expect(runs[1]).toMatchObject({
    parent: runs[0],
    words: ['./kv', '--name', 'é ) = 1'],
    folder: '/p/run',
    pids: new Set([12]),
    madeFolders: new Set(['/p/run/data']),
    written: new Set(['/p/run/data/wal']),
    synced: new Set(['/p/run/data/wal']),
    read: new Set(),
  });
  expect(runs[1]!.environment.get('B')).toBe('x=y');
  expect(runs[2]).toMatchObject({ input: 'hi\n', status: 'SIGTERM' });
});

test('a trace may arrive in pieces of any size', () => {
  expect(logOf(sampleTrace.match(/[^]{1,7}/g)!).runs).toEqual(runs);
});

test('a server is a program whose socket is still open', () => {
  expect(serversAmong(runs, new Map())).toEqual([]);
  const [server] = serversAmong(runs, new Map([['77', 'tcp']]));
  expect(server).toMatchObject({ run: runs[1], isDaemon: true, ports: [{ port: 8001 }] });
  expect(runs.map((run) => hasCalled(run, server!))).toEqual([false, false, true]);
});
