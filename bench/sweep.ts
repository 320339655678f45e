/**
 * The cost of sweeps of a three-node etcd, which must be on PATH:
 * `npm run bench:sweep -- [PART…] [--jobs N] [--seed S] [--out FOLDER]`.
 * The parts and the method are in docs/internals/benchmarks.md.
 */
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { availableParallelism, loadavg, tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { execa } from 'execa';
import { measureSweep, printHeading } from './sweep-cost.ts';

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
const flagsOfParts: Readonly<Record<string, readonly string[]>> = {
  short: ['--only', 'kill:all'],
  first: ['--depth', 'first'],
  whole: [],
  all: ['--depth', 'all'],
  jobs: ['--jobs', values.jobs],
};
const allParts = [...Object.keys(flagsOfParts), 'shards'];
const unknown = positionals.find((part) => !allParts.includes(part));
if (unknown !== undefined) throw new Error(`${unknown} is not one of ${allParts.join(', ')}`);
const parts = new Set(positionals.length > 0 ? positionals : ['first', 'whole']);
const folder = resolve(values.out ?? mkdtempSync(join(tmpdir(), 'dsp-bench-')));

const measure = (name: string, flags: readonly string[]): Promise<void> =>
  measureSweep(name, join(folder, name), [
    ...'sweep --system etcd --nodes 3 --workload register'.split(' '),
    ...flags,
    `--seed=${values.seed}`,
  ]);

try {
  mkdirSync(folder, { recursive: true });
  const [version] = (await execa('etcd', ['--version'], { lines: true })).stdout;
  console.log(`${version}, ${cores} cores, load average ${loadavg()[0]!.toFixed(1)}`);
  printHeading();
  for (const [name, flags] of Object.entries(flagsOfParts))
    if (parts.has(name)) await measure(name, flags);
  for (let shard = 1; parts.has('shards') && shard <= shards; shard++)
    await measure(`shard-${shard}`, ['--shard', `${shard}/${shards}`]);
} finally {
  if (values.out === undefined) rmSync(folder, { recursive: true, force: true });
}
