/** `npm run bench:shrink`: how long `dsp shrink` takes, and whether its tests tell bug from fix. */
import { mkdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { messageOf } from '../../src/core/errors.ts';
import { readPairs, repository } from '../verdicts/pair.ts';
import { requireBuild, requirePrograms } from '../verdicts/run-board.ts';
import { pairsNamed, parseCount } from '../verdicts/selection.ts';
import { Workspace } from '../verdicts/workspace.ts';
import { type PairShrink, shrinkPair } from './shrink-pair.ts';

const usage = `npm run bench:shrink -- [PAIR | GROUP | GLOB]... [FLAG]...   [the group clusters]
  --deciding      find each bug with its deciding step alone
  --seed N        the seed of the run that finds it [1]
  --tests N       run each written test N times on the broken program [0]
  --twin N        and N times on its twin [0]
  --jobs N        passed to dsp shrink
  --out FOLDER    save results there, and add the runs that they lack [results/shrink/TIME]`;

const options = {
  help: { type: 'boolean' },
  deciding: { type: 'boolean' },
  seed: { type: 'string', default: '1' },
  tests: { type: 'string', default: '0' },
  twin: { type: 'string', default: '0' },
  jobs: { type: 'string' },
  out: { type: 'string' },
} as const;

const interruption = new AbortController();
for (const name of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(name, () => interruption.abort());
try {
  await main(interruption.signal);
} catch (error) {
  console.error(messageOf(error));
  process.exitCode = interruption.signal.aborted ? 130 : 64;
}

async function main(signal: AbortSignal): Promise<void> {
  const { values, positionals } = parseArgs({ options, allowPositionals: true });
  if (values.help) return console.log(usage);
  const pairs = pairsNamed(positionals.length > 0 ? positionals : ['clusters'], readPairs());
  const time = new Date().toISOString().replaceAll(':', '-');
  const out = resolve(values.out ?? join(repository, 'results/shrink', time));
  const settings = {
    form: values.deciding ? 'deciding' : 'whole',
    seed: values.seed,
    shrinkFlags: values.jobs === undefined ? [] : ['--jobs', values.jobs],
    tests: {
      broken: parseCount('--tests', values.tests, 0),
      twin: parseCount('--twin', values.twin, 0),
    },
  } as const;
  for (const pair of pairs) requirePrograms(pair);
  await requireBuild(repository);
  using workspace = new Workspace();
  workspace.installDsp(repository);
  const results: PairShrink[] = [];
  for (const pair of pairs) {
    const folder = join(out, `${pair.name}.${settings.form}.seed-${settings.seed}`);
    mkdirSync(folder, { recursive: true });
    workspace.copy(pair);
    await workspace.build(pair);
    results.push(await shrinkPair(pair, { ...settings, workspace, folder, signal }));
    console.log(`${pair.name}: ${lineOf(results.at(-1)!)}`);
  }
  console.log(`${totalsOf(results)}; see ${out}`);
}

function lineOf({ shrunk, broken, twin }: PairShrink): string {
  if (shrunk === undefined) return 'the bug was not found';
  const { seconds, reproduction, testLines } = shrunk;
  const tally = (outcomes: readonly string[], wanted: string): string =>
    `${wanted} ${outcomes.filter((each) => each === wanted).length} of ${outcomes.length}`;
  return [
    `${seconds.toFixed(0)} s`,
    reproduction ?? 'no reproduction',
    ...(testLines === undefined ? [] : [`a test of ${testLines} lines`]),
    ...(broken.length > 0 ? [`the broken program ${tally(broken, 'failed')}`] : []),
    ...(twin.length > 0 ? [`the twin ${tally(twin, 'passed')}`] : []),
  ].join('; ');
}

function totalsOf(results: readonly PairShrink[]): string {
  const times = results.flatMap(({ shrunk }) => shrunk?.seconds ?? []).toSorted((a, b) => a - b);
  if (times.length === 0) return 'nothing was shrunk';
  const middle = (times.length - 1) / 2;
  const median = (times[Math.floor(middle)]! + times[Math.ceil(middle)]!) / 2;
  const reproduced = results.filter(({ shrunk }) => shrunk?.reproduction !== undefined).length;
  return `median ${median.toFixed(0)} s; ${reproduced} of ${times.length} findings reproduced`;
}
