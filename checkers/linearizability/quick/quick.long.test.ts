/**
 * Quick decisions are correct: compared with the oracle on all small histories, and with the
 * reference engine on longer ones.
 */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { sampled, scaled } from '../../../test/support/size.ts';
import type { History } from '../../../src/core/history/entry.ts';
import { columnsOfEntries } from '../../../src/core/history/paired-entries.ts';
import { BudgetEnded } from '../../meter.ts';
import {
  allHistories,
  historyFrom,
  historyFromTape,
  type Kind,
  operationsOf,
  sideBySide,
  tapes,
} from '../histories.fixture.ts';
import { casRegister } from '../models/register.ts';
import { kv } from '../models/kv.ts';
import { explicable, registerRules } from '../oracle.fixture.ts';
import { candidateOperationsOf, problemOf } from '../problem.ts';
import { wgl } from '../wgl.ts';
import { operationTableOf } from './make-table.ts';
import { eventsByObject } from './events.ts';
import type { OperationTable } from './table.ts';
import { greedy, passOver } from './greedy.ts';
import { undecidedIn } from './quick.ts';
import { orderVerifier } from './witness.ts';

const limits = { stepsMax: 1e7, memoryBytesMax: 2 ** 30, deadlineMs: Number.POSITIVE_INFINITY };
const endless = { step() {}, take() {}, room() {}, stage() {} };
const table = (history: History, reading = false): OperationTable =>
  operationTableOf(columnsOfEntries(history.entries), casRegister(), reading, endless)!;

/** Whether one pass finds an order of a history of one object. */
function isSolved(history: History, reading = false): boolean {
  const own = table(history, reading);
  const order = greedy(passOver(own), eventsByObject(own)(0), endless);
  if (order !== undefined) expect(orderVerifier(own)(0, order)).toBe(true);
  return order !== undefined;
}

const ok = (f: string, value: unknown): Kind => ({ f, value, type: 'ok' });
const info = (f: string, value: unknown): Kind => ({ f, value, type: 'info' });

describe('every small history', () => {
  const ones = [ok('read', null), ok('read', 1), ok('read', 2), ok('write', 1), ok('write', 2)];
  test.each<[string, readonly Kind[], number]>([
    ['of 3 operations', [...ones, info('write', 1), ok('cas', [1, 2]), info('cas', [2, 1])], 3],
    ['of 4 operations', [...ones.slice(1), info('write', 2)], 4],
  ])('%s', (_, kinds, count) => {
    let solved = 0;
    for (const history of sampled(allHistories(kinds, count))) {
      if (!isSolved(history)) continue;
      solved++;
      const right = explicable(registerRules, operationsOf(history));
      expect(right, JSON.stringify(history.entries)).toBe(true);
    }
    expect(solved).toBeGreaterThan(scaled(2000));
  });
});

describe('random histories', () => {
  const shape = { operationsMax: 40, processes: 5, lieEvery: 10, values: 5 };

  test.each([false, true])('of registers (unique values: %s)', async (unique) => {
    let solved = 0;
    await fc.assert(
      fc.property(tapes(200), fc.boolean(), (tape, reading) => {
        const family = unique ? 'register' : 'cas-register';
        const history = historyFromTape(family, tape, { ...shape, unique });
        if (history.entries.length === 0 || !isSolved(history, reading)) return;
        solved++;
        const candidates = candidateOperationsOf(casRegister(), operationsOf(history), reading);
        const outcome = wgl(problemOf(casRegister(), candidates), limits);
        expect(outcome.kind).toBe('linearizable');
      }),
      { numRuns: scaled(3000) },
    );
    expect(solved).toBeGreaterThan(scaled(500));
  });
});

