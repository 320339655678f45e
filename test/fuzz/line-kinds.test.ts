/** Any output gives slugs that options can name, and values never change a slug. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { rankOfLine } from '../../src/core/faults/line-rank.ts';
import { LineReader } from '../../src/runtimes/disks/lines/line-reader.ts';
import { fuzz } from './fuzzing.ts';

const pieces = String.raw`{" msg":" msg= " ' [ ] ( \ : = - _ INFO 10:43:39 saved Key to é`;
const output = fc.array(
  fc.oneof(
    fc.constantFrom(...pieces.split(' ')),
    fc.constantFrom(' ', '\n', '\t', '\u001B[3', 'Ab'.repeat(1500)),
    fc.string({ unit: 'binary', maxLength: 3 }),
    fc.stringMatching(/^ [a-z]{2,30} $/),
  ),
  { size: 'large' },
);

test('any output gives short slugs of lower-case words', () =>
  fuzz(2000, [output], (parts) => {
    for (const { kind, text } of new LineReader().read(Buffer.from(`${parts.join('')}\n`))) {
      expect(kind).toMatch(/^(?=.{2,60}$)[a-z]+(-[a-z]+)*$/);
      expect(text.length).toBeLessThanOrEqual(2001);
      expect(Math.abs(rankOfLine(kind) - 0.5)).toBeLessThanOrEqual(0.5);
    }
  }));

const formats = fc.constantFrom<(value: string, id: string) => string>(
  (value, id) => JSON.stringify({ value, msg: `saved ${id} snapshot` }),
  (value, id) => JSON.stringify({ msg: `${id} saved snapshot ${JSON.stringify(value)}` }),
  (value, id) => `id=${id} msg="saved snapshot" of=${JSON.stringify(value)}`,
  (value, id) => `10:43:39 INFO [pool-${id}] Saved ${JSON.stringify(value)} snapshot ${id}`,
);
const values = fc.array(fc.oneof(fc.lorem(), fc.string(), fc.constantFrom('"', '\\', '\n')));
const ids = fc.oneof(fc.uuid(), fc.ipV4(), fc.integer().map(String));

test('quoted values, ids and the cut between two writes do not change a kind', () =>
  fuzz(2000, [formats, values, ids, fc.nat()], (format, words, id, position) => {
    const bytes = Buffer.from(`${format(words.join(' '), id)}\n`);
    const cut = position % bytes.length;
    const reader = new LineReader();
    expect(reader.read(bytes.subarray(0, cut))).toEqual([]);
    expect(reader.read(bytes.subarray(cut))).toMatchObject([{ kind: 'saved-snapshot' }]);
  }));
