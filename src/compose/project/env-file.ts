/**
 * Parses `.env` and `env_file` files in Compose's dialect. Node.js's `parseEnv` is not suitable: it
 * does not interpolate, and cuts `A=b#c` at the `#`.
 */
import { usageError } from '../../core/errors.ts';
import { interpolate, type VariableLookup } from './interpolate.ts';
import { withLocation } from './values.ts';

/**
 * Returns the file's variables. A value may refer to the variables of `outer` and of earlier lines;
 * `outer` wins. With `raw`, values are taken verbatim.
 */
export function parseEnvFile(
  text: string,
  outer: VariableLookup,
  raw = false,
): Map<string, string> {
  const parsed = new Map<string, string>();
  const variables: VariableLookup = {
    ...outer,
    get: (name) => outer.get(name) ?? parsed.get(name),
  };
  const lines = text.split('\n');
  // The offset in `text` at which each line ends. A quoted value may span lines, so it is read from
  // `text` rather than from its line.
  let offset = -1;
  const lineEnds = lines.map(({ length }) => (offset += length + 1));
  for (let index = 0; index < lines.length; index++) {
    const line = lines[index]!.trimStart();
    if (line === '' || line.startsWith('#')) continue;
    withLocation(`line ${index + 1}`, () => {
      // `NAME=value`, `NAME: value` or just `NAME`, each optionally after `export`.
      const match = /^(?:export\s+)?([\p{L}\p{N}_.[\]-]+)\s*(?:[=:]([^]*))?$/u.exec(line);
      if (match === null) throw usageError('expected NAME=value');
      const [, name = '', rawValue] = match;
      // A name without a value takes its value from `outer`.
      let value = rawValue ?? outer.get(name);
      if (rawValue !== undefined && !raw) {
        const quoted = quotedValue(
          text.slice(lineEnds[index]! - rawValue.trimStart().length),
          variables,
        );
        index += quoted?.extraLines ?? 0;
        // An unquoted value ends at a comment, which is a `#` after a space.
        value = quoted?.value ?? interpolate(rawValue.trim().replace(/(?<! ) +#.*/, ''), variables);
      }
      if (value !== undefined) parsed.set(name, value);
    });
  }
  return parsed;
}

/**
 * Reads the quoted value at the start of `rest`, the remainder of the file. `extraLines` counts the
 * further lines that it spans. Undefined for a value without quotes.
 */
function quotedValue(
  rest: string,
  variables: VariableLookup,
): { readonly value: string; readonly extraLines: number } | undefined {
  const quote = rest[0];
  if (quote !== '"' && quote !== "'") return undefined;
  // Everything up to the next quote of the same kind that is not escaped.
  const body = new RegExp(String.raw`^.((?:\\.|[^\\${quote}])*)${quote}`, 's').exec(rest)?.[1];
  if (body === undefined) throw usageError(`the quote ${quote} is not closed`);
  const value =
    quote === "'"
      ? body.replaceAll(String.raw`\'`, "'")
      : interpolate(
          body.replaceAll(/\\(.)/g, (all, letter: string) => escapes[letter] ?? all),
          variables,
        );
  return { value, extraLines: body.split('\n').length - 1 };
}

/**
 * The backslash escapes between double quotes. `\$` becomes `$$`, which `interpolate` turns into a
 * dollar sign.
 */
const escapes: Readonly<Record<string, string>> = {
  n: '\n',
  r: '\r',
  t: '\t',
  '\\': '\\',
  '"': '"',
  $: '$$',
};
