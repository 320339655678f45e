/** The files that a pair consists of. A run sees no others, so their digest identifies the pair. */
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Form, invocationOf, type Pair, repository } from './pair.ts';

const generated = new Set(['node_modules', 'results', '.venv', 'target']);

/** Paths from the repository's root. Markdown is left out, so editing it outdates no result. */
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

/** Equal for pairs whose twins have the same files and commands, and are scored alike. */
export function twinKeyOf(pair: Pair, form: Form): string {
  const { folder, program, packages, build, prepare, expected } = pair;
  const files = filesOf(pair).filter((path) => path !== join(folder, 'pair.json'));
  const command = invocationOf(pair, 'twin', form);
  const { twinHint, twinText, warning, refusal } = expected;
  const patterns = [twinHint, twinText, warning, refusal].map((pattern) => pattern?.source);
  return JSON.stringify({ files, program, packages, build, prepare, command, patterns });
}

function filesBelow(folder: string): string[] {
  return readdirSync(join(repository, folder), { withFileTypes: true })
    .filter(({ name }) => !generated.has(name) && !name.endsWith('.md'))
    .flatMap((entry) => {
      const path = join(folder, entry.name);
      return entry.isDirectory() ? filesBelow(path) : [path];
    });
}
