import { expect, test } from 'vitest';
import { type Choice, choicesOf } from './choice.ts';
import { Problems } from './problems.ts';

const [refused, harmless, other] = choicesOf('setting', ['engine=x', 'batch=1', 'cache=0']) as [
  Choice,
  Choice,
  Choice,
];

test('a setting is left out, and reported once, when the others of its run have started', () => {
  const problems = new Problems(() => {});
  problems.noteFailedStart([refused, harmless], 'no such engine');
  expect(problems.isRefused(refused)).toBe(false);
  problems.noteStart([harmless]);
  problems.noteFailedStart([refused, other], 'no such engine');
  expect([refused, harmless, other].map((each) => problems.isRefused(each))).toEqual([
    true,
    false,
    false,
  ]);
  expect(problems.lines()).toEqual([
    'engine=x is left out, because the cluster did not start: no such engine',
  ]);
});

test('a setting that has started before is not blamed', () => {
  const problems = new Problems(() => {});
  problems.noteStart([harmless]);
  problems.noteFailedStart([harmless], 'the port is in use');
  problems.noteFailedStart([harmless], 'the port is in use');
  expect(problems.isRefused(harmless)).toBe(false);
  expect(problems.lines()).toEqual(['a run that did not start tested nothing: the port is in use']);
});

test('a failed start that stays unexplained is reported at the end', () => {
  const problems = new Problems(() => {});
  problems.noteFailedStart([refused, harmless], 'no such engine');
  expect(problems.lines()).toEqual(['a run with engine=x, batch=1 tested nothing: no such engine']);
});

test('a setting that a server ignores is left out, and one that it does not show is named', () => {
  const problems = new Problems(() => {});
  const applied = problems.noteReadBack(
    [refused, harmless, other],
    [
      { option: 'engine=x', outcome: 'ignored', evidence: 'n1 reports engine as y' },
      { option: 'batch=1', outcome: 'applied' },
      { option: 'cache=0', outcome: 'unknown' },
    ],
  );
  expect(applied).toEqual([harmless, other]);
  expect([refused, harmless, other].filter((each) => problems.isRefused(each))).toEqual([refused]);
  expect(problems.lines()).toEqual([
    'engine=x has no effect: n1 reports engine as y, so it is left out',
  ]);
  expect(problems.unverifiedSettings()).toEqual(['cache=0']);
});
