import { expect, test } from 'vitest';
import { historyFrom, operationsOf } from './histories.fixture.ts';
import { register } from './models/register.ts';
import { candidateOperationsOf, problemOf } from './problem.ts';
import { firstClash } from './zones.ts';

const clashOf = (...lines: readonly string[]) =>
  firstClash(
    problemOf(
      register(),
      candidateOperationsOf(register(), operationsOf(historyFrom(lines)), false),
    ),
  );

/** `operations` are numbers in the order of the calls. */
test.each([
  ['a stale read', ['write 1', 'write 2', 'read 1', 'read 2'], [0, 1, 2]],
  ['a value that no write explains', ['write 1', 'read 2', 'write 2'], [1]],
  ['the initial value after a write', ['write 1', 'read null'], [0, 1]],
  ['no contradiction', ['read null', 'write 1', 'read 1', 'write 2', 'read 2'], undefined],
  ['a value that was written twice', ['write 1', 'write 2', 'write 1', 'read 2'], undefined],
])('one after the other: %s', (_, calls, operations) => {
  const lines = calls.flatMap((call) => {
    const [f, value] = call.split(' ');
    return [`0 invoke ${f} ${f === 'read' ? 'null' : value}`, `0 ok ${f} ${value}`];
  });
  expect(clashOf(...lines)?.operations.toSorted()).toEqual(operations);
});

test('the violation is the operation whose return completes it, whatever follows', () => {
  const stale = ['0 invoke read null', '0 ok read 1'];
  const before = ['0 invoke write 1', '0 ok write 1', '0 invoke write 2', '0 ok write 2'];
  const after = ['0 invoke write 3', '0 ok write 3'];
  expect(clashOf(...before, ...stale, ...after)?.event).toBe(5);
});
