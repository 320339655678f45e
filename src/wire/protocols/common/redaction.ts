/**
 * The types and helpers that the protocols' `redact` functions share. Those remove secrets from
 * requests and results before they are recorded.
 *
 * `redactor()` is the current run's redactor, which knows the names that indicate a secret. A
 * `Secrecy` says when to hide a value: `always`, or `if-random` (only if it looks random). It is
 * undefined if no name indicates a secret.
 */
import { redactor } from '../../../redaction/current.ts';
import { type Secrecy, strictest } from '../../../redaction/names.ts';
import type { Redactor } from '../../../redaction/redactor.ts';
import type { Exchange } from '../../../core/model/exchange.ts';

export type Redactable = Pick<Exchange, 'text' | 'parameters'> & Partial<Exchange>;

/** A request without its secrets. */
export interface Redacted {
  readonly text: string;
  readonly parameters: readonly string[];
  /** Redacts the request's result, unless that is an error. */
  readonly redactResult: (result: string) => string;
  /**
   * Pairs of a literal and its replacement, for redacting an error message. An error may quote a
   * literal without the column name that showed it to be secret.
   */
  readonly hidden: readonly (readonly [string, string])[];
}

/** Redacts free text with the current run's redactor. */
export const redactText = (text: string): string => redactor().text(text);

/** Returns a getter for a value that is created once for each run's redactor. */
export function perRedactor<T>(create: () => T): () => T {
  const values = new WeakMap<Redactor, T>();
  return () => {
    if (!values.has(redactor())) values.set(redactor(), create());
    return values.get(redactor())!;
  };
}

/**
 * Returns `if-random` if any of the values is the name of a secret. In a table of settings, one
 * value of a row may be that name and another the secret itself.
 */
export const settingSecrecy = (values: readonly string[]): Secrecy =>
  values.some((value) => keySecrecy(value) === 'always') ? 'if-random' : undefined;

/** Splits a key into parts. Django joins its prefix and the session id without a separator. */
export const keySeparator = /([:/{}']|(?<=sessions)\.cache(?:d_db)?)/;

/** How secret the value under a key is. Any part of the key may show that, as in `password:7`. */
export function keySecrecy(key: string): Secrecy {
  const { names } = redactor();
  if (!names.mayOccurIn(key) || /[\s"]/.test(key)) return undefined;
  return strictest(key.split(keySeparator).map((part) => names.secrecyOf(part)));
}
