import { describe, expect, test } from 'vitest';
import { withNumbers } from './unnumbered-traces.ts';

function* linesOf(lines: readonly string[]): Generator<string, void> {
  yield* lines;
}
const numbered = (...lines: readonly string[]) => [...withNumbers(linesOf(lines))];
const numbers = (...lines: readonly string[]) =>
  numbered(...lines).map((line) => (JSON.parse(line) as { number: number }).number);

const started = '{"node":"n1","timeNs":1,"event":"started","incarnation":1}';
const elected = '{"node":"n1","timeNs":2,"event":"leader-elected","generation":1}';

describe('a trace whose events have no numbers', () => {
  test('gets them, from 0 at each start of the node', () => {
    expect(numbers(started, elected, elected, started, elected)).toEqual([0, 1, 2, 0, 1]);
  });

  test('keeps a line that a kill cut off as it is', () => {
    expect(numbered(started, '{"node":"n1","tim', started)[1]).toBe('{"node":"n1","tim');
  });

  test('is distinguished from one with numbers, whose lines stay unchanged', () => {
    const lines = ['{"nod', '{"number":4,"event":"started"}', '{"event":"started"}'];
    expect(numbered(...lines)).toEqual(lines);
  });
});
