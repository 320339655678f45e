import { Session } from 'node:inspector/promises';
import { runInThisContext } from 'node:vm';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { pointsOf } from './points.ts';
import { runCoverage } from './run-coverage.ts';
import { scriptCounter } from './script-counter.ts';
import { coverageSummary, parsedFiles } from './summary.ts';
import { lineStartsOf } from './positions.ts';
import { CoverageTotals } from './totals.ts';

const session = new Session();
beforeAll(async () => {
  session.connect();
  await session.post('Profiler.enable');
  await session.post('Profiler.startPreciseCoverage', { callCount: true, detailed: true });
});
afterAll(async () => {
  await session.post('Profiler.stopPreciseCoverage');
  session.disconnect();
});

let scripts = 0;

/** Evaluates the source, which gives a function. Each input is one run. */
async function summaryOf(source: string, inputs: readonly unknown[]) {
  const path = `/nowhere/script-${++scripts}.js`;
  const count = scriptCounter({ path, source, lineStarts: lineStartsOf(source) }, () => true);
  const totals = new CoverageTotals();
  const main = runInThisContext(source, path) as (input: unknown) => unknown;
  for (const [run, input] of inputs.entries()) {
    await main(input);
    const { result } = await session.post('Profiler.takePreciseCoverage');
    totals.addRun(run, runCoverage(count(result.find(({ url }) => url.endsWith(path))!.functions)));
  }
  const summary = coverageSummary(parsedFiles(totals), totals.runs);
  const missed = summary.notEntered.map(({ kind, place }) => `${kind} ${place.split(':')[1]}`);
  return { ...summary, missed };
}

const choices = `((n) => { // ünïcödé 😀
  if (n > 5) return 'large';
  switch (n) {
    case 0:
    case 1: break;
    default: n += 1;
  }
  const other = n === 2
    ? () => 1
    : null;
  try { JSON.parse(n === 1 ? '' : '1'); }
  catch { n = 0; }
  return other
    ?? 0;
})`;

test('lists the code that V8 did not run, and the list shrinks with more runs', async () => {
  const first = await summaryOf(choices, [9]);
  expect(first.missed).toContain('branch 2');
  expect(first.handlers).toEqual({ entered: 0, of: 1 });
  const more = await summaryOf(choices, [9, 0, 0, 1]);
  expect(more.missed).toEqual(['branch 6', 'branch 9']);
  expect(more.growth.at(-1)!.runs).toBe(4);
  expect(more.handlers).toEqual({ entered: 1, of: 1 });
});

test('a callback that is never called is not counted with the surrounding code', async () => {
  const source = `(() => {
    let wake;
    (async () => {
      await new Promise((resolve) => (wake = resolve));
      Promise.resolve().catch(() => { wake = 0; });
    })();
    return async (n) => { if (n) wake(); await null; };
  })()`;
  expect((await summaryOf(source, [0, 1])).missed).toEqual(['error handler 5']);
});

test('types and declarations have no points, and a file with a syntax error has none', () => {
  expect(pointsOf('a.ts', 'declare const a: 1; type B = 2; function f(): void;')).toEqual([]);
  expect(pointsOf('a.js', 'if (')).toEqual([]);
  expect(pointsOf('a.js', 'return 1;')).toHaveLength(1);
});
