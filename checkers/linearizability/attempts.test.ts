import { describe, expect, test, vi } from 'vitest';
import { traceOf } from '../../src/core/model/trace.ts';
import { linearizable } from './checker.ts';
import { historyFrom, operationsOf } from './histories.fixture.ts';
import type { Engine } from './engine.ts';
import { attemptsOf } from './attempts.ts';
import { furthestEventOf } from './jit/furthest.ts';
import { jit } from './jit/jit.ts';
import { casRegister } from './models/register.ts';
import { candidateOperationsOf, problemOf } from './problem.ts';
import { shrinkViolation } from './shrink.ts';

describe('a long history', () => {
  /** Without two writes of the same value, no search would be needed (zones.ts). */
  const length = 3000;
  const values = Array.from({ length }, (_, i) => Math.max(i, 1));
  const lines = values.flatMap((each) => [`0 invoke write ${each}`, `0 ok write ${each}`]);
  const history = historyFrom([...lines, '1 invoke read', `1 ok read ${length - 2}`]);
  const model = casRegister();
  const problem = problemOf(model, candidateOperationsOf(model, operationsOf(history), false));
  const limits = { stepsMax: 1e6, memoryBytesMax: 2 ** 30, deadlineMs: Number.POSITIVE_INFINITY };

  test('is looked at where the contradiction is, first', () => {
    const asked: number[] = [];
    const counting: Engine = (weaker, ...rest) => {
      asked.push(weaker.calls.length);
      return jit(weaker, ...rest);
    };
    const evidence = shrinkViolation(
      attemptsOf(counting, limits, Infinity),
      problem,
      problem.events.length - 1,
    );
    expect(evidence.needed.toSorted((a, b) => a - b)).toEqual([length - 2, length - 1, length]);
    expect(evidence.smallest).toBe(true);
    expect(Math.max(...asked)).toBeLessThan(40);
  });

  test('has the same counterexample however slow the machine is', async () => {
    const input = { history, trace: traceOf([]), nodes: [] };
    const check = async () =>
      linearizable('register').check(input, { timeMsMax: Infinity, memoryBytesMax: 2 ** 30 });
    const idle = await check();
    let nowMs = 0;
    using clock = vi.spyOn(performance, 'now').mockImplementation(() => (nowMs += 60_000));
    expect(await check()).toEqual(idle);
    expect(clock).toHaveBeenCalled();
    expect(idle.findings[0]!.entries).toHaveLength(3);
  });

  test.each([
    ['time', attemptsOf(jit, { ...limits, deadlineMs: 0 }, Infinity)],
    ['work', attemptsOf(jit, limits, 1)],
  ])('says that its counterexample may not be the smallest if no %s is left', (_, over) => {
    const last = problem.events.length - 1;
    const { smallest, needed } = shrinkViolation(over, problem, last);
    expect([smallest, needed.length]).toEqual([false, 32]);
    expect(furthestEventOf(over, problem, 2 * length - 1)).toBe(last);
  });
});
