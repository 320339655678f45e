/**
 * The only names that influence a grade in `dsp explore`. A difference in these tables and columns
 * is a warning at most, and the finding says why. docs/guides/explore.md has the same list.
 */
import { memoize } from '../../src/core/data/memoize.ts';
import type { RowChange } from '../../src/core/model/explore.ts';

/** `lastSeenAt` and `last-seen-at` both become `_last_seen_at_`. */
export const delimitedWords = (name: string): string =>
  `_${name.replaceAll(/(?<=[a-z\d])(?=[A-Z])/g, '_')}_`.toLowerCase().replaceAll(/[\W_]+/g, '_');

/** `public."Orders"` becomes `orders`. */
export const bareName: (table: string) => string = memoize((table) =>
  table.split('.').at(-1)!.replaceAll(/["`]/g, '').toLowerCase(),
);

/** The name alone is not enough, because a conference has sessions too. */
const sessionColumns: Readonly<Record<string, readonly string[]>> = {
  Django: ['session_key', 'session_data'],
  'Rails, Flask-Session and express-mysql-session': ['session_id', 'data'],
  'connect-pg-simple': ['sid', 'sess'],
  Laravel: ['payload', 'last_activity'],
  'Spring Session': ['session_id', 'last_access_time'],
  "Spring Session's attributes": ['session_primary_id', 'attribute_bytes'],
};

/** Whether the row is in the table where a web framework keeps its sessions. */
export function isSessionRow({ table, before, after }: RowChange): boolean {
  if (!/session/i.test(table)) return false;
  const columns = new Set(Object.keys({ ...before, ...after }).map((name) => name.toLowerCase()));
  return Object.values(sessionColumns).some((names) => names.every((name) => columns.has(name)));
}

/** The columns that frameworks stamp by themselves. */
export const isBookkeepingColumn = (column: string): boolean =>
  /^(updated_?at|modified_?at|last_?login(_?at)?)$/i.test(column);
