/** Wrong programs that pass in an orderly world, and their correct twins. */
import { describe, expect, test } from 'vitest';
import { type ProgramOptions, runSource } from './simulated-program.fixture.ts';

const exchange = (serve: string, send: string): string => `
  import net from 'node:net';
  import { createInterface } from 'node:readline';
  import { setTimeout as sleep } from 'node:timers/promises';
  const server = net.createServer((socket) => { ${serve}; }).listen(80).unref();
  const client = net.connect(80);
  await sleep(5);
  for (let n = 0; n < 30; n++) { ${send}; }
  client.end();`;

const unframed = "socket.on('data', (data) => JSON.parse(data))";
const framed = "createInterface(socket).on('line', (line) => JSON.parse(line))";
const together = "client.write(JSON.stringify({ n }) + '\\n')";
const apart = `${together}; await sleep(10)`;

const endOf = async (source: string, options?: ProgramOptions) =>
  (await runSource(source, options)).ends[0];

describe('a server without message framing', () => {
  test.each([
    ['merged writes', together, 0],
    ['split reads', apart, 0.2],
  ])('crashes on %s, and one with framing does not', async (_, send, splitShare) => {
    expect(await endOf(exchange(unframed, send), { splitShare })).toBe('n1: exit code 1');
    expect(await endOf(exchange(framed, send), { splitShare })).toBe('n1: exit code 0');
  });
});

test('concurrent appends end in an order that depends on the seed', async () => {
  const source = `
    import fs from 'node:fs/promises';
    await Promise.all([...'abcdef'].map((letter) => fs.appendFile('/data/log', letter)));
    console.log(await fs.readFile('/data/log', 'utf8'));`;
  const logOf = async (options: ProgramOptions) => (await runSource(source, options)).log[0];
  expect(await logOf({ seed: 1 })).toBe(await logOf({ seed: 1 }));
  expect(await logOf({ seed: 1 })).not.toBe(await logOf({ seed: 2 }));
});

test('a reply leaves only after a busy wait', async () => {
  const { log } = await runSource(
    `
    import net from 'node:net';
    if (process.env.NODE === 'n1')
      net.createServer((socket) => {
        const end = Date.now() + 20;
        while (Date.now() < end);
        socket.end(String(end));
      }).listen(80);
    else net.connect(80, 'n1').on('data', (end) => console.log(Date.now() >= Number(end)));`,
    { nodes: 2 },
  );
  expect(log).toEqual(['n2: true']);
});

test.each([
  ['process.exitCode = 3', 3],
  ['await new Promise(() => {})', 13],
  ['setInterval(() => {}, 1).unref()', 0],
])('with nothing left to wait for, %s ends with %i', async (source, status) => {
  expect(await endOf(source)).toBe(`n1: exit code ${status}`);
});

test('without a file delay, concurrent calls end in the order of their start', async () => {
  const source = `import { stat } from 'node:fs'; const order = [];
    for (let n = 0; n < 8; n++) stat('/data', () => order.push(n));
    process.on('exit', () => console.log(order.join('')));`;
  expect((await runSource(source)).log).not.toEqual(['n1: 01234567']);
  expect((await runSource(source, { fileDelayMs: 0 })).log).toEqual(['n1: 01234567']);
});
