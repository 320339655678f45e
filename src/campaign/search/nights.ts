/**
 * The file in which searches record what they have tested, so that the next begins with the rest.
 * It only orders the work. No verdict depends on it, so one that cannot be used is replaced.
 */
import { existsSync, mkdirSync, renameSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { z } from 'zod';
import { messageOf } from '../../core/errors.ts';
import { readText } from '../../core/text/decode-text.ts';
import { count, object, parseJson, stringList, text } from '../../store/read-json.ts';
import { addCounts, type PairCounts, pairKey } from './coverage.ts';

export interface Nights {
  readonly nights: number;
  readonly pairs: PairCounts;
  /** The steps that have passed since the remaining steps last ran to their end. */
  readonly steps: readonly string[];
}

/** Beyond this, the least tested choices are dropped, such as steps of an earlier configuration. */
const choicesMax = 1000;
const fileBytesMax = 2 ** 22;
const countMax = 9;

const schema = object({
  format: z.literal('dsp-nights', '"dsp-nights"'),
  version: z.literal(1, '1'),
  system: text,
  nights: count,
  steps: stringList,
  choices: stringList,
  /** For each choice, one digit for its pair with each earlier one, without trailing zeros. */
  counts: z.array(z.string('digits').regex(/^\d*$/, 'digits'), 'a list'),
}).refine(
  ({ choices, counts }) =>
    counts.length === choices.length && counts.every((row, index) => row.length <= index),
  'a row of counts for each choice',
);

export const nightsPath = (outFolder: string, system: string): string =>
  join(outFolder, 'nights', `${encodeURIComponent(system)}.json`);

const noNights = (): Nights => ({ nights: 0, pairs: new Map(), steps: [] });

/** `note` says why the search starts afresh. */
export function readNights(path: string, system: string): Nights & { readonly note?: string } {
  const afresh = (why: string) => ({ ...noNights(), note: `the search starts afresh: ${why}` });
  if (!existsSync(path)) return afresh(`there is no ${path}`);
  try {
    const stats = statSync(path);
    if (!stats.isFile() || stats.size > fileBytesMax) return afresh(`${path} is not dsp's file`);
    const file = parseJson(readText(path), schema, path);
    if (file.system !== system) return afresh(`${path} belongs to the system ${file.system}`);
    return { nights: file.nights, steps: file.steps, pairs: decodePairs(file) };
  } catch (thrown) {
    return afresh(messageOf(thrown));
  }
}

/** Reads the file again, because another shard may have written it meanwhile. */
export function addNight(path: string, system: string, night: Omit<Nights, 'nights'>): void {
  const { nights, pairs } = readNights(path, system);
  addCounts(pairs, night.pairs);
  const header = { format: 'dsp-nights', version: 1, system, nights: nights + 1 };
  const file = { ...header, steps: night.steps, ...encodePairs(pairs) };
  const partial = `${path}.${process.pid}.tmp`;
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(partial, `${JSON.stringify(file, null, 1)}\n`);
  renameSync(partial, path);
}

type EncodedPairs = Pick<z.infer<typeof schema>, 'choices' | 'counts'>;

function decodePairs({ choices, counts }: EncodedPairs): PairCounts {
  const pairs: PairCounts = new Map();
  for (const [row, digits] of counts.entries())
    for (const [column, digit] of digits.split('').entries())
      if (digit !== '0') pairs.set(pairKey(choices[row]!, choices[column]!), Number(digit));
  return pairs;
}

function encodePairs(pairs: PairCounts): EncodedPairs {
  const totals = new Map<string, number>();
  for (const [pair, times] of pairs)
    for (const name of JSON.parse(pair) as string[])
      totals.set(name, (totals.get(name) ?? 0) + times);
  const choices = [...totals.keys()]
    .toSorted((a, b) => totals.get(b)! - totals.get(a)!)
    .slice(0, choicesMax);
  const counts = choices.map((one, index) =>
    choices
      .slice(0, index)
      .map((other) => Math.min(countMax, pairs.get(pairKey(one, other)) ?? 0))
      .join('')
      .replace(/0+$/, ''),
  );
  return { choices, counts };
}
