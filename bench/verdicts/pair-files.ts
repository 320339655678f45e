/** The files that a pair consists of. A run sees no others, so their digest identifies the pair. */
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Pair, repository } from './pair.ts';

const generated = new Set(['node_modules', 'results', '.venv', 'target']);

/** Paths from the repository's root. */
export function filesOf({ folder, program, uses }: Pair): string[] {
  const folders = [folder, program, 'bench/verdicts/programs/shared', ...uses];
  return [...new Set(folders.flatMap(filesBelow))].toSorted();
}

export function digestOfPair(pair: Pair): string {
  const hash = createHash('sha256');
  for (const path of filesOf(pair))
    hash.update(`\0${path}\0`).update(readFileSync(join(repository, path)));
  return hash.digest('hex');
}

function filesBelow(folder: string): string[] {
  return readdirSync(join(repository, folder), { withFileTypes: true })
    .filter(({ name }) => !generated.has(name))
    .flatMap((entry) => {
      const path = join(folder, entry.name);
      return entry.isDirectory() ? filesBelow(path) : [path];
    });
}
