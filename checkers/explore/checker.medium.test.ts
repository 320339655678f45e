import { expect, test } from 'vitest';
import { describeVerdict } from '../../src/core/findings/verdict.ts';
import { phaseProcess } from '../../src/core/history/entry.ts';
import type { RowChange } from '../../src/core/model/explore.ts';
import { defaultBudget } from '../../src/core/seams/checker.ts';
import { inputOf } from '../input.fixture.ts';
import { explore } from './checker.ts';
import { inserted, opening, pair, seen, trialOf, updated } from './trials.fixture.ts';

type Mark = readonly [name: string, value: unknown];

const likes = (count: number) => [updated('likes', 0, count)];
const opened = pair(({ length }) => likes(length));
const open = (isRestarted = false, id = 'a+b'): Mark => [
  'subject',
  { ...opened, subject: { ...opened.subject, id }, isRestarted },
];
const trial = (count: number, isRepetition = false, statement = '#1'): Mark => [
  'trial',
  { ...trialOf(seen([200, 200], likes(count)), statement), isRepetition },
];
const coverage = (tried: number) => [
  { subject: 'a+b', kind: 'races', tried, planned: 2, statements: 0 },
];
const end = (more = {}): Mark => [
  'ended',
  { coverage: coverage(2), seconds: 3, hasWritten: true, restless: [], ...more },
];
const doubt: Mark = ['doubt', { subject: 'c', type: 'not-fired', why: 'no hit' }];
const interrupted: Mark = ['doubt', { type: 'interrupted', why: 'it was interrupted' }];
const confirmed = [open(), trial(1), open(true), trial(1, true)];

async function check(marks: readonly Mark[]) {
  const entries = marks.map(([name, value]) => ({
    process: phaseProcess,
    type: 'info' as const,
    f: `explore-${name}`,
    value,
  }));
  return explore.check(inputOf(entries), defaultBudget);
}

test.each<[string, string, Mark[]]>([
  ['valid', 'tried 2 of 2 interleavings of 1 pair', [open(), trial(2), end()]],
  ['valid', 'tried nothing', [end({ coverage: [] })]],
  ['invalid (safety)', 'one update of users.likes was lost', confirmed],
  ['unknown (undecided)', 'not confirmed', [open(), trial(1), trial(1, true), end()]],
  ['unknown (undecided)', 'was suspected', [open(true), trial(2, true), end()]],
  ['unknown (undecided)', 'c: no hit', [doubt, end()]],
  ['unknown (budget)', '1 trial of a+b', [end({ coverage: coverage(1) })]],
  ['unknown (undecided)', 'was interrupted', [interrupted, end({ coverage: coverage(1) })]],
  ['unknown (vacuous)', 'no request wrote', [end({ hasWritten: false })]],
  ['unknown (torn)', 'did not finish', [open(), trial(2)]],
  ['unknown (torn)', 'damaged', [trial(2), end()]],
])('is %s: %s', async (verdict, summary, marks) => {
  const result = await check(marks);
  expect(describeVerdict(result.verdict)).toBe(verdict);
  expect(result.summary).toContain(summary);
});

test('a subject that has only a warning does not share the violation of another', async () => {
  const like = () => [inserted('orders')];
  const onlyOnce = opening(
    [() => seen([200, 0], like()), () => seen([0, 200], like())],
    [() => seen([200, 409], like()), () => seen([409, 200], like())],
  );
  const raced = (id: string, rows: RowChange[]): Mark[] => [
    ['subject', { ...onlyOnce, subject: { ...onlyOnce.subject, id }, isRestarted: id === 'a+b' }],
    ['trial', { ...trialOf(seen([200, 200], rows)), isRepetition: true }],
  ];
  const twice = raced('a+b', [...like(), ...like()]);
  const { findings } = await check([...twice, ...raced('c+d', like()), end()]);
  expect(findings).toMatchObject([
    { kind: 'safety', title: 'orders', details: { subject: { id: 'a+b' }, alsoIn: [] } },
    { warning: true, title: 'orders', details: { subject: { id: 'c+d' } } },
  ]);
});

test('reports one bug once, across trials and subjects', async () => {
  const { findings } = await check([
    ...confirmed,
    trial(1, false, '#2'),
    open(false, 'a+c'),
    trial(1),
    end(),
  ]);
  expect(findings).toMatchObject([
    { title: 'users.likes', details: { trialIndex: 3, trials: 3, alsoIn: ['a+c'] } },
  ]);
});

test('a doubt beside a violation still reaches the gate', async () => {
  const { findings } = await check([...confirmed, doubt, end()]);
  expect(findings.at(-1)).toMatchObject({ type: 'unfinished-check', title: 'undecided' });
});

test('a service that stays down is one violation, also if the exploration ends there', async () => {
  const down = (subject: string): Mark => [
    'doubt',
    { subject, type: 'not-restarted', why: 'no port' },
  ];
  const { verdict, findings } = await check([open(), down('a+b'), down('c')]);
  expect(describeVerdict(verdict)).toBe('invalid (liveness)');
  expect(findings.filter(({ kind }) => kind !== 'note')).toMatchObject([{ title: 'a+b' }]);
});

test('warns of a check that fails without any request', async () => {
  const nothing = [seen([0, 0]), seen([0, 0], [], { broken: { sum: 'wrong' } })];
  const { findings } = await check([['subject', pair(() => [], { nothing })], end()]);
  expect(findings).toMatchObject([{ type: 'check-left-out', title: 'sum', warning: true }]);
});

/** Each copy has one part replaced. */
function* damaged(value: unknown): Generator {
  yield* [null, []];
  if (typeof value !== 'object' || value === null) return;
  for (const [name, part] of Object.entries(value))
    for (const other of damaged(part))
      yield Object.assign(structuredClone(value), { [name]: other });
}

test('no damage to a mark crashes the check, or makes a violation valid', async () => {
  const marks = [open(true), trial(1, true), end()];
  for (const [at, [name, value]] of marks.entries())
    for (const other of damaged(value))
      expect((await check(marks.with(at, [name, other]))).verdict.verdict).not.toBe('valid');
});
