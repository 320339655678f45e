import { expect, test } from 'vitest';
import { hostileTexts, judgedRun } from '../../../test/support/judged-run.ts';
import {
  generationChecks,
  inStatus,
  seenAt,
  twoLeaders,
} from '../../../test/support/seen-events.ts';
import type { JudgedRun } from './judged-run.ts';
import { junitXml } from './junit.ts';
import { eventLines } from './pattern-lines.ts';
import { summaryMarkdown } from './summary.ts';
import { closingText, plain } from './terminal.ts';

function violatedRun(text: string): JudgedRun {
  const check = twoLeaders([
    seenAt(1, 'n1', 'leader-elected', { generation: 4 }, inStatus),
    seenAt(2, 'n2', 'leader-elected', { generation: 4 }, { start: 2, line: 12, text }),
  ]);
  const { summary, findings } = check;
  return judgedRun({ verdict: 'invalid', kind: 'safety', summary, findings, checks: [check] });
}

const terminal = (run: JudgedRun): string => closingText(run, plain).join('\n');
const outputsOf = (run: JudgedRun): string[] => [
  terminal(run),
  summaryMarkdown(run),
  junitXml([run]),
];

test('every output says by pattern what was judged, and which event was missing', () => {
  const [closing, summary, junit] = outputsOf(judgedRun({ checks: generationChecks }));
  const line =
    'held: generation-never-goes-back; not judged: one-vote-per-generation (needs the event vote-received)';
  expect(closing).toContain(`generation-clock\n    ${line.replace('; ', '\n    ')}`);
  expect(junit).toContain(`<property name="pattern.generation-clock" value="${line}"/>`);
  expect(junit).toContain('<system-out>not judged: needs the event vote-received</system-out>');
  expect(summary).toContain(
    '| generation-clock | generation-never-goes-back | held | 7 generations |',
  );
  expect(summary).toContain(
    '| one-vote-per-generation | not judged | needs the event vote-received |',
  );
});

test('a pattern is listed with shared invariants, with other checkers, or with none', () => {
  const [linearizable] = judgedRun().verdict.checks;
  const declared = [
    { pattern: 'quorum', checkers: ['generation-never-goes-back'] },
    { pattern: 'write-ahead-log', checkers: ['linearizable'] },
    { pattern: 'heartbeat', checkers: [], advice: 'use another workload' },
  ];
  const partly = { ...generationChecks[1]!, idleRoles: ['db'], summary: 'none in db' };
  const checks = [linearizable!, partly, { ...linearizable!, checker: 'patterns', declared }];
  const text = terminal(judgedRun({ checks })).replaceAll(/\s+/g, ' ');
  expect(text).toContain('quorum partly judged: generation-never-goes-back (none in db)');
  expect(text).toContain('write-ahead-log held: linearizable');
  expect(text).toContain('heartbeat not judged: the whole pattern (use another workload)');
});

test('a run that is unknown for lack of events says how to supply them', () => {
  const check = { ...generationChecks[0]!, checker: 'patterns' };
  const run = judgedRun({
    verdict: 'unknown',
    reason: 'vacuous',
    summary: check.summary,
    checks: [check],
  });
  expect(terminal(run)).toContain('Next: supply what the pattern needs');
});

test('a run without patterns mentions none', () => {
  expect(outputsOf(judgedRun()).join()).not.toContain('pattern');
});

test('every output has the events of a violation, their sources and the page', () => {
  for (const output of outputsOf(violatedRun('became leader at term 4'))) {
    expect(output).toContain('n1 leader-elected generation=4 (start 1, status)');
    expect(output).toContain('n2 leader-elected generation=4 (start 2, stderr line 12)');
    expect(output).toContain('became leader at term 4');
    expect(output).toContain(' docs/patterns/leader-and-followers.md');
  }
});

test.each(hostileTexts)('the log line %j stays one line of text', (text) => {
  const run = violatedRun(text);
  expect(eventLines(run.verdict.findings[0]!).join('')).not.toMatch(/[\p{Cc}\p{Cf}]/u);
  expect(junitXml([run])).not.toMatch(/<img|<b>|]]>/);
});

test('an invariant with a caveat does not read as held', () => {
  const caveat = { type: 'invariant-caveat', kind: 'note', summary: 'n3', entries: [] } as const;
  const checks = [{ ...generationChecks[1]!, findings: [caveat] }];
  expect(terminal(judgedRun({ checks }))).toContain('partly judged: generation-never-goes-back');
});
