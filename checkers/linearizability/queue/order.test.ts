import { expect, test } from 'vitest';
import { scaled } from '../../../test/support/size.ts';
import { check, counterexampleOf, verdictOf } from '../check.fixture.ts';
import { linearizable } from '../checker.ts';
import { historyFrom, operationsOf } from '../histories.fixture.ts';
import { explicable, type Rules } from '../oracle.fixture.ts';
import { drawFrom, type Request, simulated } from '../simulated.fixture.ts';

const checker = linearizable('queue');
const draw = drawFrom(1);

const rules: Rules = {
  initial: [],
  apply(state, { f, input, output, outcome }) {
    const elements = state as unknown[];
    if (f === 'enqueue') return [[...elements, input]];
    return outcome === 'info' || (elements[0] ?? null) === output ? [elements.slice(1)] : [];
  },
};

type Dequeue = (elements: number[]) => number | undefined;
const oldest: Dequeue = (elements) => elements.shift();
const newest: Dequeue = (elements) => elements.pop();
const losing: Dequeue = (elements) => elements.splice(0, 2).at(-1);
const all: Dequeue[] = [oldest, newest, losing, () => undefined, () => draw(4)];

function queueWith(dequeue: Dequeue): () => Request {
  const elements: number[] = [];
  let count = 0;
  return () => {
    if (draw(2) === 0) return { f: 'dequeue', value: null, apply: () => dequeue(elements) ?? null };
    const value = count++;
    return { f: 'enqueue', value, apply: () => (elements[elements.length] = value) };
  };
}

test('verdicts equal those of brute force, with lost responses and empty dequeues', async () => {
  const verdicts = new Set<string>();
  for (let run = 0; run < scaled(2000); run++) {
    const shape = { operations: 4 + draw(8), clients: 1 + draw(4), lostEvery: 3 + draw(8) };
    const faulty = all[draw(all.length)]!;
    const history = simulated(
      draw,
      shape,
      queueWith((elements) => (draw(3) === 0 ? oldest : faulty)(elements)),
    );
    const operations = operationsOf(history);
    if (operations.every(({ outcome }) => outcome !== 'ok')) continue;
    const expected = explicable(rules, operations) ? 'valid' : 'invalid (safety)';
    expect(await verdictOf(checker, history), `run ${run}`).toBe(expected);
    verdicts.add(expected);
  }
  expect(verdicts.size).toBe(2);
});

const long = { operations: 3000, clients: 20, lostEvery: 30 };

test('a long history of many clients is valid without a search', async () => {
  expect(await verdictOf(checker, simulated(draw, long, queueWith(oldest)))).toBe('valid');
});

test('a long history of a stack has a short counterexample', async () => {
  const result = await check(checker, simulated(draw, long, queueWith(newest)));
  expect(counterexampleOf(result).smallest).toBe(true);
  expect(counterexampleOf(result).operations.length).toBeLessThan(7);
});

const enqueued = (value: number) => [`0 invoke enqueue ${value}`, `0 ok enqueue ${value}`];
const dequeued = (value: number | null) => ['0 invoke dequeue', `0 ok dequeue ${value}`];

test.each([
  [60, 'valid'],
  [59, 'invalid (safety)'],
])('60 missing elements and %i unknown dequeues are %s', async (length, verdict) => {
  const history = historyFrom([
    ...Array.from({ length: 60 }, (_, value) => enqueued(value)).flat(),
    ...Array.from({ length }, (_, client) => `${client + 1} invoke dequeue`),
    ...dequeued(null),
  ]);
  expect(await verdictOf(checker, history)).toBe(verdict);
});

test('a value may be dequeued twice only if it was enqueued twice', async () => {
  const twice = [...enqueued(1), ...dequeued(1), ...dequeued(1)];
  expect(await verdictOf(checker, historyFrom(twice))).toBe('invalid (safety)');
  expect(await verdictOf(checker, historyFrom([...enqueued(1), ...twice]))).toBe('valid');
});
