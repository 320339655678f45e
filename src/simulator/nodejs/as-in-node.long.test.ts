/** Small programs that print the same in the simulator and in Node.js itself. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterAll, expect, test } from 'vitest';
import { runProgram } from './simulated-program.fixture.ts';

const folder = mkdtempSync(join(tmpdir(), 'dsp-as-in-node-'));
afterAll(() => rmSync(folder, { recursive: true }));

const programs: Readonly<Record<string, string>> = {
  timers: `
    import { promisify } from 'node:util';
    import { setTimeout as wait } from 'node:timers/promises';
    setImmediate(() => console.log('immediate'));
    process.nextTick(() => console.log('tick'));
    Promise.resolve().then(() => console.log('promise'));
    clearTimeout(setTimeout(() => console.log('never'), 5));
    clearTimeout(Number(setTimeout(() => console.log('never by its number'), 5)));
    console.log(await wait(10, 'waited'), await promisify(setTimeout)(1, 'promisified'));
    const signal = AbortSignal.timeout(5);
    await wait(50, undefined, { signal }).catch(({ name, code, cause }) => console.log(name, code, cause.name));
    let times = 0;
    await new Promise((done) => {
      const timer = setInterval(() => {
        times += 1;
        if (times === 3) done(clearInterval(timer));
      }, 2);
    });
    console.log(times, 'times');
    await new Promise((done) => setTimeout((...given) => done(console.log('last', ...given)), 1, 1, 'two'));
    try { setTimeout('text'); } catch (error) { console.log(error.code); }`,
  'the request that is served': `
    import { AsyncLocalStorage } from 'node:async_hooks';
    const request = new AsyncLocalStorage();
    for (const id of [1, 2])
      request.run(id, () => {
        setTimeout(() => console.log('after', id, request.getStore()), id * 5);
        setImmediate(() => console.log('at once', request.getStore()));
      });`,
  dates: `
    class Day extends Date { name() { return 'day ' + this.getUTCDate(); } }
    const day = new Day('2020-02-03');
    console.log(day.name(), day instanceof Date, new Date() instanceof Date, new Date(5).getTime());
    console.log(typeof Date(), Date.UTC(2020, 1), Date.parse('2020-01-01'), Date.length);
    console.log(typeof performance.now(), Math.max(1, 2));`,
  fetch: `
    import { createServer } from 'node:http';
    const server = createServer(async (request, response) => {
      const body = (await request.toArray()).join('');
      if (request.url === '/moved') return response.writeHead(302, { location: '/new' }).end();
      if (request.url === '/missing') return response.writeHead(404).end('no such page');
      if (request.url === '/slow') return;
      if (request.url === '/torn') return response.write('half', () => response.destroy());
      const { 'content-type': type, 'x-own': own } = request.headers;
      response.end(JSON.stringify({ method: request.method, url: request.url, type, own, body }));
    });
    await new Promise((listening) => server.listen(0, listening));
    const base = 'http://127.0.0.1:' + server.address().port;
    console.log(await (await fetch(base + '/new', { method: 'POST', body: 'x', headers: { 'x-own': '1' } })).json());
    console.log(await (await fetch(new URL('/?q=1', base), { method: 'put', body: new URLSearchParams({ a: 'b c' }) })).json());
    const moved = await fetch(base + '/moved');
    console.log(moved.redirected, moved.url.replace(base, ''), moved.ok, (await moved.json()).url);
    const missing = await fetch(new Request(base + '/missing'));
    console.log(missing.status, missing.statusText, missing.ok, missing.bodyUsed, await missing.text(), missing.bodyUsed);
    await missing.text().catch((error) => console.log(error.name, error.message));
    await fetch(base + '/slow', { signal: AbortSignal.timeout(30) }).catch((error) => console.log(error.name, error.message));
    await fetch(base + '/torn').then((torn) => torn.text()).catch((error) => console.log(error.name, error.message));
    server.closeAllConnections();
    await new Promise((closed) => server.close(closed));
    await fetch(base).catch(({ name, message, cause }) => console.log(name, message, cause.code, cause.syscall));`,
  sockets: `
    import { connect, createServer } from 'node:net';
    const server = createServer((socket) => {
      socket.write('hello ');
      socket.on('data', (data) => socket.write(String(data).toUpperCase()));
      socket.on('end', () => console.log('the client has ended'));
    });
    server.listen(0, () => {
      const { port } = server.address();
      const socket = connect(port, '127.0.0.1', () => socket.write('world'));
      let text = '';
      socket.setEncoding('utf8').on('data', (data) => {
        text += data;
        if (text === 'hello WORLD') socket.end();
      });
      socket.on('close', (failed) => {
        console.log(text, failed, socket.bytesRead, socket.bytesWritten, socket.destroyed);
        server.close(() => console.log('closed', server.listening));
      });
    });
    connect(1, '127.0.0.1').on('error', ({ code, syscall, port }) => console.log(code, syscall, port));
    server.on('listening', () =>
      createServer().on('error', ({ code }) => console.log(code)).listen(server.address().port));`,
  'where the program is': `
    import { basename } from 'node:path';
    import { fileURLToPath } from 'node:url';
    const __filename = fileURLToPath(import.meta.url);
    console.log(basename(__filename), basename(import.meta.filename), import.meta.dirname.length > 1);
    console.log("import.meta in a text", basename(process.argv[1]));
    await import('node:os').then(({ EOL }) => console.log(JSON.stringify(EOL)));
    await import('not-installed').catch(({ code }) => console.log(typeof code));`,
  'a thrown error': `
    process.on('exit', (status) => console.log('exit', status));
    setTimeout(() => { throw new TypeError('no such key'); }, 1);
    setTimeout(() => console.log('never'), 50);`,
};

test.each(Object.keys(programs))('%s', async (name) => {
  const file = join(folder, `${name.replaceAll(' ', '-')}.mjs`);
  writeFileSync(file, programs[name]!);
  const real = await execa(process.execPath, [file], { reject: false });
  const { log, refused } = await runProgram(file);
  expect(refused).toEqual([]);
  const printed = log.map((line) => line.replace(/^n1: /, ''));
  const isOfError = (line: string): boolean => /^(Uncaught|    at) /.test(line);
  expect(printed.filter((line) => !isOfError(line))).toEqual(real.stdout.split('\n'));
  expect(printed.some(isOfError)).toBe(real.exitCode !== 0);
});
