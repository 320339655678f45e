import { describe, expect, test } from 'vitest';
import { buriedRace } from '../../../test/support/interleaving.ts';
import { invalidRun } from '../../../test/support/judged-run.ts';
import type { Finding } from '../../core/findings/verdict.ts';
import { interleavingLines } from './interleaving-lines.ts';
import { summaryMarkdown } from './summary.ts';
import { closingText, plain } from './terminal.ts';

function runWith(interleaving = buriedRace(), ...notes: readonly Finding[]) {
  const [finding] = invalidRun('oversold').verdict.findings;
  return invalidRun('oversold', { findings: [{ ...finding!, interleaving }, ...notes] });
}

describe.each([60, 80, 120, 200, Infinity])('in %d columns', (columns) => {
  test('the lines have the conflict, with each WHERE and its marks', () => {
    const lines = interleavingLines(runWith().verdict, columns);
    expect(lines).toHaveLength(7);
    expect(lines.filter(({ length }) => length > columns)).toEqual([]);
    expect(lines.slice(0, 4)).toEqual([
      '  A: buy 1 · B: buy 2 · ?: a guess · 80 more in the report',
      '  A │  » POST /buy',
      '  │ B  » POST /buy',
      '  A │  SELECT … FROM stock WHERE id = 7 → n=1',
    ]);
    expect(lines.at(-2)).toMatch(/A │ {2}UPDATE stock SET n = 0.* WHERE id = 7 \(held/);
    expect(lines.at(-1)).toMatch(/│ B\? UPDATE stock SET n = 0.* WHERE id = 7 ✗ reply lost/);
  });

  test.each(['漢', '😀', '\u001b[2J\n'])('a long text of %j fits', (unit) => {
    const text = unit.repeat(300);
    const run = runWith(buriedRace({ text, result: text, note: text, place: text }));
    for (const line of interleavingLines(run.verdict, columns)) {
      expect(line.replaceAll(/漢|😀/g, '..').length).toBeLessThanOrEqual(Math.min(columns, 200));
      expect(line).not.toMatch(/\p{Cc}|\p{Cs}/u);
    }
  });
});

test('the terminal and summary.md have the statements, and say what was not read', () => {
  const summary = 'api → cache was not read';
  const run = runWith(buriedRace(), { kind: 'note', type: 'link-not-read', summary, entries: [] });
  for (const text of [closingText(run, plain).join('\n'), summaryMarkdown(run)]) {
    expect(text).toContain(interleavingLines(run.verdict, Infinity).join('\n'));
    expect(text.split(summary)).toHaveLength(2);
  }
});

test('rows that are all equally relevant take twelve lines', () => {
  const rows = Array.from({ length: 40 }, (_, timeNs) => ({ timeNs, column: 0, text: 'BEGIN' }));
  expect(interleavingLines(runWith({ columns: ['buy 1'], rows }).verdict, 80)).toHaveLength(12);
});

test('a finding without statements has no lines', () => {
  expect(interleavingLines(invalidRun('stale').verdict, 80)).toEqual([]);
});
