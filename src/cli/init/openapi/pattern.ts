/** Strings for the `pattern` of a schema, and the check of a string against it. */
import { createContext, Script } from 'node:vm';
import { textOf } from './document.ts';
import { numberIn, type Schema } from './schema.ts';

const lengthMax = 255;

/** Whether the string satisfies the schema's length limits and pattern. */
export function allowsText(schema: Schema, text: string): boolean {
  const pattern = textOf(schema.fields['pattern']);
  return (
    text.length >= (numberIn(schema, 'minLength') ?? 0) &&
    text.length <= (numberIn(schema, 'maxLength') ?? Infinity) &&
    (pattern === undefined || matches(pattern, text))
  );
}

const context = createContext();
const match = new Script('regExp.test(text)');
const unusable = new Set<string>();

/** A pattern may backtrack without end, so it has a time limit and is then not tried again. */
function matches(pattern: string, text: string): boolean {
  if (unusable.has(pattern)) return false;
  try {
    Object.assign(context, { regExp: regExpOf(pattern), text });
    return match.runInContext(context, { timeout: 1000 }) === true;
  } catch {
    unusable.add(pattern);
    return false;
  }
}

/** The flag `u` refuses escapes that other dialects allow, such as `\_`. */
const regExpOf = (pattern: string): RegExp =>
  new RegExp(pattern, /\\p\{/i.test(pattern) ? 'u' : '');

/** Undefined if none is found. */
export function textMatching(schema: Schema): string | undefined {
  const pattern = textOf(schema.fields['pattern']) ?? '';
  if (pattern.length > 1000) return undefined;
  const least = Math.min(numberIn(schema, 'minLength') ?? 0, lengthMax);
  try {
    const shortest = generate(pattern, 0);
    const missing = Math.max(least - shortest.length, shortest === '' ? 1 : 0);
    const texts = [generate(pattern, missing), shortest.padEnd(least, 'a'), shortest];
    return texts.find((text) => allowsText(schema, text));
  } catch (thrown) {
    if (thrown instanceof SyntaxError) return undefined;
    throw thrown;
  }
}

/** An atom or a parenthesis, and its quantifier. */
const token =
  /(\((?:\?(?:<?[=!]|:|<\w+>))?|\[(?:\\.|[^\\\]])*\]|\\(?:[pP]\{[^}]*\}|u\w{4}|x\w\w|.)|.)(?:([*+?]|\{\d+(?:,\d*)?\})\??)?/gs;

const ascii = String.fromCodePoint(...Array.from({ length: 95 }, (_, index) => 126 - index));
const bounds: Readonly<Record<string, string>> = { '*': '{0,}', '+': '{1,}', '?': '{0,1}' };

/**
 * Takes the first alternative and the fewest repeats, and adds `extra` characters where a repeat
 * allows it. Lookarounds are skipped, so the result must be checked.
 */
function generate(pattern: string, extra: number): string {
  let left = extra;
  const groups = [{ text: '', isDone: false }];
  for (const [, atom = '', quantifier = '{1}'] of pattern.matchAll(token)) {
    if (atom.startsWith('('))
      groups.push({ text: '', isDone: groups.at(-1)!.isDone || /[=!]$/.test(atom) });
    else if (atom === '|') groups.at(-1)!.isDone = true;
    else {
      const unit = atom === ')' && groups.length > 1 ? groups.pop()!.text : characterFor(atom);
      const group = groups.at(-1)!;
      if (group.isDone || unit === '') continue;
      const [min, max = min] = (bounds[quantifier] ?? quantifier).slice(1, -1).split(',');
      const room = Number(max || Infinity) - Number(min);
      const more = Math.max(0, Math.min(room, Math.ceil(left / unit.length)));
      left -= more * unit.length;
      group.text = (group.text + unit.repeat(Math.min(Number(min) + more, lengthMax))).slice(
        0,
        lengthMax,
      );
    }
  }
  return groups[0]!.text;
}

function characterFor(atom: string): string {
  if (/^([$^]|\\[bB])$/.test(atom)) return '';
  const regExp = regExpOf(atom);
  return regExp.exec(`a1A${ascii}${atom}`)?.[0] ?? '';
}
