/** A server for a queue, and the results of campaigns in a form that can be compared. */
import { once } from 'node:events';
import { existsSync, globSync, readFileSync, rmSync } from 'node:fs';
import { createServer, type AddressInfo } from 'node:net';
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { execa } from 'execa';
import { temporaryFolder } from '../../src/runtimes/leftovers/temporary-folder.ts';
import { hasProgram } from './needs.ts';

const program = process.env['DSP_TEST_QUEUE_SERVER'] ?? 'redis-server';

export const hasRedis = hasProgram('redis', program);

export interface TestServer extends AsyncDisposable {
  readonly url: string;
  readonly port: number;
  kill(): Promise<void>;
  start(data: 'kept' | 'lost'): Promise<void>;
}

/** With an append-only file. `PORT` in `settings` stands for the port that it gets. */
export async function startRedis(
  settings: readonly string[] = [],
  host = '127.0.0.1',
): Promise<TestServer> {
  const folder = temporaryFolder();
  const port = await freePort(host);
  const args = ['--bind', host, '--port', 'PORT', '--appendonly', 'yes', '--save', '', ...settings];
  const spawn = () =>
    execa(
      program,
      args.map((each) => (each === 'PORT' ? String(port) : each)),
      { cwd: folder.path, reject: false },
    );
  let child: ReturnType<typeof spawn>;
  const server: TestServer = {
    url: `redis://${host}:${port}`,
    port,
    async kill() {
      child.kill('SIGKILL');
      await child;
    },
    async start(data) {
      if (data === 'lost')
        for (const path of globSync(join(folder.path, '*'))) rmSync(path, { recursive: true });
      child = spawn();
      let log = '';
      child.stdout.on('data', (chunk: Buffer) => (log += chunk.toString()));
      await until(() => /Ready to accept/.test(log), child);
    },
    async [Symbol.asyncDispose]() {
      await server.kill();
      folder[Symbol.dispose]();
    },
  };
  await server.start('kept');
  return server;
}

async function freePort(host: string): Promise<number> {
  await using server = createServer().listen(0, host);
  await once(server, 'listening');
  return (server.address() as AddressInfo).port;
}

/** Rejects if the process ends first. */
export async function until(
  holds: () => boolean | Promise<boolean>,
  process: PromiseLike<{ stdout: unknown; stderr: unknown }>,
): Promise<void> {
  let output: string | undefined;
  void process.then(({ stdout, stderr }) => (output = [stdout, stderr].join('\n')));
  while (!(await holds())) {
    if (output !== undefined) throw new Error(`the process has ended: ${output}`);
    await sleep(50);
  }
}

/** The folder of the only campaign in a results folder. */
export const campaignIn = (out: string): string =>
  dirname(globSync(join(out, 'campaigns/*/campaign.json'))[0] ?? join(out, 'none'));

export function rowsIn(out: string): number {
  const path = join(campaignIn(out), 'rows.jsonl');
  return existsSync(path) ? readFileSync(path, 'utf8').split('\n').length - 1 : 0;
}

/**
 * The texts of a campaign's files and of its kept histories. Durations, the memory of workers and
 * times in names are blanked.
 */
export function resultsIn(out: string): Record<string, string> {
  const folder = campaignIn(out);
  const read = (name: string): string => readFileSync(join(folder, name), 'utf8');
  const blanked = (text: string): string =>
    text
      .replaceAll(folder, '')
      .replaceAll(/("(?:wallSeconds|cpuSeconds|memoryMegabytes)": ?| time=")[\d.]+/g, '$1')
      .replaceAll(/\d{8}T\d{6}-\d{3}Z|"startedAt":"[^"]*"/g, '');
  const kept = read('rows.jsonl').match(/(?<="folder":")[^"]+/g) ?? [];
  const names = [
    'rows.jsonl',
    'summary.json',
    'junit.xml',
    ...kept.map((run) => `${run}/history.jsonl`),
  ];
  return Object.fromEntries(names.map((name) => [blanked(name), blanked(read(name))]));
}
