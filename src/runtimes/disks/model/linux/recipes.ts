/** What each named crash state does to the journal and to the files. */
import { type CrashStateName, onlyLostPrefix } from '../../../../core/faults/crash-state.ts';
import type { Random } from '../../../../core/random.ts';
import {
  type FileOutcome,
  holes,
  dataKept,
  dataLost,
  type OutcomeOf,
  randomCut,
  randomHoles,
  randomMix,
  randomStop,
  reordered,
  torn,
  tornAtByte,
  tornZeros,
  type UnsyncedFile,
  zeros,
} from './file-outcomes.ts';
import { canLeave, type FileSystem, fileSystems } from './file-systems.ts';
import {
  type JournalEntry,
  type MetadataJournal,
  nameChangesOf,
  type WriteOrder,
} from './metadata-journal.ts';
import type { NameChange } from '../name-change.ts';
import { asPrefix } from './write-order.ts';

export interface DirtyFile extends UnsyncedFile {
  readonly pattern: string;
}

export interface Recipe {
  /** The entries to undo, oldest first; none by default. */
  readonly undone?: (journal: MetadataJournal) => readonly JournalEntry[];
  /** An outcome for each file. One without keeps its data. */
  readonly outcomes?: (
    files: readonly DirtyFile[],
    journalEnd: number,
  ) => readonly (FileOutcome | undefined)[];
  /** Decides where one file's outcome needs ext4 and another's XFS. XFS by default. */
  readonly prefers?: FileSystem;
  /** The state to make instead, if this one is not on offer. */
  readonly fallback?: CrashStateName;
}

const each = (outcomeOf: OutcomeOf) => (files: readonly DirtyFile[]) => files.map(outcomeOf);

const recipes: Readonly<Record<CrashStateName, Recipe>> = {
  'data-lost': { outcomes: each(dataLost) },
  'names-lost': { undone: ({ uncommitted }) => uncommitted },
  'all-lost': { undone: ({ uncommitted }) => uncommitted, outcomes: each(dataLost) },
  zeros: { outcomes: each(zeros), prefers: 'ext4', fallback: 'data-lost' },
  torn: { outcomes: each(torn), fallback: 'data-lost' },
  reordered: { outcomes: each(reordered), fallback: 'holes' },
  holes: { outcomes: each(holes), fallback: 'zeros' },
  'torn-zeros': { outcomes: each(tornZeros), prefers: 'ext4', fallback: 'torn' },
  'older-files-lost': { outcomes: olderFilesLost, fallback: 'data-lost' },
  'unsynced-folders-lost': { undone: ({ entries }) => entries, fallback: 'names-lost' },
  'names-reordered': { undone: independentOfLast, fallback: 'names-lost' },
  'torn-at-byte': { outcomes: each(tornAtByte), fallback: 'torn' },
  'all-kept': {},
};

export function recipeNamed(name: string): Recipe {
  if (Object.hasOwn(recipes, name)) return recipes[name as CrashStateName];
  if (!name.startsWith(onlyLostPrefix)) return { fallback: 'data-lost' };
  const pattern = name.slice(onlyLostPrefix.length);
  return {
    outcomes: (files) =>
      files.map((file) => (file.pattern === pattern ? dataLost(file) : undefined)),
  };
}

/** Draws how much of the journal survives, and an outcome for each file. */
export function randomRecipe(random: Random, { guarantees, writeOrder }: MetadataJournal): Recipe {
  const isPosix = guarantees === 'posix';
  const prefers = random.pick(fileSystems);
  const allShapes = [
    dataLost,
    dataLost,
    zeros,
    torn,
    tornZeros,
    reordered,
    randomStop,
    randomCut,
    randomHoles,
    randomMix,
    ...(isPosix ? [tornAtByte] : []),
  ];
  const shapes = writeOrder === 'in-order' ? [dataLost, torn, randomStop] : allShapes;
  const draw = (file: DirtyFile, journalEnd: number): FileOutcome | undefined =>
    random
      .shuffle(shapes)
      .values()
      .map((shape) => shape(file, random))
      .find((outcome) => outcome && canLeave(prefers, file, outcome, journalEnd));
  return {
    prefers,
    undone: (journal) =>
      isPosix && random.chance(0.25)
        ? independentOfLast(journal)
        : journal.entries.slice(random.integer(0, journal.entries.length)),
    outcomes: (files, journalEnd) => files.map((file) => draw(file, journalEnd)),
  };
}

/**
 * The recipe's outcomes, and the file systems that can leave all of them. If neither can, the files
 * that the preferred one would not leave like that keep their data.
 */
export function outcomesOf(
  recipe: Recipe,
  files: readonly DirtyFile[],
  journalEnd: number,
  writeOrder: WriteOrder,
): { readonly outcomes: readonly FileOutcome[]; readonly possibleOn: readonly FileSystem[] } {
  const chosen = recipe.outcomes?.(files, journalEnd);
  const wanted = files.map((file, index) => {
    const outcome = chosen?.[index] ?? dataKept(file);
    return writeOrder === 'in-order' ? asPrefix(file, outcome, journalEnd) : outcome;
  });
  const systemsFor = (outcomes: readonly FileOutcome[]): FileSystem[] =>
    fileSystems.filter((system) =>
      files.every((file, index) => canLeave(system, file, outcomes[index]!, journalEnd)),
    );
  if (wanted.some(({ isPosixOnly }) => isPosixOnly)) return { outcomes: wanted, possibleOn: [] };
  const possibleOn = systemsFor(wanted);
  if (possibleOn.length > 0) return { outcomes: wanted, possibleOn };
  const outcomes = files.map((file, index) =>
    canLeave(recipe.prefers ?? 'xfs', file, wanted[index]!, journalEnd)
      ? wanted[index]!
      : dataKept(file),
  );
  return { outcomes, possibleOn: systemsFor(outcomes) };
}

/** Of the files with one pattern, such as the segments of a log, keeps the one written last. */
function olderFilesLost(files: readonly DirtyFile[]): (FileOutcome | undefined)[] {
  const orderOf = ({ writes }: DirtyFile): number => writes.at(-1)?.order ?? 0;
  const newest = new Map(
    files.toSorted((a, b) => orderOf(a) - orderOf(b)).map((file) => [file.pattern, file]),
  );
  return files.map((file) => (newest.get(file.pattern) === file ? undefined : dataLost(file)));
}

/**
 * The changes of names that the last one does not depend on. After `rename(tmp, new); unlink(old)`
 * that is the rename, so neither `new` nor `old` is left.
 */
function independentOfLast({ entries }: MetadataJournal): JournalEntry[] {
  const keyOf = ({ folder, name }: NameChange): string => `${folder.number}/${name}`;
  const keptNames = new Set<string>();
  const undone: JournalEntry[] = [];
  for (const entry of entries.toReversed()) {
    if (entry.kind !== 'names') continue;
    // A folder that is created, moved or removed orders the changes of the names in it.
    if ([...entry.changes, ...entry.undo].some(({ inode }) => inode?.kind === 'folder')) break;
    const keys = nameChangesOf(entry).map(keyOf);
    if (keptNames.size > 0 && !keys.some((key) => keptNames.has(key))) undone.push(entry);
    else for (const key of keys) keptNames.add(key);
  }
  return undone.toReversed();
}
