import { describe, expect, test } from 'vitest';
import { seededRandom } from '../random.ts';
import type { Generator } from '../seams/generator.ts';
import { any } from './any.ts';
import { limit } from './limit.ts';
import { onThreads } from './on-threads.ts';
import { perThread } from './per-thread.ts';
import { delay } from './pace.ts';
import { counted, invocations, randomResponse, run } from './simulation.fixture.ts';
import { untilOk } from './until.ts';

const simulated = (generator: Generator, clientThreads: number, seed: number) =>
  run(generator, { clientThreads, respond: randomResponse, random: seededRandom(seed) });

describe('a generator for each thread', () => {
  const attempts = (thread: unknown) => untilOk(delay(0.01, counted(`of ${String(thread)}`)));

  test.each([1, 2, 3])('comes in the order of generators side by side (seed %i)', (seed) => {
    const own = perThread({ begin: attempts, first: 'next-in-turn' });
    const sideBySide = any(
      ...Array.from({ length: 5 }, (_, thread) =>
        onThreads((each) => each === thread, attempts(thread)),
      ),
    );
    const ran = simulated(own, 5, seed);
    expect(ran.history).toEqual(simulated(sideBySide, 5, seed).history);
    expect(invocations(ran).length).toBeGreaterThan(5);
  });

  test('polls a thread only when it is due, however many threads there are', () => {
    let asked = 0;
    const counting = (generator: Generator): Generator => ({
      step(context) {
        asked += 1;
        const step = generator.step(context);
        return step.kind === 'done' ? step : { ...step, next: counting(step.next) };
      },
      update: (context, entry) => counting(generator.update(context, entry)),
    });
    const begin = () => counting(limit(2, counted('a')));
    const ran = simulated(perThread({ begin, first: 'longest-free' }), 500, 1);
    expect(invocations(ran)).toHaveLength(1000);
    expect(asked).toBeLessThanOrEqual(1500);
  });
});
