/**
 * Machines for workers: network namespaces around a bridge. The bridge is in a namespace too, so
 * the host's network is not touched, and all of it ends with its processes. Needs root and `ip`.
 */
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';
import { execa } from 'execa';
import { startRedis, until, type TestServer } from '../../test/support/queue.ts';

const launcher = fileURLToPath(new URL('../../bin/dsp.js', import.meta.url));
const hub = '10.0.0.1';

/** `prefix` is a command that starts another. */
export function dsp(args: string, prefix: readonly string[] = []) {
  const [program, ...rest] = [...prefix, process.execPath, launcher, ...args.split(' ')];
  return execa(program!, rest, { reject: false, stdin: 'ignore', env: { NO_COLOR: '1' } });
}

/** Runs this program again in a new namespace, and returns only there, with the queue's server. */
export async function enterHub(): Promise<TestServer> {
  if (process.env['DSP_TEST_HUB'] === undefined) {
    const options = { stdio: 'inherit', reject: false, env: { DSP_TEST_HUB: '1' } } as const;
    process.exit((await execa('unshare', ['--net', ...process.argv], options)).exitCode ?? 1);
  }
  await ip(
    [],
    'link set lo up',
    'link add hub address 02:00:00:00:00:01 up type bridge',
    `addr add ${hub}/24 dev hub`,
  );
  return startRedis(['--protected-mode', 'no'], hub);
}

export interface Machine extends AsyncDisposable {
  kill(): void;
  /** While it is down, packets are dropped and no connection is closed. */
  network(state: 'up' | 'down'): Promise<void>;
}

let machines = 1;

/** Resolves when its worker, which makes one run at a time, waits for campaigns. */
export async function startMachine(url: string): Promise<Machine> {
  const number = (machines += 1);
  const holder = execa('unshare', ['--net', 'sh', '-c', 'echo; exec cat'], { reject: false });
  await once(holder.stdout, 'data');
  const inside = ['nsenter', '--net', '--target', String(holder.pid)];
  const link = `m${number}`;
  await ip(
    [],
    `link add ${link} type veth peer eth0 netns ${holder.pid}`,
    `link set ${link} master hub up`,
  );
  await ip(inside, 'link set lo up', 'link set eth0 up', `addr add 10.0.0.${number}/24 dev eth0`);
  const worker = dsp(`worker --queue ${url} --workers 1`, inside);
  let log = '';
  worker.stderr.on('data', (chunk: Buffer) => (log += chunk.toString()));
  await until(() => log.includes('waits for campaigns'), worker);
  return {
    kill: () => void worker.kill('SIGKILL'),
    network: (state) => ip([], `link set ${link} ${state === 'up' ? 'master hub' : 'nomaster'}`),
    async [Symbol.asyncDispose]() {
      for (const each of [worker, holder]) each.kill();
      await Promise.all([worker, holder]);
    },
  };
}

async function ip(prefix: readonly string[], ...commands: readonly string[]): Promise<void> {
  const [program, ...args] = [...prefix, 'ip', '-batch', '-'];
  await execa(program, args, { input: `${commands.join('\n')}\n` });
}
