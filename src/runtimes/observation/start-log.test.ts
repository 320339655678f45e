import { expect, test } from 'vitest';
import { hasCalled } from '../../core/model/observed-start.ts';
import { serversAmong } from './servers.ts';
import { logOf, sampleTrace, traceOf, unusualTrace } from './trace.fixture.ts';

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

test('every other kind of line is understood, and a call without a result has no effect', () => {
  const [launcher, server, tool, ...more] = logOf([unusualTrace]).runs;
  expect(more).toEqual([]);
  expect(launcher).toMatchObject({ pids: new Set(), read: new Set() });
  expect(server).toMatchObject({
    parent: launcher,
    words: ['kv', '8001'],
    read: new Set(['/p/gone']),
    unmoved: new Set(['/p/old']),
    wantedPorts: new Set([8001]),
    bound: [],
    output: 'oh no',
    status: 'SIGABRT',
  });
  expect(tool).toMatchObject({ program: '/bin/tool', madeFolders: new Set(), status: undefined });
});

test('a thread may also execute a program while another line interrupts it', () => {
  const trace = unusualTrace.replace('<pid changed to 20 ...>', '<unfinished ...>');
  expect(logOf([trace]).runs.map(({ words }) => words[0])).toEqual(['launch', 'kv', 'tool']);
});

test("a file's content is the host's only until the script replaces it", () => {
  const trace = traceOf(`\
10 execve("/bin/sh", ["sh"], []) = 0
10 openat(AT_FDCWD</p>, "edited", O_RDONLY) = 3</p/edited>
10 openat(AT_FDCWD</p>, "edited", O_WRONLY|O_TRUNC) = 3</p/edited>
10 openat(AT_FDCWD</p>, "made", O_WRONLY|O_TRUNC) = 3</p/made>
10 openat(AT_FDCWD</p>, "made", O_RDONLY) = 3</p/made>
10 link("linked", "a") = 0
10 rename("moved", "b") = 0
10 openat(AT_FDCWD</p>, "b", O_RDONLY) = 3</p/b>
`);
  expect([...logOf([trace]).originals]).toEqual(['/bin/sh', '/p/edited', '/p/linked', '/p/moved']);
});
