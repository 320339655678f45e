/**
 * Generates strings that match the `pattern` of a JSON Schema, and validates strings against it.
 */
import { createContext, Script } from 'node:vm';
import { scalarString } from './document.ts';
import { numericKeyword, type FlatSchema } from './schema.ts';

const lengthMax = 255;

/** Whether the string satisfies the schema's length limits and pattern. */
export function allowsString(schema: FlatSchema, text: string): boolean {
  const pattern = scalarString(schema.fields['pattern']);
  return (
    text.length >= (numericKeyword(schema, 'minLength') ?? 0) &&
    text.length <= (numericKeyword(schema, 'maxLength') ?? Infinity) &&
    (pattern === undefined || matches(pattern, text))
  );
}

// A match runs as a `vm` script, because only that can be given a timeout.
const context = createContext();
const match = new Script('regExp.test(text)');
/** The patterns that were invalid or timed out. */
const unusable = new Set<string>();

/**
 * Tests the text against a pattern. The pattern may backtrack forever, so it runs with a timeout,
 * and is not tried again after an error.
 */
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

/**
 * Uses the flag `u` only for patterns with `\p{…}`, because it refuses escapes that other dialects
 * allow, such as `\_`.
 */
const regExpOf = (pattern: string): RegExp =>
  new RegExp(pattern, /\\p\{/i.test(pattern) ? 'u' : '');

/** Returns a string that the schema allows, or undefined if none is found. */
export function stringMatching(schema: FlatSchema): string | undefined {
  const pattern = scalarString(schema.fields['pattern']) ?? '';
  if (pattern.length > 1000) return undefined;
  const minLength = Math.min(numericKeyword(schema, 'minLength') ?? 0, lengthMax);
  try {
    const shortest = generate(pattern, 0);
    const missing = Math.max(minLength - shortest.length, shortest === '' ? 1 : 0);
    const candidates = [generate(pattern, missing), shortest.padEnd(minLength, 'a'), shortest];
    return candidates.find((text) => allowsString(schema, text));
  } catch (thrown) {
    if (thrown instanceof SyntaxError) return undefined;
    throw thrown;
  }
}

/**
 * One token of a regular expression. Group 1 is the atom: the opening of a group such as `(?:`, a
 * character class, an escape, or any one character, including `)` and `|`. Group 2 is its
 * quantifier, if any.
 */
const token =
  /(\((?:\?(?:<?[=!]|:|<\w+>))?|\[(?:\\.|[^\\\]])*\]|\\(?:[pP]\{[^}]*\}|u\w{4}|x\w\w|.)|.)(?:([*+?]|\{\d+(?:,\d*)?\})\??)?/gs;

/** The printable ASCII characters, from `~` down to the space. */
const ascii = String.fromCodePoint(...Array.from({ length: 95 }, (_, index) => 126 - index));
const quantifierRanges: Readonly<Record<string, string>> = {
  '*': '{0,}',
  '+': '{1,}',
  '?': '{0,1}',
};

/**
 * Generates a string for a regular expression. It takes the first alternative and the fewest
 * repeats, and adds `extra` characters where a quantifier allows it. Lookarounds are skipped, so
 * the result must be checked.
 *
 * For example, `^[A-Z]{2}-\d+$` gives `AA-1`, and `AA-111` with an `extra` of 2.
 */
function generate(pattern: string, extra: number): string {
  let extraLeft = extra;
  // The stack of open groups. `isDone` skips the rest of a group: later alternatives, or a
  // lookaround.
  const groups = [{ text: '', isDone: false }];
  for (const [, atom = '', quantifier = '{1}'] of pattern.matchAll(token)) {
    if (atom.startsWith('('))
      groups.push({ text: '', isDone: groups.at(-1)!.isDone || /[=!]$/.test(atom) });
    else if (atom === '|') groups.at(-1)!.isDone = true;
    else {
      // The unit to repeat is the text of a group that closes here, or one character.
      const closesGroup = atom === ')' && groups.length > 1;
      const unit = closesGroup ? groups.pop()!.text : characterFor(atom);
      const group = groups.at(-1)!;
      if (group.isDone || unit === '') continue;
      // `{2}` gives 2 and 2; `{2,}` gives 2 and an empty `max`, which means no limit.
      const [min, max = min] = (quantifierRanges[quantifier] ?? quantifier).slice(1, -1).split(',');
      const optionalRepeats = Number(max || Infinity) - Number(min);
      const extraRepeats = Math.max(
        0,
        Math.min(optionalRepeats, Math.ceil(extraLeft / unit.length)),
      );
      extraLeft -= extraRepeats * unit.length;
      group.text = (
        group.text + unit.repeat(Math.min(Number(min) + extraRepeats, lengthMax))
      ).slice(0, lengthMax);
    }
  }
  return groups[0]!.text;
}

/** A character that the atom matches, preferably `a`, `1` or `A`. Anchors give an empty string. */
function characterFor(atom: string): string {
  if (/^([$^]|\\[bB])$/.test(atom)) return '';
  const regExp = regExpOf(atom);
  return regExp.exec(`a1A${ascii}${atom}`)?.[0] ?? '';
}
