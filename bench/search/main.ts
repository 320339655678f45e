/**
 * Compares a search with repeated sweeps and with a campaign: `npm run bench:search -- [FLAGS]`.
 * Each gets the same CPU time for each mutant of the simulated Raft store that `--depth first` does
 * not find. A hash splits the mutants: tune on `--half tune`, and report `--half report`.
 * `--sample` is the number of mutants, `--seconds` the CPU time, and `--jobs` how many run at once.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { hash32 } from '../../src/core/random.ts';
import { temporaryFolder } from '../../src/runtimes/leftovers/temporary-folder.ts';
import { copyCheckout } from '../mutants/copy.ts';
import { drawMutants, type Mutant } from '../mutants/draw.ts';
import { firstRound, type Method, methods, runMethod, system } from './methods.ts';

const { values: flags } = parseArgs({
  options: {
    sample: { type: 'string', default: '100' },
    half: { type: 'string', default: 'report' },
    seconds: { type: 'string', default: '120' },
    jobs: { type: 'string', default: '1' },
  },
});
const halves = ['tune', 'report'];
if (!halves.includes(flags.half)) throw new Error(`--half is one of ${halves.join(', ')}`);
const cpuSeconds = Number(flags.seconds);
/** Only a mutant that loops for ever needs so long, and it then counts as found. */
const firstRoundSecondsMax = 300;
const checkout = join(import.meta.dirname, '../..');

const isInHalf = ({ id }: Mutant): boolean =>
  halves[Math.abs(hash32(`half/${id}`)) % 2] === flags.half;
const mutants = (await drawMutants(checkout, Infinity, 'search'))
  .filter(({ target }) => 'system' in target && target.system === system)
  .filter(isInHalf)
  .slice(0, Number(flags.sample));
const waiting = mutants.values();
const found = new Map<Method, number>();
let survivors = 0;

await Promise.all(Array.from({ length: Number(flags.jobs) }, work));
console.log(`${survivors} of ${mutants.length} mutants pass --depth first`);
for (const method of methods)
  console.log(
    `${method.name} finds ${found.get(method) ?? 0} within ${cpuSeconds} CPU seconds each`,
  );

async function work(): Promise<void> {
  using copy = temporaryFolder();
  copyCheckout(checkout, copy.path);
  for (const { id, file, line, replacement, mutated } of waiting) {
    const path = join(copy.path, file);
    const correct = readFileSync(path);
    writeFileSync(path, mutated());
    const first = await runMethod(copy.path, firstRound, firstRoundSecondsMax);
    const results: Record<string, unknown> = { [firstRound.name]: first };
    if (first.hasPassed) survivors += 1;
    for (const method of first.hasPassed ? methods : []) {
      const result = await runMethod(copy.path, method, cpuSeconds);
      if (result.finding !== undefined) found.set(method, (found.get(method) ?? 0) + 1);
      results[method.name] = result;
    }
    writeFileSync(path, correct);
    console.log(JSON.stringify({ id, file, line, replacement, ...results }));
  }
}
