import { expect, test } from 'vitest';
import { historyOf } from '../../../checkers/check-history.ts';
import { patternNamed, patternNames } from '../../../nodes/patterns/registry.ts';
import { checkerNames } from '../../../checkers/registry.ts';
import { type CheckResult, unknown, valid } from '../../core/findings/verdict.ts';
import type { Entry } from '../../core/history/entry.ts';
import { patternsCheck } from './pattern-check.ts';

const passed = (checker: string): CheckResult => ({
  checker,
  verdict: valid,
  summary: '',
  findings: [],
});
const idle: CheckResult = {
  ...passed('committed-entries-agree'),
  verdict: unknown('vacuous'),
  summary: 'needs the event entry-applied',
  lacked: ['the event entry-applied'],
};
const check = (pattern: string, results: CheckResult[], marks: readonly Entry[] = []) =>
  patternsCheck({ patternsByRole: { db: [pattern] } }, results, marks)[0]!;

test('one invariant that held is enough for a pattern, if it held in the declaring role', () => {
  const held = passed('high-water-mark-never-goes-back');
  expect(check('high-water-mark', [idle, held]).verdict).toEqual(valid);
  expect(check('high-water-mark', [idle, { ...held, idleRoles: ['db'] }])).toMatchObject({
    verdict: unknown('vacuous'),
    summary:
      'no data for the pattern high-water-mark of db: committed-entries-agree needs the event entry-applied',
  });
});

test('a pattern without invariants needs its workload and its fault', () => {
  const kill = { process: 'nemesis:kill', f: 'start', value: {} } as const;
  const { entries } = historyOf([
    { ...kill, type: 'invoke' },
    { ...kill, type: 'ok' },
  ]);
  const results = [passed('linearizable')];
  expect(check('write-ahead-log', results, [...entries]).verdict).toEqual(valid);
  expect(check('write-ahead-log', results).summary).toContain('use --nemesis kill');
  expect(check('state-watch', results).summary).toContain('use --workload watch');
});

test('an invariant that no source can judge is named', () => {
  expect(check('gossip-dissemination', []).findings[0]!.summary).toContain('news-reach-all');
});

test('a run without declared patterns has no such check', () => {
  expect(patternsCheck({}, [], [])).toEqual([]);
});

test.each(patternNames)('%s names checkers that can judge it', (name) => {
  const { observed = [], judgedBy } = patternNamed(name)!;
  const names = judgedBy?.checkers ?? observed.map((each) => each.name);
  expect(names).not.toEqual([]);
  expect(checkerNames).toEqual(expect.arrayContaining([...names]));
});

test('the built-in etcd needs a judgement only of a pattern that the user asked for', () => {
  const plan = { system: 'etcd', patternsByRole: { '': ['high-water-mark'] } };
  const given = { settings: [], pattern: 'high-water-mark' };
  expect(patternsCheck(plan, [idle], [])[0]!.verdict).toEqual(valid);
  expect(patternsCheck({ ...plan, given }, [idle], [])[0]!.verdict).toEqual(unknown('vacuous'));
});
