/** Reads the assignments of an `UPDATE` or an upsert, and how they treat the old values. */
import { endOf, listAt, nameOf } from './tables.ts';
import { keywords, type Token } from './tokens.ts';

export interface Assignment {
  readonly table: string | undefined;
  readonly column: string;
  /** For `a[1] = 2`, which keeps the rest of `a`, it is the whole assignment. */
  readonly value: readonly Token[];
  /** The clause `FROM` after the assignments, which may supply the value. */
  readonly source: readonly Token[];
}

const sourceEnds = keywords('WHERE RETURNING ;');

/** Those of `UPDATE … SET` and of `ON DUPLICATE KEY UPDATE`. */
export function assignmentsIn(tokens: readonly Token[]): Assignment[] {
  const assignments: Assignment[] = [];
  let isUpdate = false;
  for (let i = 0; i < tokens.length; i++) {
    const { key } = tokens[i]!;
    isUpdate = key === 'UPDATE' || (isUpdate && key !== ';');
    const isUpsert = key === 'UPDATE' && tokens[i - 2]?.key === 'DUPLICATE';
    if (!isUpsert && !(isUpdate && key === 'SET')) continue;
    const items = listAt(tokens, i + 1);
    const end = items.reduce((index, item) => index + item.length, i + 1);
    const source =
      tokens[end]?.key === 'FROM' ? tokens.slice(end, endOf(tokens, end, sourceEnds)) : [];
    for (const item of items) assignments.push(...assignedBy(item, source));
  }
  return assignments;
}

/** Reads `t.a = 1` or `(a, b) = (1, 2)`. */
function assignedBy(item: readonly Token[], source: readonly Token[]): Assignment[] {
  const end = item.findIndex(({ key }) => key === '=' || key === '[');
  const table = end > 2 && item[end - 2]!.key === '.' ? nameOf(item[end - 3]!) : undefined;
  const value = item[end]?.key === '=' ? item.slice(end + 1) : item;
  return item
    .filter(({ kind }, i) => i < end && kind !== 'sign' && item[i + 1]!.key !== '.')
    .map((token) => ({ table, column: nameOf(token), value, source }));
}

/** Whether the new value does not name the column, unlike that of `SET n = n + 1`. */
export const isBlind = ({ column, value, source }: Assignment): boolean =>
  ![...value, ...source].some((token) => isColumn(token, column));

/** Whether it adds to the column, or subtracts from it. */
export const isAddition = (assignment: Assignment): boolean =>
  !isBlind(assignment) && assignment.value.some(({ key }) => key === '+' || key === '-');

/** Whether the database computes the value: from the stored one, or by a subquery. */
export const isComputed = ({ column, value }: Assignment): boolean =>
  value.some(
    (token, i) =>
      token.key === 'SELECT' || (isColumn(token, column) && !proposedRow.has(value[i - 2]?.key)),
  );

/** In an upsert, `EXCLUDED.n` and `VALUES(n)` are what the client has sent. */
const proposedRow = keywords('EXCLUDED VALUES');

/** Whether a `WHERE` tests one of the columns, such as a version or a fencing token. */
export function testsAnyOf(tokens: readonly Token[], columns: readonly string[]): boolean {
  let isInCondition = false;
  for (const token of tokens) {
    if (token.key === 'WHERE') isInCondition = true;
    else if (token.key === 'RETURNING' || token.key === 'INSERT') isInCondition = false;
    else if (isInCondition && columns.some((column) => isColumn(token, column))) return true;
  }
  return false;
}

/** Double quotes may enclose a name in MySQL too, so only single ones rule it out. */
const isColumn = (token: Token, column: string): boolean =>
  !token.text.startsWith("'") && nameOf(token).toLowerCase() === column.toLowerCase();
