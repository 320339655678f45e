/**
 * The time of the default sweep of a correct three-node etcd, which must be on PATH:
 * `npm run bench:sweep -- [short] [whole] [jobs] [shards] [--jobs N] [--seed S] [--out FOLDER]`.
 * The parts and the method are in docs/internals/benchmarks.md.
 */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { availableParallelism, loadavg, tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { execa } from 'execa';
import { builtDsp } from './built-dsp.ts';
import { ProcessTreeMeter } from './process-tree.ts';

const allParts = ['short', 'whole', 'jobs', 'shards'];
const shards = 4;
const cores = availableParallelism();

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    jobs: { type: 'string', default: String(cores) },
    seed: { type: 'string', default: '1' },
    out: { type: 'string' },
  },
});
const unknown = positionals.find((part) => !allParts.includes(part));
if (unknown !== undefined) throw new Error(`${unknown} is not one of ${allParts.join(', ')}`);
const parts = new Set(positionals.length > 0 ? positionals : allParts);
const folder = values.out ?? mkdtempSync(join(tmpdir(), 'dsp-bench-'));

const printRow = (name: string, ...cells: readonly string[]): void =>
  console.log(name.padEnd(10) + cells.map((cell) => cell.padStart(9)).join(''));

/** Prints the figures of one command, and resolves with its seconds. */
async function measure(name: string, ...flags: readonly string[]): Promise<number> {
  const out = join(folder, name);
  const sweep = 'test --system etcd --nodes 3 --nemesis sweep'.split(' ');
  const command = builtDsp(...sweep, '--seed', values.seed, '--out', out, ...flags);
  const beganMs = performance.now();
  const child = execa(process.execPath, command, { reject: false, all: true });
  using meter = new ProcessTreeMeter(child.pid!);
  const { exitCode, all } = await child;
  // A sweep that has stopped early would look fast.
  if (exitCode !== 0) throw new Error(`${name} exited with ${exitCode}:\n${all.slice(-3000)}`);
  const seconds = (performance.now() - beganMs) / 1000;
  const cpuSeconds = meter.secondsAt(Infinity);
  const waiting = `${Math.round(100 * (1 - cpuSeconds / (cores * seconds)))} %`;
  printRow(name, seconds.toFixed(1), cpuSeconds.toFixed(1), waiting, stepsOf(out));
  return seconds;
}

/** The steps that passed, of those that ran. */
function stepsOf(out: string): string {
  const { sweep } = JSON.parse(readFileSync(join(out, 'latest', 'verdict.json'), 'utf8')) as {
    sweep: readonly { outcome: string }[];
  };
  const passed = sweep.filter(({ outcome }) => outcome === 'passed');
  const tried = sweep.filter(({ outcome }) => outcome !== 'not-tried');
  return `${passed.length}/${tried.length}`;
}

async function measureShards(wholeSeconds: number | undefined): Promise<void> {
  let slowest = 0;
  for (let shard = 1; shard <= shards; shard++)
    slowest = Math.max(slowest, await measure(`shard-${shard}`, '--shard', `${shard}/${shards}`));
  const share = wholeSeconds ? `, ${(slowest / wholeSeconds).toFixed(2)} of the whole` : '';
  console.log(`the slowest shard took ${slowest.toFixed(1)} s${share}`);
}

try {
  const [version] = (await execa('etcd', ['--version'], { lines: true })).stdout;
  console.log(`${version}, ${cores} cores, load average ${loadavg()[0]!.toFixed(1)}`);
  printRow('', 'wall s', 'CPU s', 'waiting', 'passed');
  if (parts.has('short')) await measure('short', '--option', 'sweep.only=kill:all');
  const wholeSeconds = parts.has('whole') ? await measure('whole') : undefined;
  if (parts.has('jobs')) await measure(`jobs-${values.jobs}`, '--jobs', values.jobs);
  if (parts.has('shards')) await measureShards(wholeSeconds);
} finally {
  if (values.out === undefined) rmSync(folder, { recursive: true, force: true });
}
