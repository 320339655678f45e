import { expect, test } from 'vitest';
import { parseDiskCall, type CountedDiskCall } from '../../../core/faults/crash-point.ts';
import { candidatesOf } from './candidates.ts';
import { parsePointStep, pointNameOf } from './point-names.ts';
import { PointSurvey, type SurveyPeriod } from './survey.ts';

type CallsInPeriod = [period: SurveyPeriod, whileReady: string[], inStart?: string[]];

function surveyOf(...periods: CallsInPeriod[]): PointSurvey {
  const counts = new Map<string, CountedDiskCall>();
  const add = (name: string, field: 'count' | 'startCount'): void => {
    const before = counts.get(name) ?? { ...parseDiskCall(name)!, count: 0, startCount: 0 };
    counts.set(name, { ...before, [field]: before[field] + 1 });
  };
  add('write:identity', 'startCount');
  const survey = new PointSurvey(new Map(counts));
  for (const [period, whileReady, inStart = []] of periods) {
    for (const name of whileReady) add(name, 'count');
    for (const name of inStart) add(name, 'startCount');
    survey.note(new Map(counts), period);
  }
  return survey;
}

const idsOf = (survey: PointSurvey): string[] =>
  candidatesOf(survey.reachableCalls(), false).map(({ step }) => pointNameOf(step).id);

const crash = parsePointStep('before-sync:log@torn', () => undefined)!;
const everyOccasion = surveyOf(
  [{ kind: 'calm', seconds: 1 }, ['write:log']],
  [{ kind: 'start' }, ['write:log', 'write:index', 'write:vote'], ['write:log', 'read:log']],
  [{ kind: 'election' }, ['write:log', 'write:vote']],
  [{ kind: 'stop' }, ['write:log', 'write:index', 'write:clean']],
  [{ kind: 'recovery', crash }, [], ['write:log', 'truncate:log']],
);

test('each call gets steps on the occasions that lead to it, and on no other', () => {
  expect(idsOf(everyOccasion).filter((id) => id.includes('after-'))).toEqual([
    'start+after-write:log',
    'after-write:log',
    'start+after-write:index',
    'start+after-write:vote',
    'election+after-write:vote',
    'stop+after-write:clean',
    'before-sync:log@torn+start+after-truncate:log',
  ]);
});

test('a read during a start is failed, and is neither held nor a crash point', () => {
  expect(idsOf(everyOccasion).filter((id) => id.includes('read'))).toEqual(['start+fail-read:log']);
});

test('every id that a sweep prints can be named in an option', () => {
  for (const id of idsOf(everyOccasion))
    expect(pointNameOf(parsePointStep(id, () => undefined)!).id).toBe(id);
});

test.each([
  'after-read:log',
  'after-sync:log@shredded',
  'fail-line:ready',
  'start+hold-sync:log',
  'lunch+after-sync:log',
  'fail-sync:log@torn',
])('%s is not a step', (id) => expect(parsePointStep(id, () => undefined)).toBeUndefined());

test('a compaction that first came during another fault belongs to the load once a surge shows it', () => {
  const byChance: CallsInPeriod[] = [
    [{ kind: 'start' }, ['rename:snap']],
    [{ kind: 'start' }, []],
  ];
  expect(surveyOf(...byChance).hasUnexplainedChanges).toBe(true);
  const survey = surveyOf(...byChance, [{ kind: 'surge', seconds: 8 }, ['rename:snap']]);
  expect(survey.hasUnexplainedChanges).toBe(false);
  expect(survey.reachableCalls()).toMatchObject([{ origin: {}, periodSeconds: 8 }]);
});