describe('the pass that never goes back', () => {
  const solves = (lines: readonly string[]): boolean => isSolved(historyFrom(lines));
  const writes = ['0 invoke write 1', '1 invoke write 2', '2 invoke read'];

  test('lets a write go before another that would hide it, once all who need its value wait', () => {
    const early = [...writes, '1 ok write 2', '0 ok write 1', '2 ok read 1'];
    expect(solves([...early, '3 invoke read', '3 ok read 2'])).toBe(true);
    const late = [...writes, '1 ok write 2', '2 ok read 2', '3 invoke read', '3 ok read 1'];
    expect(solves([...late, '0 ok write 1'])).toBe(true);
  });

  test('lets what needs the present value go before a write that hides it', () => {
    const both = ['0 invoke write 1', '0 ok write 1', '0 invoke cas [1,2]', '1 invoke write 3'];
    expect(solves([...both, '1 ok write 3', '0 ok cas [1,2]'])).toBe(true);
  });

  test('finds a chain of operations that leads to what returns', () => {
    const chain = ['0 invoke cas [2,3]', '1 invoke cas [1,2]', '2 invoke write 1', '3 invoke read'];
    expect(solves([...chain, '3 ok read 3', '0 ok cas [2,3]', '1 ok cas [1,2]'])).toBe(true);
    expect(
      solves(['0 invoke cas [2,3]', '1 invoke cas [1,2]', '3 invoke read', '3 ok read 3']),
    ).toBe(false);
  });

  test('gives up where there are too many ways to look for a chain', () => {
    const lost = Array.from({ length: 100 }, (_, process) => [
      `${process} invoke cas [1,2]`,
      `${process + 100} invoke cas [3,1]`,
      `${process + 200} invoke cas [4,3]`,
    ]).flat();
    const own = table(historyFrom([...lost, '999 invoke read', '999 ok read 2']));
    const pass = passOver(own);
    expect(greedy(pass, eventsByObject(own)(0), endless)).toBeUndefined();
    expect(pass.tries).toBe(1000);
  });

  test('looks ahead of the first that is not alone, too', () => {
    const alone = ['0 invoke write 1', '0 ok write 1', '1 invoke read'];
    const both = ['2 invoke write 1', '3 invoke write 2', '1 ok read 1', '3 ok write 2'];
    const later = ['4 invoke read', '4 ok read 2', '2 ok write 1', '4 invoke read', '4 ok read 1'];
    expect(solves([...alone, ...both, ...later])).toBe(true);
  });

  test('says of each of many objects what it says of it alone, and forgets it', async () => {
    const shape = { operationsMax: 20, processes: 3, lieEvery: 10, values: 4 };
    await fc.assert(
      fc.property(fc.array(tapes(60), { minLength: 2, maxLength: 4 }), (drawn) => {
        const histories = drawn.map((tape) => historyFromTape('cas-register', tape, shape));
        const own = table(sideBySide(histories));
        const pass = passOver(own);
        for (const [object, key] of own.keys.entries()) {
          expect(greedy(pass, eventsByObject(own)(object), endless) !== undefined).toBe(
            isSolved(histories[key as number]!),
          );
          expect(pass.nextNeed).toEqual(new Int32Array(own.values));
          expect(pass.waiting).toEqual(new Int32Array(own.values));
        }
      }),
    );
  });
});

describe('a witness in a table', () => {
  const own = table(
    historyFrom([
      '0 invoke write 1',
      '0 ok write 1',
      '1 invoke write 2',
      '2 invoke read',
      '2 ok read 1',
      '1 ok write 2',
    ]),
  );
  const numbers = [...eventsByObject(own)(0).filter((event) => event >= 0), -1];
  const accepts = (...order: number[]) =>
    orderVerifier(own)(
      0,
      Int32Array.from(order, (at) => numbers[at]!),
    );

  test('is an order of all that happened', () => {
    expect(accepts(0, 2, 1)).toBe(true);
  });

  test.each([
    ['an operation is missing', [0, 2]],
    ['one stands twice', [0, 2, 2, 1]],
    ['one is not legal where it stands', [0, 1, 2]],
    ['one comes after what was called when it had returned', [1, 0, 2]],
    ['one is of no operation of the object', [0, 2, 1, 3]],
  ])('is none when %s', (_, order) => {
    expect(accepts(...order)).toBe(false);
  });
});

describe('a table', () => {
  test('is not for what has no effect', () => {
    const appended = historyFrom(['0 invoke append "x"', '0 ok append "x"']);
    expect(
      operationTableOf(columnsOfEntries(appended.entries), kv(), false, endless),
    ).toBeUndefined();
  });

  test('keeps keys apart, whatever is decided of each', () => {
    const bad = ['0 invoke a:write 1', '0 ok a:write 1', '0 invoke a:read', '0 ok a:read 2'];
    const good = ['1 invoke b:write 2', '1 ok b:write 2', '1 invoke b:read', '1 ok b:read 2'];
    const own = table(historyFrom([...bad, ...good]));
    expect(undecidedIn(own, orderVerifier(own), endless)).toEqual([0]);
  });
});

describe('a budget that ends in a linear pass', () => {
  const ending = (ticks: number) => {
    let left = ticks;
    return {
      step() {
        if (left-- === 0) throw new BudgetEnded();
      },
      take() {},
      room() {},
      stage() {},
    };
  };
  const bad = ['0 invoke a:write 1', '0 ok a:write 1', '0 invoke a:read', '0 ok a:read 2'];
  const good = ['1 invoke b:write 2', '1 ok b:write 2', '1 invoke b:read', '1 ok b:read 2'];
  const { entries } = historyFrom([...bad, ...good]);

  test('leaves undecided what has not been looked at', () => {
    const seen = new Set<string>();
    for (let ticks = 0; ticks < 40; ticks++) {
      const own = table(historyFrom([...bad, ...good]));
      seen.add(JSON.stringify(undecidedIn(own, orderVerifier(own), ending(ticks))));
    }
    expect([...seen]).toEqual(['[0,1]', '[0]']);
  });

  test('ends the reading of a history', () => {
    const operations = entries.length / 2;
    for (let ticks = 0; ticks < operations; ticks++)
      expect(() =>
        operationTableOf(columnsOfEntries(entries), casRegister(), false, ending(ticks)),
      ).toThrowError(BudgetEnded);
    expect(
      operationTableOf(columnsOfEntries(entries), casRegister(), false, ending(operations)),
    ).toBeDefined();
  });
});
