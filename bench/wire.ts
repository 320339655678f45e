/**
 * The cost of reading links: `node bench/wire.ts [SECONDS] [ROUNDS]`, by default 3 and 3.
 * Needs Linux, PostgreSQL, Redis and `npm run build`.
 *
 * Runs `pgbench` and `redis-benchmark` through a link as a run has it, in alternating rounds: with
 * Toxiproxy alone, with a relay that only copies, and with one that reads, while this process
 * redacts and writes the log. Throughput is measured with 8 connections, and latency with one.
 *
 * The relay is the built program, as the package ships it. The build has no entry point for the
 * recording or the links, so this process takes them from the sources. CPU times are per request;
 * that of the host includes the server, its client and Toxiproxy, and needs an idle machine.
 *
 * Goals: reading keeps 80 % of the throughput of copying, and adds under 0.3 ms at the median.
 */
import { chmodSync, globSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { execa } from 'execa';
import { isBuildCurrent } from '../src/cli/build-stamp.ts';
import { installedPaths } from '../src/core/host/installed.ts';
import { nodeId } from '../src/core/model/ids.ts';
import type { Address } from '../src/core/seams/system.ts';
import { openLinks } from '../src/network/links/links.ts';
import { proberFor } from '../src/network/links/probe.ts';
import { startToxiproxy } from '../src/network/links/serve.ts';
import { WireRecording } from '../src/run/recording/record-wire.ts';
import { freeAddresses } from '../src/runtimes/network/loopback.ts';
import { startRelay } from '../src/runtimes/network/start-relay.ts';
import { readWireLog } from '../src/store/wire-log.ts';

const [seconds = 3, rounds = 3] = process.argv.slice(2).map(Number);
const modes = ['no relay', 'copying', 'reading'] as const;
const usPerTick = 10_000;
const root = join(import.meta.dirname, '..');
if (!isBuildCurrent(root)) throw new Error('dist/ does not match the sources: run npm run build');
const builtRelay = join(root, 'dist/src/network/relay/relay-main.js');
const folder = mkdtempSync(join(tmpdir(), 'dsp-bench-'));

interface Measured {
  readonly requests: number;
  readonly perSecond: number;
  readonly medianMs: number;
}

type Load = (at: Address, connections: number, seconds: number) => Promise<Measured>;

const median = (all: readonly number[]): number => all.toSorted((a, b) => a - b)[all.length >> 1]!;
const flagsFor = ({ host, port }: Address): string[] => ['-h', host, '-p', String(port)];

/** The figures are for one of the seven statements of its transaction. */
const pgbench =
  (protocol: string): Load =>
  async (at, connections, limit) => {
    const log = join(folder, 'latencies');
    await execa`pgbench ${flagsFor(at)} -U postgres -n -M ${protocol} -c ${connections} -T ${limit} -l --log-prefix ${log} postgres`;
    const file = globSync(`${log}.*`)[0]!;
    const lines = readFileSync(file, 'utf8').trim().split('\n');
    rmSync(file);
    const medianMs = median(lines.map((line) => Number(line.split(' ')[2]))) / 7000;
    return { requests: 7 * lines.length, perSecond: (7 * lines.length) / limit, medianMs };
  };

/** It has no time limit. */
const redisBenchmark: Load = async (at, connections, limit) => {
  const requests = limit * (connections === 1 ? 4000 : 15_000);
  const { stdout } =
    await execa`redis-benchmark ${flagsFor(at)} -c ${connections} -n ${requests} -r 100000 -t set --csv`;
  const row = (JSON.parse(`[${stdout.split('\n').at(-1)}]`) as string[]).map(Number);
  return { requests, perSecond: row[1]!, medianMs: row[4]! };
};

async function startServers(resources: AsyncDisposableStack, postgres: Address, redis: Address) {
  // PostgreSQL refuses to run as root.
  const run = execa({ cwd: folder, ...(process.getuid!() === 0 && { uid: 65_534, gid: 65_534 }) });
  chmodSync(folder, 0o1777);
  const programs = dirname(installedPaths('initdb')[0]!);
  await run`${programs}/initdb -D data -U postgres -A trust --no-sync`;
  for (const server of [
    run`${programs}/postgres -D data ${flagsFor(postgres)} -k ${folder} -F`,
    run`redis-server --bind ${redis.host} --port ${redis.port} --save ${''}`,
  ])
    resources.defer(async () => void (server.kill('SIGINT'), await server));
  while ((await execa({ reject: false })`pg_isready ${flagsFor(postgres)}`).failed)
    await setTimeout(100);
  await execa`pgbench ${flagsFor(postgres)} -U postgres -i -s 8 postgres`;
}

async function measure(load: Load, upstream: Address, mode: (typeof modes)[number]) {
  const [listen] = (await freeAddresses(1)) as [Address];
  const options = {
    choice: 'auto',
    host: '127.0.0.1',
    port: 0,
    seed: 1,
    logFile: join(folder, 'toxiproxy.log'),
  };
  await using server = await startToxiproxy(options, new AbortController().signal);
  let pid = 0;
  await using relay = startRelay([], (started) => (pid = started), builtRelay);
  await using links = await openLinks({
    server,
    links: [{ from: nodeId(1), to: nodeId(2) }],
    proxyAddresses: () => [{ listen, upstream }],
    prober: proberFor(scripts),
    ...(mode !== 'no relay' && {
      relay: { api: relay.api, scripts, seed: '1', reads: mode === 'reading' },
    }),
  });
  const settings = { runFolder: folder, originNs: 0, holdShare: 0, operationTimeoutMs: 1000 };
  await using recording = new WireRecording(links, settings);
  if (mode === 'reading') await recording.begin();
  // Warms up the relay's compiler.
  await load(listen, 8, seconds);
  const { medianMs } = await load(listen, 1, 1);
  if (mode === 'reading') await recording.flush();
  const hostUs = hostProcessorUs();
  const relayUs = processorUs(pid);
  const ownUs = processorUs(process.pid);
  const { requests, perSecond } = await load(listen, 8, seconds);
  if (mode === 'reading') await recording.flush();
  return {
    'requests/s': perSecond,
    'median µs': medianMs * 1000,
    'relay CPU µs': (processorUs(pid) - relayUs) / requests,
    'log CPU µs': (processorUs(process.pid) - ownUs) / requests,
    'host CPU µs': (hostProcessorUs() - hostUs) / requests,
    'relay peak MB':
      Number(/VmHWM:\s*(\d+)/.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))![1]) / 1024,
  };
}

