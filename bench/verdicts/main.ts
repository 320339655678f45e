/** `npm run bench:verdicts`: how often dsp is right about broken programs and their twins. */
import { writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { digestOfSources } from '../../src/cli/build-stamp.ts';
import { messageOf } from '../../src/core/errors.ts';
import { updatedPages } from './pages.ts';
import { digestOfPair } from './pair-files.ts';
import { invocationOf, type Pair, readPairs, repository } from './pair.ts';
import { readResults, type Result } from './results.ts';
import { boardRows, readRows, saveRows } from './rows.ts';
import { runBoard } from './run-board.ts';
import { isAsExpected } from './score.ts';
import { parseSelection, type Selection, trialsOf, usage } from './selection.ts';
import { terminalTable } from './table.ts';

const exitStatus = { unexpected: 1, cannotRun: 64, interrupted: 130 };

try {
  const selection = parseSelection(process.argv.slice(2), readPairs());
  const actions = { run, list, write, help: () => console.log(usage) };
  await actions[selection.action](selection);
} catch (error) {
  console.error(messageOf(error));
  process.exitCode = exitStatus.cannotRun;
}

async function run(selection: Selection): Promise<void> {
  const time = new Date().toISOString().replaceAll(':', '-');
  const out = resolve(selection.out ?? join(repository, 'results/verdicts', time));
  const checkout = resolve(selection.checkout ?? repository);
  const interruption = new AbortController();
  for (const name of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(name, () => interruption.abort());

  const results = await runBoard(selection, { checkout, out, signal: interruption.signal });
  console.log(terminalTable(selection.pairs, results));
  if (results.length < trialsOf(selection).length) {
    console.error(`interrupted: to resume, repeat the command with --out ${out}`);
    process.exitCode = exitStatus.interrupted;
    return;
  }
  for (const pair of selection.pairs) {
    if (pair.knownMiss !== undefined) console.log(`known miss: ${pair.name}: ${pair.knownMiss}`);
    const ofPair = results.filter((result) => result.pair === pair.name);
    if (isAsExpected(pair, ofPair, selection.form)) continue;
    console.log(`unexpected: ${pair.name}`);
    process.exitCode = exitStatus.unexpected;
  }
}

function list({ pairs, sides, form }: Selection): void {
  for (const pair of pairs) {
    console.log(`${pair.name} [${pair.groups.join(', ')}]: ${pair.bug}\n  in ${pair.program}`);
    for (const command of pair.prepare) console.log(`  first: ${command}`);
    for (const side of sides) {
      const { env, args } = invocationOf(pair, side, form);
      const variables = Object.entries(env).map((variable) => variable.join('='));
      console.log(`  ${side}: ${[...variables, 'dsp', ...args].join(' ')}`);
    }
  }
}

function write({ pairs, out }: Selection): void {
  const results = out === undefined ? [] : currentResults(pairs, out);
  if (results.length > 0) console.log(terminalTable(pairs, results));
  const all = readPairs();
  const rows = boardRows(all, results, readRows());
  saveRows(rows);
  for (const [path, text] of updatedPages(all, rows)) writeFileSync(path, text);
}

function currentResults(pairs: readonly Pair[], out: string): Result[] {
  const digests = new Map(pairs.map((pair) => [pair.name, digestOfPair(pair)]));
  const { current = [], outdated = [] } = Object.groupBy(
    readResults(out).filter(({ pair }) => digests.has(pair)),
    ({ pair, pairDigest }) => (pairDigest === digests.get(pair) ? 'current' : 'outdated'),
  );
  for (const name of new Set(outdated.map(({ pair }) => pair)))
    console.error(`${name} has changed, so its older results are left out`);
  if (current.length === 0) throw new Error(`${out} has no results of the selected pairs`);
  if (current[0]!.dspDigest !== digestOfSources(repository))
    console.error('warning: these results are from other sources of dsp than this checkout');
  return current;
}
