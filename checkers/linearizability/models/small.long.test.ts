/**
 * For every small history of each object, both engines agree with the brute-force oracle, which has
 * independent rules.
 */
import { describe, expect, test } from 'vitest';
import { sampled, scaled } from '../../../test/support/size.ts';
import { engineNames, engines } from '../engines.ts';
import { allHistories, historyFrom, type Kind, operationsOf } from '../histories.fixture.ts';
import { explicable, type Rules } from '../oracle.fixture.ts';
import { candidateOperationsOf, problemOf } from '../problem.ts';
import { isWitness } from '../witness.fixture.ts';
import { type ModelName, models } from './registry.ts';

const limits = { stepsMax: 1e7, memoryBytesMax: 2 ** 30, deadlineMs: Number.POSITIVE_INFINITY };
const ok = (f: string, value: unknown): Kind => ({ f, value, type: 'ok' });
const info = (f: string, value: unknown): Kind => ({ f, value, type: 'info' });

const mutexRules: Rules = {
  initial: 'free',
  apply: (state, { f }) =>
    f === 'acquire' ? (state === 'free' ? ['held'] : []) : state === 'held' ? ['free'] : [],
};

const counterRules: Rules = {
  initial: 0,
  apply(state, { f, input, output }) {
    if (f === 'read') return state === output ? [state] : [];
    return [(state as number) + (input as number)];
  },
};

/** For the elements 1 and 2: one bit each. */
const setRules: Rules = {
  initial: 0,
  apply(state, { f, input, output }) {
    const bits = state as number;
    if (f === 'add') return [bits | (input as number)];
    if (f === 'remove') return [bits & ~(input as number)];
    return (output as number[]).reduce((sum, each) => sum | each, 0) === bits ? [bits] : [];
  },
};

/** A string of digits, oldest first. */
const queueRules: Rules = {
  initial: '',
  apply(state, { f, input, output, outcome }) {
    const text = state as string;
    if (f === 'enqueue') return [text + JSON.stringify(input)];
    if (outcome === 'info') return [text.slice(1)];
    return (text[0] ?? null) === (output === null ? null : JSON.stringify(output))
      ? [text.slice(1)]
      : [];
  },
};

/** For the registers x and y. */
const multiRegisterRules: Rules = {
  initial: { x: null, y: null },
  apply(state, { input, output, outcome }) {
    const held = { ...(state as Record<string, unknown>) };
    for (const [place, [f, name, value]] of (input as [string, string, unknown][]).entries()) {
      if (f === 'w') held[name] = value;
      else if (outcome === 'ok' && (output as unknown[][])[place]![2] !== held[name]) return [];
    }
    return [held];
  },
};

const decreeRules: Rules = {
  initial: null,
  apply(state, { f, input, output, outcome }) {
    const chosen = state ?? (f === 'propose' ? input : null);
    return outcome === 'info' || output === chosen ? [chosen] : [];
  },
};

describe('every small history', () => {
  test.each<[ModelName, Rules, readonly Kind[], number]>([
    [
      'mutex',
      mutexRules,
      [ok('acquire', null), ok('release', null), info('acquire', null), info('release', null)],
      4,
    ],
    [
      'counter',
      counterRules,
      [
        ok('add', 1),
        ok('add', -1),
        ok('read', 0),
        ok('read', 1),
        info('add', 1),
        info('read', null),
      ],
      4,
    ],
    [
      'set',
      setRules,
      [
        ok('add', 1),
        ok('add', 2),
        ok('read', []),
        ok('read', [1]),
        ok('read', [2, 1]),
        info('add', 1),
        info('remove', 1),
      ],
      4,
    ],
    [
      'queue',
      queueRules,
      [
        ok('enqueue', 1),
        ok('enqueue', 2),
        ok('dequeue', 1),
        ok('dequeue', 2),
        ok('dequeue', null),
        info('enqueue', 2),
        info('dequeue', null),
      ],
      4,
    ],
    [
      'multi-register',
      multiRegisterRules,
      [
        ok('txn', [['w', 'x', 1]]),
        ok('txn', [
          ['w', 'x', 2],
          ['w', 'y', 1],
        ]),
        ok('txn', [
          ['r', 'x', 1],
          ['r', 'y', null],
        ]),
        ok('txn', [
          ['r', 'y', 1],
          ['w', 'x', 1],
          ['r', 'x', 1],
        ]),
        ok('txn', [['r', 'x', 2]]),
        info('txn', [
          ['w', 'x', 2],
          ['r', 'y', null],
        ]),
      ],
      4,
    ],
    [
      'decree',
      decreeRules,
      [
        ok('propose', 1),
        ok('propose', 2),
        ok('read', null),
        ok('read', 1),
        ok('read', 2),
        info('propose', 1),
        info('read', null),
      ],
      4,
    ],
  ])(
    'of a %s',
    (name, rules, kinds, count) => {
      const model = models[name]();
      const seen = { linearizable: 0, 'not-linearizable': 0 };
      for (const history of sampled(allHistories(kinds, count))) {
        const operations = operationsOf(history);
        const right = explicable(rules, operations) ? 'linearizable' : 'not-linearizable';
        seen[right]++;
        const problem = problemOf(model, candidateOperationsOf(model, operations, false));
        for (const engine of engineNames) {
          const outcome = engines[engine](problem, limits);
          if (outcome.kind !== right)
            expect.unreachable(`${engine}: ${JSON.stringify(history.entries)}`);
          if (outcome.kind === 'linearizable' && !isWitness(problem, outcome.order))
            expect.unreachable(`${engine}: no witness`);
        }
      }
      expect(Math.min(seen.linearizable, seen['not-linearizable'])).toBeGreaterThan(scaled(1000));
    },
    300_000,
  );
});

test('a decree whose reads may be stale may seem open again, and never another', () => {
  const chosen = ['0 invoke propose 1', '0 ok propose 1', '1 invoke read'];
  const judged = (read: string, staleReads: boolean) => {
    const operations = operationsOf(historyFrom([...chosen, `1 ok read ${read}`]));
    const model = models.decree({ staleReads });
    return engines.dsp(problemOf(model, candidateOperationsOf(model, operations, false)), limits)
      .kind;
  };
  expect(judged('null', true)).toBe('linearizable');
  expect(judged('null', false)).toBe('not-linearizable');
  expect(judged('2', true)).toBe('not-linearizable');
});
