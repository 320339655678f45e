/**
 * Damage to a text file, as data: fast-check draws it, and finds the least that a failure needs.
 */
import * as fc from 'fast-check';

/** `place` is taken modulo what there is. */
export interface Damage {
  readonly how: keyof typeof damages;
  readonly place: number;
  readonly by: unknown;
}

type Lines = readonly string[];

/** What a full disk, a bad copy, an editor or a fuzzer of others leaves. */
const damages = {
  'cut off': (text, place) => text.slice(0, place % text.length),
  'a line lost': byLines((lines, at) => lines.toSpliced(at, 1)),
  'a line twice': byLines((lines, at) => lines.toSpliced(at, 0, lines[at]!)),
  'lines swapped': byLines((lines, at) =>
    lines.toSpliced(at, 2, ...lines.slice(at, at + 2).toReversed()),
  ),
  'a line replaced': byLines((lines, at, by) => lines.with(at, textOf(by))),
  /** A text in quotes is one. */
  'a word lost': (text, place) => {
    const words = text.match(/("[^"]*"|[^\s"]+)\s*/g) ?? [''];
    return words.toSpliced(place % words.length, 1).join('');
  },
  'a character replaced': (text, place, by) =>
    text.slice(0, place % text.length) + textOf(by) + text.slice((place % text.length) + 1),
  'a value replaced': inJson((parent, name, by) => void (parent[name] = by)),
  'a value lost': inJson((parent, name) => void delete parent[name]),
} satisfies Record<string, (text: string, place: number, by: unknown) => string>;

/** Of lines that were lost, doubled or moved, every reader of numbered lines can tell. */
export const linesOnly: readonly Damage['how'][] = ['a line lost', 'a line twice', 'lines swapped'];

const values = fc.oneof(
  fc.constantFrom<unknown>(
    null,
    0,
    -1,
    1.5,
    1e300,
    2 ** 53,
    '',
    'x',
    '\u001b[2J\n::error::x',
    true,
  ),
  fc.constantFrom<unknown>([], {}, [null], [[1]], { a: null }, '__proto__', 'x'.repeat(5000)),
  fc.jsonValue(),
);

export const damage: fc.Arbitrary<Damage> = fc.record({
  how: fc.constantFrom(...(Object.keys(damages) as Damage['how'][])),
  place: fc.nat(),
  by: values,
});

/** The text with the damage done. */
export const damaged = (text: string, { how, place, by }: Damage): string =>
  text === '' ? textOf(by) : damages[how](text, place, by);

const textOf = (value: unknown): string =>
  typeof value === 'string' ? value : JSON.stringify(value);

function byLines(change: (lines: Lines, at: number, by: unknown, place: number) => Lines) {
  return (text: string, place: number, by: unknown): string => {
    const lines = text.trimEnd().split('\n');
    const at = place % lines.length;
    return `${change(lines, at, by, Math.floor(place / lines.length)).join('\n')}\n`;
  };
}

type Parent = Record<string, unknown>;

/** In a file that is one JSON value, or else in one of its lines, if that is one. */
function inJson(change: (parent: Parent, name: string, by: unknown) => void) {
  const inValue = (text: string, place: number, by: unknown): string | undefined => {
    const json = valueOf(text);
    const places = placesIn(json);
    const found = places[place % places.length];
    if (found === undefined) return undefined;
    change(found.parent, found.name, by);
    return JSON.stringify(json);
  };
  const inLine = byLines((lines, at, by, place) =>
    lines.with(at, inValue(lines[at]!, place, by) ?? lines[at]!),
  );
  return (text: string, place: number, by: unknown): string =>
    inValue(text, place, by) ?? inLine(text, place, by);
}

function valueOf(json: string): unknown {
  try {
    return JSON.parse(json);
  } catch {
    return undefined;
  }
}

const placesIn = (value: unknown): { parent: Parent; name: string }[] =>
  typeof value === 'object' && value !== null
    ? Object.entries(value).flatMap(([name, each]) =>
        [{ parent: value as Parent, name }].concat(placesIn(each)),
      )
    : [];
