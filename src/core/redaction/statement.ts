/** Redacts a statement together with its parameters, whose columns only the statement names. */
import { redactor } from './current.ts';
import type { Hide } from './patterns.ts';
import { hideLiteral, redactSql } from './sql.ts';
import type { Sent } from '../wire/exchange.ts';

export interface RedactedStatement extends Sent {
  /** Redacts the server's error message, which may quote a value without its column. */
  readonly inError: (message: string) => string;
}

export function redactStatement(sent: Sent, isSql: boolean): RedactedStatement {
  const current = redactor();
  const hidden = new Map<string, string>();
  const hide: Hide = (value, secrecy) => {
    const shown = current.hide(value, secrecy);
    if (shown !== value) hidden.set(value, shown);
    return shown;
  };
  const sql = isSql
    ? redactSql(sent.text, 'log', current.names, (literal, secrecy) =>
        hideLiteral(literal, secrecy, hide),
      )
    : undefined;
  return {
    text: current.text(sql?.text ?? sent.text),
    parameters: sent.parameters.map((value, index) =>
      current.text(hideLiteral(current.knownValues(value), sql?.parameters.get(index), hide)),
    ),
    inError: (message) =>
      current.text(
        message.replaceAll(/(?<=["'])[^"']+/g, (quoted) => hidden.get(quoted) ?? quoted),
      ),
  };
}
