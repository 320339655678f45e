/**
 * Classifies what a user's function has thrown. A failed assertion is a finding about the service,
 * a bug in the function is an error of the workload, and anything else counts as an outage.
 *
 * `originOf` names where an error was thrown: `file:line` for the user's code, or else a package.
 * So `/:\d+$/` tests for the user's code.
 */
import { stripVTControlCharacters } from 'node:util';
import { amountColumn, type FailedAssertion } from '../../core/model/action-marks.ts';
import { fields } from '../../core/data/fields.ts';
import { isThrownByDsp, errorOriginOf } from '../../core/host/origin.ts';
import { present } from '../../core/data/present.ts';
import { redactor } from '../../redaction/current.ts';
import { isOperationError } from '../../core/seams/client.ts';
import { shown } from '../../core/text/shown.ts';
import { shortened } from '../../core/text/visible-text.ts';
import { printComparison } from '../../core/model/assertion-text.ts';
import { SqlError } from './sql.ts';

/**
 * Describes a failed assertion, with the values that may identify the rows behind it. It recognises
 * `node:assert`, Chai and Vitest by the error's name, and Jest by its `matcherResult`.
 */
export function failedAssertionOf(thrown: unknown): FailedAssertion | undefined {
  const error = fields(thrown);
  if (error['name'] !== 'AssertionError' && error['matcherResult'] === undefined) return undefined;
  const { actual, expected } = { ...error, ...fields(error['matcherResult']) };
  const isComparison =
    error['generatedMessage'] === true &&
    /^(deep)?(strict)?equal$/i.test(String(error['operator']));
  const message = isComparison
    ? printComparison({ expected: shown(expected), got: shown(actual) })
    : oneLine(String(error['message']));
  const numbersInMessage = error['generatedMessage'] === true ? [] : numbersIn(message);
  const rejected: readonly unknown[] = Array.isArray(actual) ? actual : [actual];
  const rows = [numbersInMessage, ...rejected.slice(0, rowsMax).map((row) => atomsIn(row, 3))]
    .filter((row) => row.length > 0)
    .map((row) => row.slice(0, atomsMax));
  return { message, ...present({ origin: errorOriginOf(thrown) }), rows };
}

/**
 * `TypeError: … (dsp.config.ts:12)` for an error that the language raised in the user's own code.
 * `fetch` and some drivers use the same types for network errors, but give a cause or throw from
 * their own package.
 */
export function bugOf(thrown: unknown): string | undefined {
  if (!(thrown instanceof Error) || thrown.cause !== undefined) return undefined;
  if (!/^(Type|Reference|Range|Syntax)Error$/.test(thrown.name)) return undefined;
  const origin = errorOriginOf(thrown);
  const isOfPackage = origin !== undefined && !/:\d+$/.test(origin) && !isThrownByDsp(thrown);
  if (isOfPackage) return undefined;
  return `${thrown.name}: ${oneLine(thrown.message)}${origin === undefined ? '' : ` (${origin})`}`;
}

/** The SQLSTATE class 42 has syntax errors, unknown names and missing privileges. */
export const bugOrWrongQueryOf = (thrown: unknown): string | undefined =>
  thrown instanceof SqlError && thrown.sqlState.startsWith('42')
    ? `SqlError: ${withOrigin(thrown)}`
    : bugOf(thrown);

/** Whether the user's assertion failed. A driver's assertion says nothing about the service. */
export const isUserAssertion = (thrown: unknown): boolean =>
  failedAssertionOf(thrown) !== undefined &&
  /:\d+$|chai|expect|vitest|should|assert/.test(errorOriginOf(thrown) ?? '');

/**
 * Whether the user's code created this error, as in `throw new Error('booked twice')`. Errors that
 * are passed on from Node.js, a driver or `http` have a code, a cause or another top frame.
 */
export const isUserError = (thrown: unknown): thrown is Error =>
  thrown instanceof Error &&
  thrown.cause === undefined &&
  !('code' in thrown) &&
  thrown.name !== 'HttpError' &&
  !isOperationError(thrown) &&
  !isThrownByDsp(thrown) &&
  bugOf(thrown) === undefined &&
  /:\d+$/.test(errorOriginOf(thrown) ?? '');

/** The message with its source line: `booked twice (dsp.config.ts:12)`. */
export function withOrigin(error: Error): string {
  const origin = errorOriginOf(error);
  return `${oneLine(error.message)}${origin === undefined ? '' : ` (${origin})`}`;
}

/** Presents a 404 in an invariant as a failed assertion about the ids in the request. */
export const notFoundFailure = (error: Error, request: string): FailedAssertion => ({
  message: oneLine(error.message),
  ...present({ origin: errorOriginOf(error) }),
  rows: [numbersIn(request).slice(0, atomsMax)],
});

/** Limits on what a failed assertion records: rows, and atoms (numbers and strings) in each. */
const rowsMax = 10;
const atomsMax = 20;

export const oneLine = (text: string): string =>
  shortened(stripVTControlCharacters(text).replaceAll(/\s+/g, ' ').trim(), 300);

const numbersIn = (text: string): number[] => (text.match(/\b\d+\b/g) ?? []).map(Number);

/**
 * The numbers and short strings in a value that may identify a row, with secrets redacted. A string
 * also gives the numbers in it, because drivers return some integers as strings.
 */
function atomsIn(value: unknown, depth: number): (number | string)[] {
  if (typeof value === 'number' || typeof value === 'bigint') return [Number(value)];
  if (typeof value === 'string')
    return value.length > 100 ? [] : [value, ...numbersIn(value).slice(0, 3)];
  if (typeof value !== 'object' || value === null || depth === 0) return [];
  return Object.entries(value)
    .slice(0, atomsMax)
    .filter(([name]) => !amountColumn.test(name))
    .flatMap(([name, inner]) =>
      atomsIn(inner, depth - 1).map(
        (atom) => redactor().data(atom, redactor().names.secrecyOf(name)) as typeof atom,
      ),
    );
}
