import { fc, test } from '@fast-check/vitest';
import { describe, expect } from 'vitest';
import type { Operation } from '../../../src/core/history/operation.ts';
import { scaled } from '../../../test/support/size.ts';
import { historyFrom, operationsOf } from '../histories.fixture.ts';
import { jit } from '../jit/jit.ts';
import { casRegister } from '../models/register.ts';
import { explicable, registerRules } from '../oracle.fixture.ts';
import { candidateOperationsOf, type Problem, problemOf } from '../problem.ts';
import { everythingOf, forgotten, gone, kept, relax, retentionWithoutResult } from '../relax.ts';
import { wgl } from '../wgl.ts';
import { isLinearization } from '../witness.ts';
import { searchDirectly } from './direct.ts';
import { arbitraryCalls, linesOfCalls } from './histories.fixture.ts';

const limits = { stepsMax: Infinity, memoryBytesMax: Infinity, deadlineMs: Infinity };

function problemFrom(lines: readonly string[]): Problem {
  const model = casRegister();
  return problemOf(model, candidateOperationsOf(model, operationsOf(historyFrom(lines)), true));
}

const searchAllOf = (problem: Problem, stepsMax = Infinity) =>
  searchDirectly(jit, problem, everythingOf(problem), stepsMax);

const levels = fc.array(fc.constantFrom(kept, kept, kept, forgotten, forgotten, gone), {
  minLength: 30,
  maxLength: 30,
});

const weakened = (problem: Problem, wanted: readonly number[]) =>
  everythingOf(problem).map((retained, number) =>
    wanted[number] === forgotten
      ? retentionWithoutResult(problem, number)
      : Math.min(retained, wanted[number]!),
  );

const lost = (operation: Operation): Operation => ({ ...operation, outcome: 'info' });

test.prop([arbitraryCalls(8, 3), levels], { numRuns: scaled(10_000) })(
  'every weakening has an order exactly if the oracle finds one',
  (calls, wanted) => {
    const problem = problemFrom(linesOfCalls(calls));
    const retention = weakened(problem, wanted);
    const operations = problem.operations.flatMap((operation, number) => {
      if (retention[number] === gone) return [];
      return retention[number] === kept ? operation : lost(operation);
    });
    expect(searchDirectly(jit, problem, retention, Infinity)!.kind).toBe(
      explicable(registerRules, operations, true) ? 'linearizable' : 'not-linearizable',
    );
  },
);

test.prop([arbitraryCalls(24, 4)], { numRuns: scaled(20_000) })(
  'returns a legal order, or stops at the same return as the reference engine',
  (calls) => {
    const problem = problemFrom(linesOfCalls(calls));
    const outcome = searchAllOf(problem)!;
    if (outcome.kind === 'linearizable') expect(isLinearization(problem, outcome.order)).toBe(true);
    else expect({ ...wgl(problem, limits), steps: outcome.steps }).toEqual(outcome);
  },
);

test.prop([arbitraryCalls(24, 4), levels], { numRuns: scaled(4000) })(
  'reads a retention like the problem that is built from it, and leaves it unchanged',
  (calls, wanted) => {
    const problem = problemFrom(linesOfCalls(calls));
    const retention = weakened(problem, wanted);
    const { kind } = searchDirectly(jit, problem, retention, Infinity)!;
    expect(retention).toEqual(weakened(problem, wanted));
    expect(kind).toBe(wgl(relax(problem, retention).problem, limits).kind);
  },
);

const read = (value: number) => ['0 invoke read', `0 ok read ${value}`];
const write = (value: number) => [`0 invoke write ${value}`, `0 ok write ${value}`];
const unknown = (calls: readonly string[]) => calls.map((call, i) => `${i + 1} invoke ${call}`);

describe('unknown operations', () => {
  test('are chosen again if a later read needs the same one', () => {
    const calls = unknown(['write 3', 'cas [1,2]', 'cas [2,3]']);
    const lines = [...calls, ...write(1), ...read(3), ...write(4), ...read(3)];
    expect(searchAllOf(problemFrom(lines))!.kind).toBe('linearizable');
    const more = [...lines, ...write(1), ...read(3)];
    expect(searchAllOf(problemFrom(more))!.kind).toBe('not-linearizable');
  });

  test('are not chosen again for a read that none of them can explain', () => {
    const values = [1, 2, 3, 4, 5, 6];
    const swaps = values.flatMap((from) =>
      values.filter((to) => Math.abs(to - from) > 1).map((to) => `cas [${from},${to}]`),
    );
    const calls = unknown([...swaps, ...values.map((value) => `write ${value}`)]);
    const problem = problemFrom([...calls, ...values.flatMap(read), ...read(7)]);
    expect(searchAllOf(problem, 20)!.kind).toBe('not-linearizable');
    expect(searchAllOf(problem, 5)!.kind).toBe('exhausted');
  });
});

test.each([
  ['values', 29, (count: number) => Array.from({ length: count }, (_, i) => write(i)).flat()],
  ['operations', 400, (count: number) => Array.from({ length: count }, () => write(1)).flat()],
  [
    'operations at once',
    12,
    (count: number) =>
      ['invoke', 'ok'].flatMap((type) =>
        Array.from({ length: count }, (_, process) => `${process} ${type} write 1`),
      ),
  ],
])('leaves a problem with too many %s to the engine', (_, most, linesWith) => {
  expect(searchAllOf(problemFrom(linesWith(most)))?.kind).toBe('linearizable');
  expect(searchAllOf(problemFrom(linesWith(most + 1)))).toBeUndefined();
});

test('does not stand in for the reference engine', () => {
  const problem = problemFrom(write(1));
  expect(searchDirectly(wgl, problem, everythingOf(problem), Infinity)).toBeUndefined();
});
