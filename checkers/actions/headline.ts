/** The message of a failed assertion for a headline: short, and without JSON. */
import { shortened } from '../../src/core/text/visible-text.ts';

const lengthMax = 80;

/**
 * `found seat=4 and more` for `expected [], got [{"seat":4},{"se…`. It works on the text, because
 * the history has only that, and its JSON may be cut anywhere.
 */
export function plainMessage(message: unknown): string {
  const text = String(message);
  const [, row, more] = /^expected \[\], got \[\{(.*?)(?:\}(,\{|,?…).*|\}\])?$/s.exec(text) ?? [];
  if (row !== undefined)
    return `found ${shortened(plain(row), lengthMax - 20)}${more ? ' and more' : ''}`;
  const list = /^expected \[\], got \[(.*?)\]?$/s.exec(text)?.[1];
  if (list !== undefined) return shortened(`found ${plain(list)}`, lengthMax / 2);
  const [, expected, got] = /^expected (.*?), got (.*)$/s.exec(text) ?? [];
  const part = (json: string, max: number): string =>
    shortened(/\{"|\[[[\]"\d-]/.test(json) ? plain(json) : json, max);
  return expected === undefined
    ? part(text, 1.5 * lengthMax)
    : `expected ${part(expected, lengthMax / 2)}, got ${part(got!, lengthMax / 2)}`;
}

const marks: Readonly<Record<string, string>> = {
  '[': '(',
  '{': '(',
  ']': ')',
  '}': ')',
  ',': ', ',
};

const plain = (json: string): string =>
  json.replaceAll(
    /"((?:[^"\\]|\\.)*)(?:"(:)?|$)|\[\]|[[\]{}]|,(?! )/g,
    (token: string, string?: string, colon?: string) =>
      string === undefined ? (marks[token] ?? 'none') : `${string || "''"}${colon ? '=' : ''}`,
  );
