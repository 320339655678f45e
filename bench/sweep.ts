/**
 * The cost of sweeps of a three-node etcd, which must be on PATH:
 * `npm run bench:sweep -- [PART…] [--jobs N] [--seed S] [--out FOLDER] [--baseline FOLDER]`.
 * The parts and the method are in docs/internals/benchmarks.md.
 */
import { existsSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { availableParallelism, loadavg, tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { execa } from 'execa';
import { measureSweep, printHeading, printRatios, type SweepCost } from './sweep-cost.ts';

const baselineCommit = 'a8354b56';
const project = join(import.meta.dirname, '..');
const shards = 4;
const cores = availableParallelism();

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    jobs: { type: 'string', default: String(cores) },
    seed: { type: 'string', default: '1' },
    out: { type: 'string' },
    baseline: { type: 'string' },
  },
});
const flagsOfParts: Readonly<Record<string, readonly string[]>> = {
  short: ['--only', 'kill:all'],
  first: ['--depth', 'first'],
  whole: [],
  all: ['--depth', 'all'],
  jobs: ['--jobs', values.jobs],
};
const allParts = ['baseline', ...Object.keys(flagsOfParts), 'shards'];
const unknown = positionals.find((part) => !allParts.includes(part));
if (unknown !== undefined) throw new Error(`${unknown} is not one of ${allParts.join(', ')}`);
const parts = new Set(positionals.length > 0 ? positionals : ['baseline', 'first', 'whole']);
const folder = resolve(values.out ?? mkdtempSync(join(tmpdir(), 'dsp-bench-')));

const measure = (name: string, build: string, command: readonly string[]): Promise<SweepCost> =>
  measureSweep(name, build, join(folder, name), [
    ...command,
    ...'--system etcd --nodes 3 --workload register'.split(' '),
    `--seed=${values.seed}`,
  ]);

async function measureBaseline(): Promise<SweepCost> {
  const build = resolve(values.baseline ?? join(folder, baselineCommit));
  if (!existsSync(build)) {
    await execa('git', ['clone', '--quiet', '--no-checkout', project, build]);
    await execa('git', ['checkout', '--quiet', baselineCommit], { cwd: build });
    await execa('npm', ['ci'], { cwd: build });
  }
  return measure('baseline', build, ['test', '--nemesis', 'sweep']);
}

try {
  mkdirSync(folder, { recursive: true });
  const [version] = (await execa('etcd', ['--version'], { lines: true })).stdout;
  console.log(`${version}, ${cores} cores, load average ${loadavg()[0]!.toFixed(1)}`);
  printHeading();
  const baseline = parts.has('baseline') ? await measureBaseline() : undefined;
  for (const [name, flags] of Object.entries(flagsOfParts)) {
    if (!parts.has(name)) continue;
    const cost = await measure(name, project, ['sweep', ...flags]);
    if (baseline) printRatios(cost, baseline);
  }
  for (let shard = 1; parts.has('shards') && shard <= shards; shard++)
    await measure(`shard-${shard}`, project, ['sweep', '--shard', `${shard}/${shards}`]);
} finally {
  if (values.out === undefined) rmSync(folder, { recursive: true, force: true });
}
