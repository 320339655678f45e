/**
 * Interns names and short strings, which a history repeats a million times.
 *
 * It also copies them: a substring keeps its whole parent in memory, so one function's name would
 * retain a whole piece of the file.
 */

/** The interned substring from `from` up to `to`. */
export function internedSlice(text: string, from: number, to: number): string {
  let hash = 0;
  for (let at = from; at < to; at++) hash = (Math.imul(hash, 31) + text.charCodeAt(at)) | 0;
  const slot = (hash ^ (hash >>> 10)) & (slots - 1);
  const known = table[slot]!;
  if (known.length === to - from && text.startsWith(known, from)) return known;
  return (table[slot] = copyOfText(text.slice(from, to)));
}

/** A copy that does not retain the string it was cut from. */
export const copyOfText = (text: string): string =>
  text.length < slicedLengthMin ? text : (JSON.parse(JSON.stringify(text)) as string);

/** V8 copies shorter slices; longer ones refer to their parent. */
const slicedLengthMin = 13;
const slots = 4096;
/** A cache with one string for each hash slot. A string that collides replaces the previous one. */
const table: string[] = Array.from({ length: slots }, () => '');
