/**
 * CPU time of dsp's process for a call to a client program, beside a `connect` that calls an HTTP
 * wrapper: `node bench/client-programs.ts [CALLS]`. Both answer at once, from a separate process.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { Agent, request } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import type { ProgramSession } from '../src/run/client-programs/client-program.ts';
import { ClientPool } from '../src/run/client-programs/pool.ts';
import { connectThrough } from '../src/run/client-programs/session.ts';
import type { NodeId } from '../src/core/model/ids.ts';

type Get = (key: string, signal: AbortSignal) => Promise<unknown>;

const calls = Number(process.argv[2] ?? 20_000);
const sessionsMax = 10;

const program = `readline.createInterface({ input: process.stdin }).on('line', (line) =>
  fs.writeSync(1, JSON.stringify({ id: JSON.parse(line).id, type: 'ok', value: 3 }) + '\\n'))`;
const wrapper = `const server = http.createServer((asked, reply) =>
  asked.resume().on('end', () => reply.end('3'))
).listen(0, '127.0.0.1', () => console.log(String(server.address().port)));
server.keepAliveTimeout = 0;
process.stdin.resume().on('end', () => process.exit())`;

await using resources = new AsyncDisposableStack();
const folder = mkdtempSync(join(tmpdir(), 'dsp-bench-'));
resources.defer(() => rmSync(folder, { recursive: true }));
const pool = resources.use(
  new ClientPool({
    command: [process.execPath, '-e', program],
    workingFolder: folder,
    folder,
    nodes: [],
    sessions: sessionsMax,
    operationTimeoutMs: 10_000,
    readyTimeoutMs: 60_000,
    log: console.error,
  }),
);
await pool.start(new AbortController().signal);
const server = resources.use(spawn(process.execPath, ['-e', wrapper]));
const url = `http://127.0.0.1:${Number(String(await once(server.stdout, 'data')))}/`;

const connect = connectThrough(pool, ['get'], 10_000);
const context = { client: 'bench', node: 'n1' as NodeId, nodes: {}, options: {} };
const sessions: ProgramSession[] = [];
while (sessions.length < sessionsMax)
  sessions.push((await connect({ host: '', port: 0, others: {} }, context)) as ProgramSession);

const agent = new Agent({ keepAlive: true });
const bodyOf = (key: string): string => JSON.stringify({ call: 'get', key });
const ways: Readonly<Record<string, (session: number) => Get>> = {
  'client program': (session) => (key, signal) => sessions[session]!.get(key, signal),
  'HTTP wrapper, node:http': () => (key, signal) =>
    new Promise((resolve, reject) => {
      request(url, { method: 'POST', agent, signal }, (reply) => resolve(json(reply)))
        .on('error', reject)
        .end(bodyOf(key));
    }),
  'HTTP wrapper, fetch': () => async (key, signal) =>
    (await fetch(url, { method: 'POST', body: bodyOf(key), signal })).json(),
};

async function cpuSeconds(way: (session: number) => Get, atOnce: number, count: number) {
  const before = process.cpuUsage();
  const work = async (get: Get) => {
    // As in a run, each call has a signal of its own.
    for (let n = 0; n < count / atOnce; n++)
      if ((await get(`key-${n}`, new AbortController().signal)) !== 3) throw new Error('not 3');
  };
  await Promise.all(Array.from({ length: atOnce }, (_, session) => work(way(session))));
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1e6;
}

for (const atOnce of [1, sessionsMax]) {
  let first: number | undefined;
  for (const [name, way] of Object.entries(ways)) {
    await cpuSeconds(way, atOnce, calls / 10);
    const seconds = await cpuSeconds(way, atOnce, calls);
    first ??= seconds;
    console.log(
      `${atOnce} at a time, ${name}: ${seconds.toFixed(2)} CPU s, ` +
        `${((seconds / calls) * 1e6).toFixed(0)} µs a call, ${(seconds / first).toFixed(1)} ×`,
    );
  }
}
