/** `--rename FROM=TO`: gives functions the names that a checker knows. */
import { usageError } from '../../core/errors.ts';
import type { GrowingColumns } from '../../core/history/entry-columns.ts';
import { internedNumberOf } from '../../core/data/numbering.ts';
import type { ProblemLog } from './problems.ts';

/** New names by the names in the file. */
export type Renames = Readonly<Record<string, string>>;

/** Each value is `FROM=TO`, or several separated by commas. Throws a `usage` error. */
export function parseRenames(values: readonly string[]): Renames {
  const renames = new Map<string, string>();
  for (const text of values.flatMap((each) => each.split(','))) {
    const [, from, to] = /^:?([^=\s]+)=:?([^=\s]+)$/.exec(text.trim()) ?? [];
    if (from === undefined || to === undefined)
      throw usageError(`--rename: "${text}" is not FROM=TO`, 'for example: --rename broadcast=add');
    if (renames.has(from)) throw usageError(`--rename: ${from} is renamed twice`);
    renames.set(from, to);
  }
  return Object.fromEntries(renames);
}

export const renamed = (f: string, renames: Renames): string =>
  Object.hasOwn(renames, f) ? renames[f]! : f;

export function renameFunctions(columns: GrowingColumns, renames: Renames, log: ProblemLog): void {
  if (Object.keys(renames).length === 0) return;
  const names = [...columns.functions];
  for (const from of Object.keys(renames))
    if (!names.includes(from)) log.remark(`--rename: the history has no function ${from}`);
  const numbers = names.map((f) =>
    internedNumberOf(columns.numberings.functions, renamed(f, renames)),
  );
  for (let row = 0; row < columns.length; row++) columns.f[row] = numbers[columns.f[row]!]!;
}
