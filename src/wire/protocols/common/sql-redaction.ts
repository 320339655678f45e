/**
 * Redacts a SQL statement, its parameters and its rows by the names of their columns. A `Secrecy`
 * says when a value is hidden: always, or only if it looks random. `redactor()` is the current
 * run's redactor, which knows the secret names and values.
 */
import { redactor } from '../../../redaction/current.ts';
import { contentColumn, type Secrecy } from '../../../redaction/names.ts';
import { type RedactedSql, redactSql } from '../../../redaction/sql.ts';
import { cachedSqlAccess } from '../../../sql/access.ts';
import { splitTags } from '../../../sql/tags.ts';
import { type Dialect, literalPattern, memoizeSql } from '../../../sql/tokens.ts';
import {
  perRedactor,
  type Redactable,
  type Redacted,
  redactText,
  settingSecrecy,
} from './redaction.ts';

interface RedactedStatement extends RedactedSql, Pick<Redacted, 'hidden'> {
  readonly secrecyOf: (column: string) => Secrecy;
}

const statementCache = perRedactor(() => memoizeSql(redactStatement));

/** A `column=value` pair of a result, or text that has none. */
const resultField = new RegExp(`([^=]*)=(${literalPattern}|[^,;]*)|[^=]+`, 'g');

/** Redacts one request, and returns with it a function that redacts its result. */
export function redactSqlExchange(sent: Redactable, dialect: Dialect): Redacted {
  // Tags are comments around the statement. Without them, repeated statements hit the cache.
  const [before, sql, after] = splitTags(sent.text);
  const {
    text,
    hidden,
    aliases,
    secrecyOf,
    parameters: secrecyByParameter,
  } = statementCache()(sql, dialect);
  // A table of settings has a secret's name in one value and the secret in another. So once a
  // parameter or a result value is such a name, the other values become suspect.
  let secrecyFromSetting = settingSecrecy(sent.parameters);
  const parameters = sent.parameters.map((value, i) =>
    redactor().literal(
      value,
      secrecyByParameter.get(i) ?? (settingSecrecy([value]) ? undefined : secrecyFromSetting),
    ),
  );
  const redactField = (field: string, label?: string, value?: string): string => {
    if (label === undefined || value === undefined) return redactText(field);
    // The label includes the text since the previous value, such as `, ` or `7 rows: `.
    const name = label.replace(/^.*[,;:] /s, '');
    // `?` is a column whose name is unknown, so it could hold anything.
    const columnSecrecy =
      name === '?' ? 'always' : (secrecyOf(name) ?? aliases.get(name.toLowerCase()));
    const secrecy =
      columnSecrecy ??
      (secrecyFromSetting && contentColumn.test(name) ? secrecyFromSetting : undefined);
    secrecyFromSetting ??= settingSecrecy([value]);
    return `${redactor().knownValues(label)}=${redactor().literal(value, secrecy)}`;
  };
  return {
    text: before === '' && after === '' ? text : redactText(before) + text + redactText(after),
    parameters,
    redactResult: (rows) => rows.replace(resultField, redactField),
    hidden: [...hidden, ...sent.parameters.map((value, i) => [value, parameters[i]!] as const)],
  };
}

const none = new Map<never, never>();

/** Redacts the literals in a statement, and finds which parameters and aliases are secret. */
function redactStatement(sql: string, dialect: Dialect): RedactedStatement {
  const { names } = redactor();
  // A fast path: drivers that inline parameters defeat the cache, and most SQL names no secret.
  if (!names.mayOccurIn(sql) && !/identified|crypt/i.test(sql)) {
    const secrecyOf = names.secrecyOf.bind(names);
    return { text: redactText(sql), parameters: none, aliases: none, hidden: [], secrecyOf };
  }
  const { reads, writes } = cachedSqlAccess(sql, dialect);
  const secrecyOf = (column: string): Secrecy =>
    names.secrecyIn(writes[0] ?? reads[0] ?? '', column);
  const hidden: [string, string][] = [];
  // Only literals and comments are free text: in `s.session_id=u1_0.id` there is no secret.
  const redacted = redactSql(sql, dialect, { secrecyOf }, (literal, secrecy) => {
    const shown = redactor().literal(literal, secrecy);
    if (shown !== literal) hidden.push([literal.replace(/^e'/i, "'"), shown]);
    return shown;
  });
  return { ...redacted, text: redactor().knownValues(redacted.text), hidden, secrecyOf };
}
