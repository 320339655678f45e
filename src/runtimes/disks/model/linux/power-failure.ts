/** Applies a power failure to a tree that behaves as on Linux: first the journal, then the data. */
import assert from 'node:assert';
import { randomState } from '../../../../core/faults/crash-state.ts';
import type { PowerLoss } from '../../../../core/faults/power-loss.ts';
import type { Random } from '../../../../core/random.ts';
import type { FileTree } from '../file-tree.ts';
import { applyNameChanges } from '../name-journal.ts';
import { crashStatesOf } from './crash-states.ts';
import { LossReport } from './loss-report.ts';
import { MetadataJournal } from './metadata-journal.ts';
import { outcomesOf, randomRecipe, recipeNamed } from './recipes.ts';
import { TreePaths } from './tree-paths.ts';

/** Makes the wanted state, or the nearest that is on offer. Without one, it draws the outcome. */
export function failPower(tree: FileTree, random: Random, wanted: string = randomState): PowerLoss {
  const { journal } = tree;
  assert(journal instanceof MetadataJournal);
  const before = new TreePaths(tree);
  const state = wanted === randomState ? wanted : nearestState(wanted, journal, before);
  const recipe = state === randomState ? randomRecipe(random, journal) : recipeNamed(state);

  const newestFirst = (recipe.undone?.(journal) ?? []).toReversed();
  const { uncommitted } = journal;
  const isInOrder = newestFirst.every((entry, index) => entry === uncommitted.at(-1 - index));
  const journalEnd = isInOrder ? (newestFirst.at(-1)?.order ?? Infinity) : Infinity;
  const names = newestFirst.filter((entry) => entry.kind === 'names');
  for (const { undo } of names) applyNameChanges(undo);
  const after = new TreePaths(tree);
  const report = new LossReport(before, after, journal.nowMs());
  report.addNames(names);
  for (const entry of newestFirst)
    if (entry.kind !== 'names' && after.files.has(entry.file))
      report.addRanges(entry.file, entry.undo());
  journal.syncAll();

  const files = after.dirtyFiles();
  const { outcomes, possibleOn } = outcomesOf(recipe, files, journalEnd, journal.writeOrder);
  for (const [index, { file }] of files.entries())
    report.addRanges(file, file.losePower(outcomes[index]!, journalEnd));
  tree.settle();
  return report.finish(state, isInOrder ? possibleOn : []);
}

function nearestState(wanted: string, journal: MetadataJournal, paths: TreePaths): string {
  const offered = new Set(crashStatesOf(journal, paths).map(({ name }) => name));
  const nearest = (name: string): string => {
    const { fallback } = recipeNamed(name);
    return offered.has(name) || fallback === undefined ? name : nearest(fallback);
  };
  return nearest(wanted);
}
