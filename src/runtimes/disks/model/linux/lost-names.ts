/** Lists the files that a power failure removed or brought back. */
import { basename } from 'node:path';
import type { PowerLoss } from '../../../../core/faults/power-loss.ts';

/** Limits the lists, because a lost folder may contain any number of files. */
const namesMax = 100;

/** Compares the files by their paths, before and after. */
export function lostNames<File>(
  before: ReadonlyMap<string, File>,
  after: ReadonlyMap<string, File>,
): Omit<PowerLoss, 'bytesLost'> {
  const lost = [...before.keys()].filter((path) => !after.has(path));
  const restored = [...after.keys()].filter((path) => after.get(path) !== before.get(path));
  return {
    ...(lost.length > 0 && { filesLost: namesOf(lost) }),
    ...(restored.length > 0 && { filesRestored: namesOf(restored) }),
  };
}

const namesOf = (paths: readonly string[]): string[] =>
  paths.slice(0, namesMax).map((path) => basename(path));
