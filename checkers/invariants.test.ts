import { describe, expect, test } from 'vitest';
import { event, traceFrom } from '../nodes/patterns/trace.fixture.ts';
import { defaultBudget } from '../src/core/seams/checker.ts';
import { TornTrace, type Trace } from '../src/core/model/trace.ts';
import { invalid, unknown, valid } from '../src/core/findings/verdict.ts';
import { inputOf } from './input.fixture.ts';
import { invariantCheckers } from './invariants.ts';
import type { NamedChecker } from './spec.ts';

const judge = (checker: NamedChecker, trace: Trace) =>
  checker.check({ ...inputOf([]), trace }, defaultBudget);

/** A trace that is damaged before the events that remain. */
const torn = (error: TornTrace, remains: Trace): Trace => ({
  of: () => {
    throw error;
  },
  *withErrors(names) {
    yield error;
    yield* remains.of(...names);
  },
  remains,
});

describe('an invariant of the traces as a checker', () => {
  const oneLeader = invariantCheckers.find(({ name }) => name === 'one-leader-per-generation')!;
  const elected = (node: string) => event(node, 'leader-elected', { generation: 2 });

  test.each(invariantCheckers)(
    '$name is unknown where the trace has nothing to judge',
    async (checker) => {
      expect(await judge(checker, traceFrom())).toMatchObject({
        checker: checker.name,
        verdict: unknown('vacuous'),
        findings: [],
      });
    },
  );

  test('one that holds is valid', async () => {
    expect(await judge(oneLeader, traceFrom(elected('n1')))).toMatchObject({ verdict: valid });
  });

  test('one that is violated is a violation of safety, with its events as evidence', async () => {
    const { verdict, findings } = await judge(oneLeader, traceFrom(elected('n1'), elected('n3')));
    expect(verdict).toEqual(invalid('safety'));
    expect(findings).toMatchObject([
      {
        type: 'one-leader-per-generation',
        kind: 'safety',
        summary: 'n1 and n3 both led generation 2',
        details: { events: [{ node: 'n1' }, { node: 'n3' }] },
      },
    ]);
  });

  test('one whose trace is damaged is unknown, whatever was found', async () => {
    const trace = torn(new TornTrace('line 7 has event 8: expected 7'), traceFrom());
    expect(await judge(oneLeader, trace)).toMatchObject({
      verdict: unknown('torn'),
      summary: 'line 7 has event 8: expected 7',
    });
  });

  describe('where something is missing in a trace', () => {
    const missing = (isMaybeWhole: boolean, remains: Trace): Trace =>
      torn(new TornTrace('a trace is missing', 0, isMaybeWhole), remains);
    const applied = event('n1', 'entry-applied', { index: 1, generation: 1, digest: 'a' });
    const onMajority = invariantCheckers.find(
      ({ name }) => name === 'applied-entries-are-on-a-majority',
    )!;

    test('a violation that its events prove stands', async () => {
      const trace = missing(false, traceFrom(elected('n1'), elected('n3')));
      expect(await judge(oneLeader, trace)).toMatchObject({ verdict: invalid('safety') });
    });

    test('one that missing events may explain does not', async () => {
      const remains = traceFrom(event('n1', 'started', { incarnation: 1 }), applied);
      expect(await judge(onMajority, remains)).toMatchObject({ verdict: invalid('safety') });
      for (const isMaybeWhole of [false, true])
        expect(await judge(onMajority, missing(isMaybeWhole, remains))).toMatchObject({
          verdict: unknown('torn'),
        });
    });

    test('it is valid only if no event may be missing', async () => {
      const remains = traceFrom(elected('n1'));
      expect(await judge(oneLeader, missing(false, remains))).toMatchObject({
        verdict: unknown('torn'),
      });
      expect(await judge(oneLeader, missing(true, remains))).toMatchObject({ verdict: valid });
    });
  });
});
