import { expect, test } from 'vitest';
import { runSource } from './simulated-program.fixture.ts';

const signalled = (source: string) =>
  runSource(`${source}\nsetTimeout(() => process.kill(process.pid), 10);`, { forMs: 2000 });

const server = "import net from 'node:net'; const server = net.createServer().listen(80);";
const handler = (body: string) => `process.once('SIGTERM', (signal) => { ${body} });`;

test.each([
  ['no handler', server, 'SIGTERM'],
  ['a handler that exits', server + handler('process.exit(3)'), 'exit code 3'],
  ['a handler that throws', server + handler('throw new Error()'), 'exit code 1'],
  [
    'a handler that signals again',
    server + handler('process.kill(process.pid, signal)'),
    'SIGTERM',
  ],
  ['a closed server', server + handler('process.exitCode = 2; server.close()'), 'exit code 2'],
  ['a timer after unref', `setInterval(() => {}, 5).unref();${handler('')}`, 'exit code 0'],
  ['a pending AbortSignal.timeout', handler('AbortSignal.timeout(9000)'), 'exit code 0'],
])('a program with %s ends', async (_, source, how) => {
  expect((await signalled(source)).ends).toEqual([`n1: ${how}`]);
});

test.each([
  ['a server', server + handler('')],
  ['a timer', `setInterval(() => {}, 500);${handler('')}`],
  ['a connection', `${server} net.connect(80);${handler('server.close()')}`],
])('%s keeps it alive', async (_, source) => {
  expect((await signalled(source)).ends).toEqual([]);
});

test('it finishes its writes, and the work of beforeExit, before it ends', async () => {
  const { log } = await signalled(`import { writeFile } from 'node:fs/promises';
    process.once('beforeExit', () => setTimeout(() => console.log('later'), 50));
    process.on('exit', () => console.log('exit'));
    ${handler("void writeFile('/data/a', 'a', { flush: true }).then(() => console.log(signal))")}`);
  expect(log).toEqual(['n1: SIGTERM', 'n1: later', 'n1: exit']);
});

test('a signal to another process is refused', async () => {
  expect((await runSource('process.kill(1)')).refused).toEqual(['process.kill of another process']);
});
