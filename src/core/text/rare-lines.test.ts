import { expect, test } from 'vitest';
import { withoutFloods } from './floods.ts';
import { compactRecord, type LoggedRecord, logRecordsOf } from './log-records.ts';
import { rareLines } from './rare-lines.ts';

const at = (seconds: number, text: string): LoggedRecord => ({
  node: 'n1',
  timeNs: seconds * 1e9,
  text,
});
const focus = { fromNs: 50e9, causeNs: 50e9, toNs: 60e9, nodes: ['n1'] };
const rareIn = (lines: LoggedRecord[]): string[] =>
  rareLines(logRecordsOf(lines), focus, 5).map(compactRecord);

test('one burst of many lines is rare, and an error that comes all the time is not', () => {
  const routine = Array.from({ length: 30 }, (_, i) => at(2 * i, `ERROR connection ${i} closed`));
  const burst = Array.from({ length: 300 }, (_, i) => at(59, `WARN digest mismatch at ${i}`));
  expect(rareIn([...routine, ...burst])).toEqual(['WARN digest mismatch at 0']);
});

test('lines outside of the period are not quoted', () => {
  expect(rareIn([at(1, 'FATAL early'), at(55, 'opened'), at(61, 'FATAL late')])).toEqual([
    'opened',
  ]);
});

test('a stack stays with its message', () => {
  const lines = ['[main] ERROR org.a.b.Tree - bad', '\tat org.a.b.Tree.apply(Tree.java:5)'];
  expect(rareIn(lines.map((text) => at(55, text)))).toEqual([
    'ERROR Tree - bad ⏎ at Tree.apply(Tree.java:5)',
  ]);
});

test('a line of JSON begins with its message', () => {
  expect(compactRecord(at(0, '{"ts":1,"index":7,"level":"warn","msg":"gap"}'))).toBe(
    'warn: gap index=7',
  );
});

test.each(['\0', '\\u{0}', '\\u0000', '\\x00'])('a flood of %j is counted', (unit) => {
  expect(withoutFloods(`a ${unit.repeat(900)} 1000000000`)).toBe('a [900 × NUL] 1000000000');
  expect(withoutFloods(unit.repeat(2))).toBe(unit.repeat(2));
});
