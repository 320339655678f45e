import { expect, test } from 'vitest';
import { dspFlagsOf } from './flags.ts';
import { neighboursOf } from './topologies.ts';

const flagsOf = (flags: Record<string, string>, words: string[] = []): string[] =>
  dspFlagsOf({ workload: 'echo', bin: './node', ...flags }, words);

test("the defaults are Maelstrom's", () => {
  expect(flagsOf({})).toEqual(
    expect.arrayContaining([
      '--nodes=5',
      '--option=first-node=1',
      '--rate=5',
      '--time-limit=60',
      '--concurrency=1n',
      '--nemesis=none',
    ]),
  );
  expect(flagsOf({ 'node-count': '3' })).not.toContain('--option=first-node=1');
});

test('an option goes only to the workloads that have it, and words go to the program', () => {
  const given = { 'key-count': '2', 'consistency-models': 'serializable' };
  expect(flagsOf(given).join()).not.toContain('key-count');
  expect(flagsOf({ ...given, workload: 'txn-rw-register' })).toContain('--option=key-count=2');
  expect(flagsOf({}, ['-v', 'a b'])).toContain("--option=bin=./node -v 'a b'");
});

test('the first fault begins before the time limit', () => {
  expect(flagsOf({ 'time-limit': '4', nemesis: 'partition' })).toContain('--calm-seconds=1-3');
});

test.each([
  [{ nodes: 'a,b' }, 'expected n0,n1'],
  [{ 'node-count': '2.5' }, 'expected a whole number'],
  [{ rate: 'fast' }, 'rate is "fast"'],
])('%j is refused', (flags, message) => {
  expect(() => flagsOf(flags)).toThrowError(message);
});

test.each([
  ['grid', 'bd ace b ae bd'],
  ['line', 'b ac bd ce d'],
  ['total', 'bcde acde abde abce abcd'],
  ['tree2', 'bc ade a b b'],
  ['tree4', 'bcde a a a a'],
] as const)('five nodes in a %s have the neighbours %s', (name, neighbours) => {
  const lists = Object.values(neighboursOf(name, ['a', 'b', 'c', 'd', 'e']));
  expect(lists.map((each) => each.join('')).join(' ')).toBe(neighbours);
});