const scripts = () => ({ greets: false, ask: Buffer.from('probe') });

function processorUs(pid: number): number {
  const fields = readFileSync(`/proc/${pid}/stat`, 'utf8').split(' ');
  return (Number(fields[13]) + Number(fields[14])) * usPerTick;
}

/** The time that all processors have spent in user mode, in the kernel and in interrupts. */
function hostProcessorUs(): number {
  const ticks = readFileSync('/proc/stat', 'utf8').split(/\s+/, 8).slice(1).map(Number);
  const [user = 0, nice = 0, system = 0, , , interrupts = 0, softInterrupts = 0] = ticks;
  return (user + nice + system + interrupts + softInterrupts) * usPerTick;
}

async function compare(name: string, load: Load, upstream: Address): Promise<void> {
  const results = modes.map((): Record<string, number>[] => []);
  for (let round = 0; round < rounds; round++)
    for (const [at, mode] of modes.entries())
      results[at]!.push(await measure(load, upstream, mode));
  const rows = results.map((all) =>
    Object.fromEntries(
      Object.keys(all[0]!).map((key) => [key, Math.round(median(all.map((each) => each[key]!)))]),
    ),
  );
  const copying = rows[1]!;
  const reading = rows[2]!;
  const percent = Math.round((100 * reading['requests/s']!) / copying['requests/s']!);
  console.log(
    `${name}: reading keeps ${percent} %, and adds ${reading['median µs']! - copying['median µs']!} µs`,
  );
  const { unread, fullAtNs } = readWireLog(folder)!;
  if (unread.length > 0 || fullAtNs !== undefined)
    console.log(`NOT ALL WAS RECORDED: ${unread[0]?.reason ?? 'the log is full'}`);
  console.table(Object.fromEntries(modes.map((mode, at) => [mode, rows[at]])));
}

await using resources = new AsyncDisposableStack();
resources.defer(() => rmSync(folder, { recursive: true }));
const [postgres, redis] = (await freeAddresses(2)) as [Address, Address];
await startServers(resources, postgres, redis);
await compare('pgbench', pgbench('simple'), postgres);
await compare('pgbench -M prepared', pgbench('prepared'), postgres);
await compare('redis-benchmark', redisBenchmark, redis);
