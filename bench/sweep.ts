/**
 * The cost of sweeps of a three-node etcd, which must be on PATH:
 * `npm run bench:sweep -- [PART…] [--against COMMIT] [--runs N] [--jobs N] [--seed S]
 * [--out FOLDER]`.
 * The parts and the method are in docs/internals/benchmarks.md.
 */
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { availableParallelism, loadavg, tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { execa } from 'execa';
import { checkoutOf, compareVersions, type Version } from './sweep-comparison.ts';
import { measureSweep, printHeading, type SweepCost } from './sweep-cost.ts';

const repository = join(import.meta.dirname, '..');
const shards = 4;
const cores = availableParallelism();

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    against: { type: 'string' },
    runs: { type: 'string' },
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
if (values.against !== undefined && (parts.has('jobs') || parts.has('shards')))
  throw new Error('--against chooses the jobs itself');
const folder = resolve(values.out ?? mkdtempSync(join(tmpdir(), 'dsp-bench-')));

const measure = (name: string, flags: readonly string[], checkout = repository) =>
  measureSweep(name, { checkout, out: join(folder, name) }, [
    ...'sweep --system etcd --nodes 3 --workload register'.split(' '),
    ...flags,
    `--seed=${values.seed}`,
  ]);

async function compare(part: string, old: string): Promise<void> {
  const runs = Number(values.runs ?? (part === 'first' ? 3 : 1));
  const measureVersion = (
    name: string,
    version: Version,
    flags: readonly string[],
  ): Promise<SweepCost> =>
    measure(
      `${part}-${name}`,
      [...flagsOfParts[part]!, ...flags],
      version === 'old' ? old : repository,
    );
  for (const line of await compareVersions(measureVersion, { runs, cores }))
    console.log(`${part}: ${line}`);
}

try {
  mkdirSync(folder, { recursive: true });
  const [version] = (await execa('etcd', ['--version'], { lines: true })).stdout;
  console.log(`${version}, ${cores} cores, load average ${loadavg()[0]!.toFixed(1)}`);
  const old = values.against && (await checkoutOf(values.against, repository, folder));
  printHeading();
  for (const [name, flags] of Object.entries(flagsOfParts))
    if (parts.has(name)) await (old ? compare(name, old) : measure(name, flags));
  for (let shard = 1; parts.has('shards') && shard <= shards; shard++)
    await measure(`shard-${shard}`, ['--shard', `${shard}/${shards}`]);
} finally {
  if (values.out === undefined) rmSync(folder, { recursive: true, force: true });
}
