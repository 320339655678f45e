/**
 * Parses `.env` and `env_file` files in Compose's dialect. Node.js's `parseEnv` is not suitable: it
 * does not interpolate, and cuts `A=b#c` at the `#`.
 */
import { usageError } from '../../core/errors.ts';
import { interpolate, type Variables } from './interpolate.ts';
import { at } from './values.ts';

/** A value may refer to `outer` and to earlier lines; `outer` wins. `raw` takes values verbatim. */
export function parseEnvFile(text: string, outer: Variables, raw = false): Map<string, string> {
  const parsed = new Map<string, string>();
  const variables: Variables = { ...outer, get: (name) => outer.get(name) ?? parsed.get(name) };
  const lines = text.split('\n');
  let offset = -1;
  const lineEnds = lines.map(({ length }) => (offset += length + 1));
  for (let index = 0; index < lines.length; index++) {
    const line = lines[index]!.trimStart();
    if (line === '' || line.startsWith('#')) continue;
    at(`line ${index + 1}`, () => {
      const match = /^(?:export\s+)?([\p{L}\p{N}_.[\]-]+)\s*(?:[=:]([^]*))?$/u.exec(line);
      if (match === null) throw usageError('expected NAME=value');
      const [, name = '', rawValue] = match;
      let value = rawValue ?? outer.get(name);
      if (rawValue !== undefined && !raw) {
        const quoted = quotedValue(
          text.slice(lineEnds[index]! - rawValue.trimStart().length),
          variables,
        );
        index += quoted?.extraLines ?? 0;
        value = quoted?.value ?? interpolate(rawValue.trim().replace(/(?<! ) +#.*/, ''), variables);
      }
      if (value !== undefined) parsed.set(name, value);
    });
  }
  return parsed;
}

/** Undefined for a value without quotes. A quoted one may span lines. */
function quotedValue(
  rest: string,
  variables: Variables,
): { readonly value: string; readonly extraLines: number } | undefined {
  const quote = rest[0];
  if (quote !== '"' && quote !== "'") return undefined;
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

const escapes: Readonly<Record<string, string>> = {
  n: '\n',
  r: '\r',
  t: '\t',
  '\\': '\\',
  '"': '"',
  $: '$$',
};
