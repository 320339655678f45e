/** Lists the distinct states that a power failure can leave now. It reads no file content. */
import {
  allKept,
  type CrashState,
  isOutOfOrder,
  linuxStates,
  onlyLostPrefix,
  posixStates,
} from '../../../../core/faults/crash-state.ts';
import type { FileOutcome } from './file-outcomes.ts';
import type { JournalEntry, MetadataJournal } from './metadata-journal.ts';
import { type DirtyFile, outcomesOf, recipeNamed } from './recipes.ts';
import type { TreePaths } from './tree-paths.ts';

/** Each state costs time for each dirty file, and a server may give its files arbitrary names. */
const onlyLostMax = 16;

/** The harshest first, and `all-kept` last. */
export function crashStatesOf(journal: MetadataJournal, paths: TreePaths): CrashState[] {
  const files = paths.dirtyFiles();
  if (files.length === 0 && journal.entries.length === 0) return [{ name: allKept, signature: '' }];
  const patterns = distinct(files.map(({ pattern }) => pattern)).slice(0, onlyLostMax);
  const labels = journal.entries.flatMap((entry) => {
    const label = labelOf(entry, paths);
    return label === undefined ? [] : [{ entry, label }];
  });
  const byEffect = new Map<string, CrashState>();
  const addIfDistinct = (name: string): void => {
    const recipe = recipeNamed(name);
    const undone = new Set(recipe.undone?.(journal));
    const { outcomes } = outcomesOf(recipe, files, Infinity, journal.writeOrder);
    const fates = labels.map(({ entry }) => (undone.has(entry) ? 'lost' : 'kept'));
    const effect = [...fates, ...outcomes.map(effectOf)].join(';');
    if (byEffect.has(effect)) return;
    const names = labels.map(({ label }, i) => `${label} ${fates[i]!}`);
    const data = files.map((file, i) => `${changeOf(file)}:${file.pattern} ${outcomes[i]!.name}`);
    byEffect.set(effect, { name, signature: distinct([...names, ...data]).join(', ') });
  };
  const names = [
    allKept,
    ...linuxStates.filter((name) => journal.writeOrder === 'any-order' || !isOutOfOrder(name)),
    ...patterns.map((pattern) => `${onlyLostPrefix}${pattern}`),
    ...(journal.guarantees === 'posix' ? posixStates : []),
  ];
  for (const name of names) addIfDistinct(name);
  const [unharmed, ...harmed] = byEffect.values();
  return [...harmed, unharmed!];
}

const distinct = (strings: readonly string[]): string[] => [...new Set(strings)].toSorted();

/** Undefined for a change of a file that has no name. */
function labelOf(entry: JournalEntry, paths: TreePaths): string | undefined {
  if (entry.kind !== 'names') {
    const path = paths.files.get(entry.file);
    return path === undefined ? undefined : `${entry.kind}:${paths.patternOf(path)}`;
  }
  const { changes } = entry;
  const call = changes.length > 1 ? 'rename' : changes[0]?.inode ? 'create' : 'unlink';
  const patterns = changes.map((change) => paths.patternOf(paths.ofName(change) ?? change.name));
  return `${call}:${patterns.join('>')}`;
}

function changeOf({ size, sizes, pages }: DirtyFile): string {
  if (pages.failed.size > 0) return 'failed-sync';
  if (size > sizes.onDisk) return 'append';
  return pages.dirty.size > 0 ? 'overwrite' : 'mapped';
}

const effectOf = ({ size, lost, stop }: FileOutcome): string =>
  `${size} ${lost.join()} ${stop?.index} ${stop?.at}`;
