import { expect, test } from 'vitest';
import { runSource } from './simulated-program.fixture.ts';

test('a program that ends while it closes its connections leaves Node.js’s parsers usable', async () => {
  const source = `
    import { once } from 'node:events';
    import { createServer } from 'node:http';
    const server = createServer((_, answer) => answer.end('answered'));
    await once(server.listen(80), 'listening');
    console.log(await (await fetch('http://n1')).text());
    server.closeAllConnections();
    process.exit();`;
  const first = await runSource(source);
  expect(first).toMatchObject({ log: ['n1: answered'], ends: ['n1: exit code 0'] });
  expect(await runSource(source)).toEqual(first);
});
