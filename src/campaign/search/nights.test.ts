import { mkdirSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fc, test as property } from '@fast-check/vitest';
import { beforeEach, expect, test } from 'vitest';
import { choicesOf } from './choice.ts';
import { Coverage, pairKey, pairsIn } from './coverage.ts';
import { addNight, readNights } from './nights.ts';

let path: string;
beforeEach(() => {
  const folder = mkdtempSync(join(tmpdir(), 'dsp-nights-'));
  path = join(folder, 'store.json');
  return () => rmSync(folder, { recursive: true });
});

const killed = [...choicesOf('clients', [1]), ...choicesOf('fault', ['kill'])];
const paused = [...choicesOf('clients', [1]), ...choicesOf('fault', ['pause'])];

function recordNight(draw: typeof killed, steps: readonly string[] = []): void {
  const coverage = new Coverage(new Map());
  coverage.noteTested(draw);
  addNight(path, 'store', { pairs: coverage.tonight, steps });
}

test('the next night prefers what no earlier one has tested, and counts all nights', () => {
  recordNight(killed, ['pause:all']);
  const { nights, pairs, steps, note } = readNights(path, 'store');
  expect({ nights, steps, note }).toEqual({ nights: 1, steps: ['pause:all'], note: undefined });
  const coverage = new Coverage(pairs);
  expect(coverage.noveltyOf(paused)).toBeGreaterThan(coverage.noveltyOf(killed));
  coverage.noteTested(paused);
  expect(coverage.among([...killed, paused[1]!])).toEqual({ all: 3, tonight: 1, ever: 2 });
});

test('two values of one setting, and two steps, are no pair', () => {
  expect(pairsIn(choicesOf('setting', ['batch=1', 'batch=2']))).toEqual([]);
  expect(pairsIn(choicesOf('step', ['kill:all', 'pause:all']))).toEqual([]);
  expect(pairsIn(choicesOf('setting', ['batch=1', 'cache=0']))).toHaveLength(1);
});

test.each<[string, () => void, RegExp]>([
  ['missing', () => {}, /there is no/],
  ['empty', () => writeFileSync(path, ''), /store\.json/],
  ['of another program', () => writeFileSync(path, '{"nights": 3}'), /format/],
  ['a folder', () => mkdirSync(path), /is not dsp's file/],
  ['of another system', () => addNight(path, 'other', { pairs: new Map(), steps: [] }), /other/],
])('a file that is %s means a fresh start, with a note', (_, prepare, reason) => {
  prepare();
  const { nights, pairs, note } = readNights(path, 'store');
  expect([nights, pairs.size]).toEqual([0, 0]);
  expect(note).toMatch(reason);
});

test('a file that an editor has saved with a byte order mark and CRLF is read', () => {
  recordNight(killed);
  writeFileSync(path, `\uFEFF${readFileSync(path, 'utf8').replaceAll('\n', '\r\n')}`);
  expect(readNights(path, 'store').pairs.size).toBe(1);
});

property.prop([fc.nat(), fc.string({ maxLength: 3 })])(
  'a damaged file never stops a search',
  (at, text) => {
    rmSync(path, { force: true });
    recordNight(killed);
    const intact = readFileSync(path, 'utf8');
    const index = at % intact.length;
    writeFileSync(path, intact.slice(0, index) + text + intact.slice(index + 1));
    recordNight(paused);
    expect(readNights(path, 'store').pairs.has(pairsIn(paused)[0]!)).toBe(true);
  },
);

test('the file stays small, however many choices the nights have had', () => {
  const pairs = Array.from(
    { length: 1200 },
    (_, n) => [pairKey('nodes 3', `step ${n}`), 1000] as const,
  );
  addNight(path, 'store', { pairs: new Map(pairs), steps: [] });
  expect(readNights(path, 'store').pairs.size).toBe(999);
  expect(statSync(path).size).toBeLessThan(100_000);
});
