/**
 * How many unplanted bugs a plain campaign finds: `npm run bench:mutants -- [FLAGS]`. Prints a line
 * of JSON for each mutant, and the score. docs/internals/benchmarks.md has the flags and the
 * method.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { temporaryFolder } from '../../src/runtimes/leftovers/temporary-folder.ts';
import { campaignOn, isValid } from './campaign.ts';
import { copyCheckout, linkGallery } from './copy.ts';
import { drawMutants } from './draw.ts';

const { values: flags } = parseArgs({
  options: {
    sample: { type: 'string', default: '100' },
    seed: { type: 'string', default: '1' },
    seconds: { type: 'string', default: '30' },
    jobs: { type: 'string', default: '1' },
    only: { type: 'string' },
    checkout: { type: 'string', default: join(import.meta.dirname, '../..') },
  },
});
const checkout = resolve(flags.checkout);
const drawn = await drawMutants(checkout, Number(flags.sample), flags.seed);
const mutants = drawn.filter(({ id }) => flags.only?.split(',').includes(id) ?? true);
const waiting = mutants.values();
let found = 0;

await Promise.all(Array.from({ length: Number(flags.jobs) }, work));
console.log(`${found} of ${mutants.length} mutants found within ${flags.seconds} CPU seconds each`);

async function work(): Promise<void> {
  using copy = temporaryFolder();
  copyCheckout(checkout, copy.path);
  linkGallery(copy.path);
  for (const { mutated, target, ...mutant } of waiting) {
    const path = join(copy.path, mutant.file);
    const correct = readFileSync(path);
    writeFileSync(path, mutated());
    const result = await campaignOn(copy.path, target, Number(flags.seconds));
    writeFileSync(path, correct);
    const isChance =
      result.outcome === 'unknown' && !(await isValid(copy.path, target, result.replay!));
    const outcome = isChance ? 'survived' : result.outcome;
    if (outcome !== 'survived') found += 1;
    console.log(JSON.stringify({ ...mutant, ...result, outcome }));
  }
}
