/** Applies a power failure to a tree: first the journal, then the data. */
import { randomState } from '../../../../core/faults/crash-state.ts';
import type { PowerLoss } from '../../../../core/faults/power-loss.ts';
import type { Random } from '../../../../core/random.ts';
import type { FileTree } from '../file-tree.ts';
import type { SimulatedFile } from '../file.ts';
import { applyNameChanges, type NameChange } from '../name-change.ts';
import type { OverlayBytes } from '../overlay-bytes.ts';
import type { CachedFile } from './cached-file.ts';
import { crashStatesOf } from './crash-states.ts';
import { LossReport } from './loss-report.ts';
import type { MetadataJournal } from './metadata-journal.ts';
import { outcomesOf, randomRecipe, recipeNamed, type Recipe } from './recipes.ts';
import { TreePaths } from './tree-paths.ts';

/** Makes the wanted state, or the nearest that is on offer. Without one, it draws the outcome. */
export function failPower(tree: FileTree, random: Random, wanted: string = randomState): PowerLoss {
  const recipeOf = (state: string): Recipe =>
    state === randomState ? randomRecipe(random, tree.journal) : recipeNamed(state);
  const { loss } = applyFailure(tree, wanted, recipeOf, (file) => file);
  tree.journal.syncAll();
  tree.settle();
  return loss;
}

export interface FailurePreview extends Disposable {
  readonly loss: PowerLoss;
  /** The content of the files that the failure may have changed. */
  readonly contents: ReadonlyMap<SimulatedFile, OverlayBytes>;
}

/** Like `failPower`, but no content changes, and disposal gives the tree its names back. */
export function previewFailure(tree: FileTree, wanted: string): FailurePreview {
  const copies = new Map<CachedFile, ReturnType<CachedFile['scratchCopy']>>();
  const { loss, redo } = applyFailure(
    tree,
    wanted,
    (state) => withLargeFilesWhole(recipeNamed(state)),
    (file, end) => copies.getOrInsertComputed(file, () => file.scratchCopy(end)).file,
  );
  return {
    loss,
    contents: new Map(Array.from(copies, ([file, { bytes }]) => [file, bytes])),
    [Symbol.dispose]: () => void applyNameChanges(redo),
  };
}

/** A server waits for each preview. etcd, for one, never syncs its 64 MB copy of a torn log. */
const tornPagesMax = 512;

/** A file with more dirty pages loses all of them or none. */
const withLargeFilesWhole = (recipe: Recipe): Recipe => ({
  ...recipe,
  outcomes: (files, journalEnd) =>
    (recipe.outcomes?.(files, journalEnd) ?? []).map((outcome, index) =>
      outcome?.name === 'lost' || files[index]!.pages.dirty.size <= tornPagesMax
        ? outcome
        : undefined,
    ),
});

/** `targetOf` returns the file that suffers the loss in place of one of the tree. */
function applyFailure(
  tree: FileTree,
  wanted: string,
  recipeOf: (state: string) => Recipe,
  targetOf: (file: CachedFile, pagesEnd: number) => CachedFile,
): { readonly loss: PowerLoss; readonly redo: readonly NameChange[] } {
  const { journal } = tree;
  const before = new TreePaths(tree);
  const state = wanted === randomState ? wanted : nearestState(wanted, journal, before);
  const recipe = recipeOf(state);

  const newestFirst = (recipe.undone?.(journal) ?? []).toReversed();
  const { uncommitted } = journal;
  const isInOrder = newestFirst.every((entry, index) => entry === uncommitted.at(-1 - index));
  const journalEnd = isInOrder ? (newestFirst.at(-1)?.order ?? Infinity) : Infinity;
  const names = newestFirst.filter((entry) => entry.kind === 'names');
  const redo = names.map(({ undo }) => applyNameChanges(undo)).toReversed();
  const after = names.length === 0 ? before : new TreePaths(tree);
  const report = new LossReport(before, after, journal.nowMs());
  report.addNames(names);
  const resized = new Map<SimulatedFile, CachedFile>();
  for (const entry of newestFirst) {
    if (entry.kind === 'names' || !after.files.has(entry.file)) continue;
    const target = targetOf(entry.file as CachedFile, Infinity);
    resized.set(entry.file, target);
    report.addRanges(entry.file, entry.undo(target));
  }

  const files = after.dirtyFiles(resized);
  const { outcomes, possibleOn } = outcomesOf(recipe, files, journalEnd, journal.writeOrder);
  for (const [index, { file, pages }] of files.entries()) {
    const outcome = outcomes[index]!;
    const isUnharmed =
      outcome.name === 'kept' && journalEnd === Infinity && pages.failed.size === 0;
    // A copy of an unharmed file needs none of its dirty pages.
    const target = targetOf(file, isUnharmed ? 0 : outcome.size);
    report.addRanges(file, target.losePower(outcome, journalEnd));
  }
  return { loss: report.finish(state, isInOrder ? possibleOn : []), redo: redo.flat() };
}

function nearestState(wanted: string, journal: MetadataJournal, paths: TreePaths): string {
  const offered = new Set(crashStatesOf(journal, paths).map(({ name }) => name));
  const nearest = (name: string): string => {
    const { fallback } = recipeNamed(name);
    return offered.has(name) || fallback === undefined ? name : nearest(fallback);
  };
  return nearest(wanted);
}
