import { expect, test } from 'vitest';
import type { PlannedSubject } from '../subjects.ts';
import type { SurveyedRequest } from '../survey.ts';
import { PairPlan, type PairProposal } from './pair-plan.ts';
import type { PairSearch } from './pairs.ts';

const host = { markInconclusive() {}, giveUp() {}, showProgress() {}, isOutOfTime: () => false };
const firstPass = (): PairPlan => new PairPlan({ preemptions: 1, depth: 'first' }, host);
const idsOf = (subjects: readonly PlannedSubject[]): string[] => subjects.map(({ id }) => id);

function proposalOf(id: string, pairCount = 1): PairProposal {
  async function* search(): PairSearch {
    const request = { id } as SurveyedRequest;
    for (let count = 0; count < pairCount; count++) yield [request, request];
  }
  return { id, endpoints: id.split('+'), search: search() };
}

/** Gives each of `a` and `b` two partners. */
const partners = (): PairProposal[] => ['a+c', 'a+d', 'b+c', 'b+d'].map((id) => proposalOf(id));

test('a pair that was left out runs if one that stood for it is inconclusive', async () => {
  const plan = firstPass();
  expect(idsOf(await plan.add([...partners(), proposalOf('a+b')]))).not.toContain('a+b');
  expect(await plan.replace([])).toEqual([]);
  expect(plan.omittedCount).toBe(1);
  expect(idsOf(await plan.replace(['a+c']))).toEqual(['a+b']);
  expect(plan.omittedCount).toBe(0);
});

test('the only pair in which a handler may write back is not left out', async () => {
  const suspicious = { ...proposalOf('a+b'), suspects: ['a notes'] };
  expect(idsOf(await firstPass().add([...partners(), suspicious]))).toContain('a+b');
});

test('a subject is given up after three inconclusive pairs', async () => {
  const plan = firstPass();
  await plan.add([proposalOf('a+b', 10)]);
  for (const expected of [['a+b'], ['a+b'], []])
    expect(idsOf(await plan.replace(['a+b']))).toEqual(expected);
});
