import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import type { Plan } from '../core/model/plan.ts';
import { planSchema } from './plan-schema.ts';
import { planText } from './plan-text.ts';
import { checked } from './read-json.ts';
import { readPlan } from './read-run.ts';

const sample = readPlan(fileURLToPath(new URL('../../results/sample', import.meta.url)));
const good = { atNs: 5, thread: 1, f: 'read', value: null };
const plan = (schedule?: unknown): object => ({
  ...sample,
  concurrency: 2,
  nemeses: ['kill'],
  ...(schedule === undefined ? {} : { schedule }),
});
const withOperations = (...operations: unknown[]) => plan({ calm: true, operations });

test.each([
  ['no schedule', plan()],
  ['an empty one', withOperations()],
  [
    'operations of clients and nemeses',
    withOperations(good, { ...good, thread: 'nemesis:kill', f: 'start' }),
  ],
])('%s can be played', (_, played) => {
  expect(checked(played, planSchema, 'plan.json')).toEqual(played);
});

test.each([
  [plan([]), 'schedule must be an object'],
  [plan({ operations: [] }), 'schedule.calm must be true or false'],
  [plan({ calm: true }), 'schedule.operations must be a list'],
  [withOperations(null), 'schedule.operations.0 must be an object'],
  [withOperations(good, { ...good, atNs: 4 }), 'schedule.operations.1.atNs must be 5 or later'],
  [withOperations({ ...good, atNs: '5' }), 'schedule.operations.0.atNs must be a whole number'],
  [withOperations({ ...good, thread: 2 }), '.0.thread must be a client thread or a nemesis'],
  [withOperations({ ...good, thread: 'nemesis:pause' }), 'thread must be a client thread or a'],
  [withOperations({ ...good, thread: 'nemesis:kill' }), '.f must be start or stop, for a nemesis'],
  [withOperations({ ...good, f: 7 }), 'schedule.operations.0.f must be a string'],
  [withOperations({ ...good, key: {} }), '.0.key must be a number or a string'],
  [{ ...plan(), nodes: '5' }, 'nodes must be a whole number from 1 to 100'],
  [{ ...plan(), nodes: 5000 }, 'nodes must be at most 100'],
  [{ ...plan(), stability: { faultSeconds: [1] } }, 'stability.faultSeconds must be two numbers'],
  [{ ...plan(), options: { a: 5 } }, 'options.a must be a string'],
  [[], 'it must be an object'],
])('rejects an invalid plan and names the field: %#', (damaged, message) => {
  expect(() => checked(damaged, planSchema, 'plan.json')).toThrow(
    expect.objectContaining({
      code: 'data',
      message: expect.stringContaining(message) as string,
    }),
  );
});

test.each([plan(), withOperations(), withOperations(good, good)])(
  'the text of a plan is its JSON, with an operation a line: %#',
  (found) => {
    const written = found as Plan;
    const text = planText(written);
    expect(JSON.parse(text)).toEqual(JSON.parse(JSON.stringify(written)));
    const lines = text.split('\n').filter((line) => line.includes('"atNs"'));
    expect(lines).toHaveLength(written.schedule?.operations.length ?? 0);
  },
);
