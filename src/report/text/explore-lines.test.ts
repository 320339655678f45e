import { expect, test } from 'vitest';
import { depositRace, judgeMarks, type Mark } from '../../../test/support/explored.ts';
import { hostileTexts, judgedRun } from '../../../test/support/judged-run.ts';
import type { ExploreMarks } from '../../core/model/explore.ts';
import { withSubjectCommands } from '../../services/explore/run/verdict.ts';
import { shownTrial } from './exploration.ts';
import { coverageRows, tableLines } from './explore-lines.ts';
import type { JudgedRun } from './judged-run.ts';
import { junitXml } from './junit.ts';
import { summaryMarkdown } from './summary.ts';
import { closingText, plain, showText } from './terminal.ts';
import { failedCheck } from '../../judge/unfinished.ts';

const race = (kept: number): Mark[] => depositRace((balance) => ({ balance }), kept);

async function runOf(
  marks: readonly Mark[],
  command = 'npx dsp explore --only',
): Promise<JudgedRun> {
  const check = await judgeMarks(marks);
  return judgedRun({
    ...check.verdict,
    summary: check.summary,
    ...withSubjectCommands(
      { checks: [check], findings: check.findings },
      (id) => `${command} ${id}`,
    ),
    exploration: marks.at(-1)![1] as ExploreMarks['explore-ended'],
  });
}

const outputsOf = (run: JudgedRun): string[] => [
  closingText(run, plain).join('\n'),
  showText(run, plain).join('\n'),
  summaryMarkdown(run),
  junitXml([run]),
];

test('every output folds a race to its conflict, and has the rows, the coverage and the command', async () => {
  for (const text of outputsOf(await runOf(race(1)))) {
    expect(text).toContain(`100 more in the report
  A │  SELECT balance FROM wallets WHERE id = 1 → balance=0
  │ B  SELECT balance FROM wallets WHERE id = 1 → balance=0
  │ B  UPDATE wallets SET balance = 1 WHERE id = 1 → UPDATE 1
  │ B  « 201
  A │  UPDATE wallets SET balance = 1 WHERE id = 1 → UPDATE 1
  A │  « 201`);
    expect(text).toMatch(/wallets.balance \(id = 1\) +1 +2 +2\n/);
    expect(text).toContain('tried 1 of 1 interleaving');
    expect(text).toContain('npx dsp explore --only deposit+deposit');
    expect(text).not.toMatch(/operations|faults/);
  }
});

test('a valid exploration has only its coverage and its report', async () => {
  const run = await runOf(race(2));
  expect(closingText(run, plain)).toEqual([
    expect.stringContaining('valid: tried 1 of 1'),
    '',
    '  passed   deposit+deposit   1 of 1 interleaving',
    '',
    expect.stringContaining('report.html'),
  ]);
  expect(coverageRows(run.verdict)).toEqual([['deposit+deposit', '1 of 1 interleaving', 'passed']]);
});

test('an unknown exploration names each cause and what is left, without advice about load', async () => {
  const coverage = ['buy', 'pay', 'ship'].map(
    (subject, tried) => ({ subject, kind: 'failures', tried, planned: 2, statements: 1 }) as const,
  );
  const run = await runOf([
    ['explore-doubt', { subject: 'ship', type: 'unstable', why: 'a cache survives' }],
    ['explore-ended', { coverage, seconds: 1, hasWritten: true, restless: [] }],
  ]);
  for (const text of outputsOf(run)) {
    expect(text).toContain('a cache survives');
    expect(text).toContain('2 trials of buy');
    expect(text).not.toMatch(/--concurrency|--rate|--nemesis/);
  }
  expect(coverageRows(run.verdict).map((row) => row[2])).toEqual([
    'unknown',
    'not finished',
    'not begun',
  ]);
});

test('the terminal and the summary list the subjects without a trial, and the limits', async () => {
  const marks = race(2);
  const more = {
    untested: [{ subject: 'refund', why: 'in another shard' }],
    limits: ['three at once'],
  };
  const run = await runOf(marks.with(2, ['explore-ended', { ...marks.at(-1)![1], ...more }]));
  for (const text of outputsOf(run).slice(0, 3)) expect(text).toMatch(/refund.*in another shard/);
  for (const text of outputsOf(run).slice(0, 3)) expect(text).toMatch(/untested.* three at once/);
});

test("each gap of the run has a line above the method's limits", async () => {
  const marks = race(2);
  const gaps = ['the assertions of buy', 'stale reads'];
  const more = { gaps, limits: ['three at once', 'crashes', ...gaps] };
  const run = await runOf(marks.with(2, ['explore-ended', { ...marks.at(-1)![1], ...more }]));
  for (const text of outputsOf(run).slice(0, 3))
    expect(text.replaceAll(/[*: ]+/g, ' ').match(/(untested|limits) .*/g)).toEqual([
      'untested the assertions of buy',
      'untested stale reads',
      'limits the method does not test three at once; crashes',
    ]);
});

test('two columns that one trial has lost are shown as one bug', async () => {
  const run = await runOf(depositRace((n) => ({ balance: n, points: n }), 1));
  const text = closingText(run, plain).join('\n');
  expect(text).toMatch(/also: .* wallets.points was lost/);
  expect(text.match(/--only/g)).toHaveLength(1);
});

test('the worst finding shows its statements, also if it is a warning', async () => {
  const run = await runOf(depositRace((n) => ({ updatedAt: n }), 1));
  expect(closingText(run, plain).join('\n')).toMatch(/warning .*bookkeeping[^]*A │  UPDATE/);
});

test('no subject passes if the checker has failed', async () => {
  const { verdict } = await runOf(race(2));
  const checks = [failedCheck('explore', new Error('no'))];
  expect(coverageRows({ ...verdict, checks })[0]).toContain('unknown');
});

test('damaged details, control characters and commands that do more than call dsp are not shown', async () => {
  expect(shownTrial({ details: { comparison: 7 } })).toBeUndefined();
  const marks = depositRace((n) => ({ balance: n, [hostileTexts.join('')]: n }), 1);
  const run = await runOf(marks, 'npx dsp explore ; true');
  const trial = shownTrial(run.verdict.findings[0]!)!;
  expect(trial.replay).toBeUndefined();
  expect(trial.table.join()).not.toMatch(/\p{Cc}/u);
});

test('a table wraps its widest cells to fit the terminal', () => {
  expect(tableLines([['orders', 'one two three four five six seven', 'none']], 40)).toEqual([
    '  orders   one two three four       none',
    '               five six seven',
  ]);
});
