/** Shortens the message of a failed assertion for a headline, and rewrites its JSON as prose. */
import { shortened } from '../../src/core/text/visible-text.ts';
import { parseComparison } from '../../src/core/model/assertion-text.ts';

const lengthMax = 80;

/**
 * Turns `expected [], got [{"seat":4},{"se…` into `found seat=4 and more`. It uses regular
 * expressions because the history has only the message, whose JSON may be truncated anywhere.
 */
export function plainMessage(message: unknown): string {
  const text = String(message);
  const { expected, got = '' } = parseComparison(text) ?? {};
  const unwanted = expected === '[]' ? got : '';
  // A list of rows that should be empty: show the first row, and whether more follow.
  const [, row, more] = /^\[\{(.*?)(?:\}(,\{|,?…).*|\}\])?$/s.exec(unwanted) ?? [];
  if (row !== undefined)
    return `found ${shortened(withoutJsonSyntax(row), lengthMax - 20)}${more ? ' and more' : ''}`;
  // A list of plain values that should be empty.
  const list = /^\[(.*?)\]?$/s.exec(unwanted)?.[1];
  if (list !== undefined) return shortened(`found ${withoutJsonSyntax(list)}`, lengthMax / 2);
  // Any other comparison, or a free-form message.
  const shorten = (json: string, max: number): string =>
    shortened(/\{"|\[[[\]"\d-]/.test(json) ? withoutJsonSyntax(json) : json, max);
  return expected === undefined
    ? shorten(text, 1.5 * lengthMax)
    : `expected ${shorten(expected, lengthMax / 2)}, got ${shorten(got, lengthMax / 2)}`;
}

const punctuation: Readonly<Record<string, string>> = {
  '[': '(',
  '{': '(',
  ']': ')',
  '}': ')',
  ',': ', ',
};

/**
 * Unquotes strings, and turns `"key":` into `key=`, `[]` into `none` and brackets into parentheses.
 */
const withoutJsonSyntax = (json: string): string =>
  json.replaceAll(
    /"((?:[^"\\]|\\.)*)(?:"(:)?|$)|\[\]|[[\]{}]|,(?! )/g,
    (token: string, string?: string, colon?: string) =>
      string === undefined
        ? (punctuation[token] ?? 'none')
        : `${string || "''"}${colon ? '=' : ''}`,
  );
