import { describe, expect, test } from 'vitest';
import type { IsolationStep, IsolationTransaction } from '../core/findings/isolation.ts';
import type { Finding } from '../core/findings/verdict.ts';
import { drawnTransactions } from './drawn-transactions.ts';
import { OperationSample } from './shown-operations.ts';

const nothingShown = new OperationSample(new Set()).shown();

const transaction = (invokeIndex: number, description = 'read 1 → []'): IsolationTransaction => ({
  invokeIndex,
  completeIndex: invokeIndex + 1,
  process: 3,
  outcome: 'ok',
  description,
});

const step = (invokeIndex: number): IsolationStep => ({
  from: transaction(invokeIndex),
  to: transaction(invokeIndex + 2),
  because: 'rw',
  key: '1',
  values: ['[]', '2'],
  description: `T${invokeIndex} read [] of key 1`,
});

const finding = (details: unknown): Finding => ({
  type: 'G2-item',
  kind: 'safety',
  summary: 'write skew',
  entries: [],
  details,
});

const drawn = (details: unknown) => drawnTransactions(finding(details), nothingShown);

describe('a drawn anomaly', () => {
  test('is a cycle: each transaction before the next, the last before the first', () => {
    const { transactions, dependencies } = drawn({ steps: [step(0), step(2), step(4)] })!;
    expect(transactions.map(({ name }) => name)).toEqual(['T0', 'T2', 'T4']);
    expect(dependencies.map(({ from, to }) => [from, to])).toEqual([
      [0, 1],
      [1, 2],
      [2, 0],
    ]);
    expect(dependencies[0]).toMatchObject({
      because: 'rw',
      key: '1',
      values: ['[]', '2'],
      description: 'T0 read [] of key 1',
    });
  });

  test('has a transaction only once if the cycle passes it twice', () => {
    const { transactions, dependencies } = drawn({ steps: [step(0), step(2), step(0), step(4)] })!;
    expect(transactions).toHaveLength(3);
    expect(dependencies.map(({ from, to }) => [from, to])).toEqual([
      [0, 1],
      [1, 0],
      [0, 2],
      [2, 0],
    ]);
  });

  test('that is not a cycle has its transactions and no dependency', () => {
    expect(drawn({ transactions: [transaction(0), transaction(2)] })).toMatchObject({
      transactions: [{ name: 'T0' }, { name: 'T2' }],
      dependencies: [],
    });
  });

  test('has one string for each micro-operation, up to a limit', () => {
    const description = Array.from({ length: 40 }, (_, i) => `append 5 ${i}`).join(' · ');
    const { transactions } = drawn({ transactions: [transaction(0, description)] })!;
    expect(transactions[0]!.micros.slice(0, 2)).toEqual(['append 5 0', 'append 5 1']);
    expect(transactions[0]!.micros.slice(-2)).toEqual(['append 5 29', '… 10 more']);
  });

  test('drops and counts the transactions beyond its limit, with their arrows', () => {
    const steps = Array.from({ length: 50 }, (_, i) => step(2 * i));
    const { transactions, dependencies, transactionsLeftOut } = drawn({ steps })!;
    expect([transactions.length, transactionsLeftOut]).toEqual([40, 10]);
    expect(dependencies).toHaveLength(39);
  });

  test.each([
    [undefined],
    [null],
    [{}],
    [{ steps: [] }],
    [{ steps: [{ description: '' }] }],
    ['steps'],
  ])('is not made of %j', (details) => {
    expect(drawn(details)).toBeUndefined();
  });
});
