/** Finds the tables of a SQL statement by the keywords before them. */
import { keywords, type Token, unquoted } from './tokens.ts';

export interface TableUse {
  readonly name: string;
  readonly alias: string | undefined;
  /** The keyword that introduces it, such as `JOIN`. `DELETE` stands for `DELETE FROM`. */
  readonly clause: string;
  /** The token index of the schema, or of the name if there is no schema. */
  readonly start: number;
  /** The token index of the name. */
  readonly nameIndex: number;
  /** The token index after the name and its alias. */
  readonly end: number;
}

export const clauses = keywords(`SELECT FROM WHERE GROUP HAVING WINDOW ORDER LIMIT OFFSET FETCH FOR
  UNION INTERSECT EXCEPT RETURNING SET VALUES INTO WHEN ;`);
export const joins = keywords('JOIN LEFT RIGHT INNER FULL CROSS NATURAL OUTER STRAIGHT_JOIN');
const reserved = clauses
  .union(joins)
  .union(keywords('ON USING WITH DEFAULT OVERRIDING VALUE USE FORCE LOCK IN TO TABLE STDIN'));
const unreserved = keywords('LOCK USE FORCE');
/** Words that may stand between a keyword and its table. */
const modifiers = keywords('ONLY LATERAL IGNORE LOW_PRIORITY DELAYED INTO IF NOT EXISTS TABLE');
export const verbs = keywords('INSERT REPLACE UPDATE DELETE MERGE TRUNCATE');
/** The keywords, besides `verbs`, that a table may follow. */
const sources = keywords('FROM JOIN STRAIGHT_JOIN USING TABLE COPY INTO');
/** A verb starts a statement only after one of these, unlike the UPDATE in `FOR UPDATE`. */
const beforeVerb = keywords('( ) ; ANALYZE VERBOSE');

export const nameOf = ({ kind, text }: Token): string =>
  kind === 'word' ? text.toLowerCase() : unquoted(text);

const isName = (token: Token | undefined): token is Token =>
  token?.kind === 'word' ? !reserved.has(token.key) : /^["`]/.test(token?.text ?? '');

/**
 * Lists the tables in order. For each token it decides whether a table may follow, and if so sets
 * `clause` and reads the table. A comma continues the current clause, as in `FROM a, b`. FROM
 * introduces no table in `extract(day FROM d)` and `IS DISTINCT FROM`. After a keyword that takes
 * no tables, the current clause is recorded as `SELECT`.
 */
export function tablesIn(tokens: readonly Token[]): TableUse[] {
  const uses: TableUse[] = [];
  /** The current clause at each depth of parentheses. It is empty in `extract(day FROM d)`. */
  const clauseStack = [''];
  for (let i = 0; i < tokens.length; i++) {
    const { key } = tokens[i]!;
    const before = tokens[i - 1]?.key ?? ';';
    const current = clauseStack.at(-1)!;
    if (key === '' || before === '.') continue;
    let clause: string | undefined;
    if (key === '(') {
      // As in `FROM (a JOIN b)`.
      clause = before === 'FROM' || before === 'JOIN' ? current || undefined : undefined;
      clauseStack.push('');
    } else if (key === ')') clauseStack.length = Math.max(1, clauseStack.length - 1);
    else if (key === ',') clause = sources.has(current) || verbs.has(current) ? current : undefined;
    else if (verbs.has(key) && beforeVerb.has(before) && tokens[i + 1]?.key !== '(') clause = key;
    else if (key === 'FROM' && (current === '' || before === 'DISTINCT')) continue;
    else if (key === 'FROM' && current === 'DELETE' && uses.at(-1)?.end !== i) clause = current;
    else if (sources.has(key) && (key !== 'COPY' || before === ';')) clause = key;
    else if (clauses.has(key) || key === 'UPDATE') clauseStack[clauseStack.length - 1] = 'SELECT';
    if (clause === undefined) continue;
    clauseStack[clauseStack.length - 1] = clause;
    const use = tableAt(tokens, i + 1, clause);
    if (use === undefined) continue;
    uses.push(use);
    i = use.end - 1;
  }
  return uses;
}

/** Reads `schema.name AS alias` at the index `from`. Returns undefined for a function or query. */
function tableAt(tokens: readonly Token[], from: number, clause: string): TableUse | undefined {
  let start = from;
  while (start < from + 5 && modifiers.has(tokens[start]?.key)) start++;
  // PostgreSQL allows these as the name of a table, but after one they are MySQL's keywords.
  if (!isName(tokens[start]) && !unreserved.has(tokens[start]?.key)) return undefined;
  let nameIndex = start;
  while (tokens[nameIndex + 1]?.key === '.' && nameIndex + 2 < tokens.length) nameIndex += 2;
  if (tokens[nameIndex + 1]?.key === '(' && /FROM|JOIN|USING/.test(clause)) return undefined;
  const next = nameIndex + (tokens[nameIndex + 1]?.key === 'AS' ? 2 : 1);
  const alias = isName(tokens[next]) && clause !== 'TABLE' ? nameOf(tokens[next]) : undefined;
  return {
    name: nameOf(tokens[nameIndex]!),
    alias,
    clause,
    start,
    nameIndex,
    end: (alias ? next : nameIndex) + 1,
  };
}

/** Finds the first of `stops` outside of parentheses, or else the enclosing `)` or the end. */
export function endOf(tokens: readonly Token[], start: number, stops?: typeof clauses): number {
  for (let i = start, depth = 0; i < tokens.length; i++) {
    const { key } = tokens[i]!;
    if (key === '(' || key === '[' || key === 'CASE') depth++;
    else if (key === ')' || key === ']' || (key === 'END' && depth > 0)) depth--;
    if (depth < 0 || (depth === 0 && stops?.has(key) && tokens[i - 1]?.key !== '.')) return i;
  }
  return tokens.length;
}

const itemEnds = clauses.difference(keywords('VALUES')).union(keywords(','));

/** The items of the comma-separated list at `start`, each with the comma before it. */
export function listAt<T extends Token>(tokens: readonly T[], start: number): T[][] {
  let end = endOf(tokens, start, itemEnds);
  const items = [tokens.slice(start, end)];
  while (tokens[end]?.key === ',')
    items.push(tokens.slice(end, (end = endOf(tokens, end + 1, itemEnds))));
  return items;
}
