/**
 * The brute-force oracle: tries every set of writes that a read may have seen, by the rules of
 * sets. It shares no code with the checker; it is slow, and short enough to be verified by reading.
 */
import type { Operation } from '../../src/core/history/operation.ts';

interface Write extends Operation {
  readonly seen: readonly unknown[];
}

/**
 * Whether a store that keeps siblings can give these responses; the last operation reads without
 * faults.
 */
export function explicable(operations: readonly Operation[]): boolean {
  const writes = operations
    .filter(({ f, outcome }) => f !== 'read' && outcome !== 'fail')
    .map((write): Write => Object.assign({ seen: seenBefore(write, operations) }, write));
  const reads = operations.filter(({ f, outcome }) => f === 'read' && outcome === 'ok');
  return reads.every((read) => {
    const isLast = read === operations.at(-1);
    return subsetsOf(writes).some(
      (known) =>
        known.every(({ invokeIndex }) => invokeIndex < read.completeIndex!) &&
        known.every(({ seen }) =>
          seen.every((value) => known.some(({ input }) => input === value)),
        ) &&
        (!isLast || writes.every((write) => write.outcome !== 'ok' || known.includes(write))) &&
        isSame(shownBy(known), read.output as readonly unknown[]),
    );
  });
}

function seenBefore(write: Operation, operations: readonly Operation[]): readonly unknown[] {
  if (write.f === 'blind-write') return [];
  const before = operations.slice(0, operations.indexOf(write));
  const read = before.findLast(
    ({ f, process, outcome }) => f === 'read' && process === write.process && outcome === 'ok',
  );
  return (read?.output ?? []) as readonly unknown[];
}

const shownBy = (known: readonly Write[]): readonly unknown[] =>
  known
    .filter(({ f, input }) => f !== 'delete' && !known.some(({ seen }) => seen.includes(input)))
    .map(({ input }) => input);

const subsetsOf = <T>([first, ...others]: readonly T[]): T[][] =>
  first === undefined ? [[]] : subsetsOf(others).flatMap((some) => [some, [first, ...some]]);

const isSame = (a: readonly unknown[], b: readonly unknown[]): boolean =>
  a.length === b.length && a.every((each) => b.includes(each));
