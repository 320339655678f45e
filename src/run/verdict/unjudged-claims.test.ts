import { describe, expect, test } from 'vitest';
import { etcd } from '../../../nodes/etcd/system.ts';
import { type CheckResult, unknown, valid } from '../../core/findings/verdict.ts';
import type { Plan } from '../../core/model/plan.ts';
import type { EventSources } from '../../core/model/system-events.ts';
import { mustJudgeOf } from '../plan/pattern-checks.ts';
import { simPlan } from '../plan/plan.fixture.ts';
import { mergeVerdicts } from './merge/merge-verdicts.ts';
import { judgedUnder } from './sweep.fixture.ts';

const nearest = 'nodes/n1/stdout.log:1: gave out ticket 1';
const held: CheckResult = {
  checker: 'tickets',
  pattern: 'rules',
  verdict: valid,
  summary: '',
  findings: [],
};
const idle: CheckResult = {
  ...held,
  verdict: unknown('vacuous'),
  notApplicable: true,
  summary: 'needs the event issued',
  findings: [
    {
      type: 'not-tested',
      kind: 'note',
      summary: nearest,
      entries: [],
      details: { unmatched: 'issued', nearest },
    },
  ],
};
const plan: Plan = { ...simPlan(), mustJudge: { rules: ['tickets'], patterns: [] } };
const swept = (under: Plan, ...results: CheckResult[]) => judgedUnder(under, [{}, {}, {}], results);

describe('a rule that had no data', () => {
  test('makes a whole sweep unknown, and names the nearest line', async () => {
    const verdict = await swept(plan, idle);
    expect(verdict).toMatchObject({
      verdict: 'unknown',
      summary: expect.stringContaining('no data for the rule tickets: it needs the event issued'),
    });
    expect(verdict.findings.find(({ type }) => type === 'step-remedy')!.summary).toContain(nearest);
    expect((await swept(plan, held)).verdict).toBe('valid');
  });

  test.each([
    ['named steps', { ...plan, options: { 'sweep.only': 'kill:db' } }, 'valid'],
    ['the plan of an earlier version', simPlan(), 'valid'],
    ['the first round', { ...plan, options: { 'sweep.depth': 'first' } }, 'unknown'],
  ])('leaves a sweep of %s %$', async (_title, under, verdict) => {
    expect((await swept(under, idle)).verdict).toBe(verdict);
  });

  test.each([
    [held, 'valid'],
    [idle, 'unknown'],
  ])('needs a judgement in only one of several clusters: %$', async (second, verdict) => {
    const verdicts = [await swept(plan, idle), await swept(plan, second)];
    const merged = mergeVerdicts(
      plan,
      verdicts.map((each) => ({ plan, verdict: each })),
    );
    expect(merged.verdict).toBe(verdict);
    expect(JSON.stringify(merged.findings).includes(nearest)).toBe(second === idle);
  });
});

test('a pattern whose workload the system cannot run passes only a part of a sweep', async () => {
  const declaring: Plan = {
    ...simPlan(),
    patternsByRole: { '': ['state-watch'] },
    patternWorkloads: {},
    mustJudge: { rules: [], patterns: ['state-watch'] },
  };
  expect(await swept(declaring)).toMatchObject({
    verdict: 'unknown',
    summary: expect.stringContaining('the system lacks the calls of watch'),
  });
  const part = { ...declaring, options: { 'sweep.only': 'kill:db' } };
  expect((await swept(part)).verdict).toBe('valid');
});

test.each([
  ["dsp's own etcd", {}, [], []],
  ['a shipped mapping', { patterns: [] }, [], []],
  ['a pattern', { patterns: ['lease'] }, [], ['lease']],
  [
    "a pattern's mapped rule",
    { patterns: ['lease'], events: { 'lock-acquired': { log: 'got' } } },
    ['one-holder'],
    ['lease'],
  ],
  ['a rule', { rules: { mine: { every: 'a', gets: 'b', by: [] } } }, ['mine'], []],
] as [string, EventSources, string[], string[]][])(
  'what must be judged for %s',
  (_title, sources, rules, patterns) => {
    expect(mustJudgeOf({ ...etcd, ...sources }, {})).toEqual({ rules, patterns });
  },
);
