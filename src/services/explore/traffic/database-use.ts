/** Reads from a request's statements and rows which strings the service has used, and how. */
import type { RowChange, Statement } from '../../../core/model/explore.ts';
import { dialectOf } from '../../../wire/protocols/registry.ts';
import { nameOf } from '../../../sql/tables.ts';
import { keywords, memoizeSql, sqlTokens, unquoted } from '../../../sql/tokens.ts';
import { isHousekeeping, templateOf } from '../../../wire/scheduler/templates.ts';
import {
  isIdentifyingName,
  type ServiceUse,
  type UsedValue,
} from '../../traffic/paths/evidence.ts';
import { changedNames, type DatabaseSchema, statementAccess } from '../footprint.ts';

type SentStatement = Pick<Statement, 'protocol' | 'text' | 'parameters' | 'actor'>;

/** A longer string is content, and not a part of a path. */
const valueLengthMax = 250;

export function databaseUseOf(
  statements: readonly SentStatement[],
  rows: readonly RowChange[],
  schema: DatabaseSchema,
): Pick<ServiceUse, 'rows' | 'values' | 'behaviour'> {
  const templates = statements
    .filter((each) => each.actor !== undefined && !isHousekeeping(each))
    // The template of a Redis command or an HTTP call keeps the words of its key or path.
    .map((each) => (dialectOf(each.protocol) ? templateOf(each) : each.text.split(' ', 1)[0]!));
  return {
    rows,
    values: [...statements.flatMap(valuesInStatement), ...rows.flatMap(valuesInRow)],
    behaviour: [...new Set([...templates, ...changedNames(rows, schema).toSorted()])].join(' '),
  };
}

const valuesInRow = ({ table, before, after }: RowChange): UsedValue[] =>
  Object.entries(after ?? before ?? {}).flatMap(([column, value]) =>
    typeof value === 'string' && value.length <= valueLengthMax
      ? [{ value, tables: [table], column, isSearched: false }]
      : [],
  );

function valuesInStatement(statement: SentStatement): UsedValue[] {
  const { kind, reads, writes } = statementAccess(statement);
  const tables = [...reads, ...writes];
  const dialect = dialectOf(statement.protocol);
  if (dialect === undefined) {
    const quoted = statement.text.match(/(?<=')[^'\s]{1,250}(?=')/g) ?? [];
    const inKeys = tables.flatMap((key) => key.split(/[:/]/));
    return [
      ...quoted.map((value) => ({ value, tables: [], column: '', isSearched: kind === 'read' })),
      ...inKeys.map((value) => ({ value, tables: [], column: '', isSearched: false })),
    ];
  }
  return operandsOf(statement.text, dialect).flatMap(({ source, column }) => {
    const literal = typeof source === 'number' ? statement.parameters[source] : source;
    if (!literal?.startsWith("'") || literal.length > valueLengthMax) return [];
    // `DELETE FROM jobs WHERE state = 'failed'` does not make `failed` the name of a job.
    const isSearched = kind === 'read' || isIdentifyingName(column);
    return [{ value: unquoted(literal), tables, column, isSearched, isInWrite: kind !== 'read' }];
  });
}

interface Operand {
  /** A literal, or the index of a parameter. */
  readonly source: string | number;
  /** The column that it is compared with, if it is in a condition. */
  readonly column: string;
}

/** What may stand between a column and its value, as in `lower(name::text) = lower($1)`. */
const operatorWords = keywords('IN LIKE ILIKE ANY LOWER UPPER BINARY CAST AS TEXT VARCHAR CITEXT');

const operandsOf = memoizeSql((sql, dialect): readonly Operand[] => {
  const operands: Operand[] = [];
  let lastName = '';
  let isInCondition = false;
  let parameterCount = 0;
  for (const token of sqlTokens(sql, dialect)) {
    const { kind, key, text } = token;
    if (key === 'WHERE' || key === 'ON') isInCondition = true;
    else if (/^(?:SET|VALUES|SELECT|UPDATE)$/.test(key)) isInCondition = false;
    if (kind === 'name' || (kind === 'word' && !operatorWords.has(key))) lastName = nameOf(token);
    if (kind !== 'string' && kind !== 'parameter') continue;
    const index = text === '?' ? parameterCount++ : Number(text.slice(1)) - 1;
    const source = kind === 'string' ? text : index;
    operands.push({ source, column: isInCondition ? lastName : '' });
  }
  return operands;
});
