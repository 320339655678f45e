/** Matches a column or a field, such as `delivery_id`, with the table that it is named after. */

/** English plurals. Several may fit one word, as in `deliveries` and `movies`. */
const singularEndings: readonly (readonly [plural: RegExp, singular: string])[] = [
  [/s$/, ''],
  [/ies$/, 'y'],
  [/(?<=[sxzo]|[cs]h)es$/, ''],
  [/zzes$/, 'z'],
  [/ses$/, 'sis'],
  [/ves$/, 'f'],
  [/ves$/, 'fe'],
  [/people$/, 'person'],
  [/children$/, 'child'],
  [/men$/, 'man'],
];

const folded = (name: string): string => name.toLowerCase().replaceAll('_', '');

/** The stems that may stand for a table: its name, and each possible singular. */
export function stemsOfTable(table: string): Set<string> {
  const name = folded(table);
  const singulars = singularEndings.map(([plural, singular]) => name.replace(plural, singular));
  // A list of the keys of `order` may be called `orders`.
  return new Set([name, `${name}s`, ...singulars]);
}

/** Returns `order` for `order`, `order_id` and `orderIds`. */
export const stemOfReference = (name: string): string => folded(name).replace(/(?<=.)ids?$/, '');
