/**
 * Register histories with arbitrary results and many unknown writes, so that most orders need
 * chains of unknown operations, and compete for them.
 */
import * as fc from 'fast-check';

interface DrawnCall {
  readonly kind: string;
  readonly from: number;
  readonly to: number;
  /** How many later operations are called before it returns. */
  readonly overlaps: number;
}

const knownKinds = ['read', 'read', 'read', 'write', 'cas', 'refused cas'];
const unknownKinds = ['write', 'write', 'cas', 'cas', 'cas', 'cas'].map((f) => `unknown ${f}`);

/** Unknown operations tend to come first, where they can explain more. */
export function arbitraryCalls(count: number, values: number): fc.Arbitrary<DrawnCall[]> {
  const value = fc.noBias(fc.nat({ max: values - 1 }));
  const kind = fc.noBias(fc.constantFrom(...knownKinds, ...unknownKinds));
  const call = fc.record({ kind, from: value, to: value, overlaps: fc.constantFrom(0, 0, 1, 3) });
  const isUnknown = (each: DrawnCall) => Number(each.kind.startsWith('unknown'));
  return fc
    .tuple(fc.array(call, { minLength: count, maxLength: count }), fc.nat({ max: count }))
    .map(([calls, sorted]) =>
      calls
        .slice(sorted)
        .toSorted((a, b) => isUnknown(b) - isUnknown(a))
        .concat(calls.slice(0, sorted)),
    );
}

/** The lines for `historyFrom`. Each call has its own process. */
export function linesOfCalls(calls: readonly DrawnCall[]): string[] {
  const timed = calls.flatMap(({ kind, from, to, overlaps }, process) => {
    const f = kind.split(' ').at(-1);
    const call = `${f} ${f === 'cas' ? `[${from},${to}]` : to}`;
    const invocation = { time: process, line: `${process} invoke ${f === 'read' ? f : call}` };
    if (kind.startsWith('unknown')) return [invocation];
    const line = `${process} ${kind === 'refused cas' ? 'fail' : 'ok'} ${call}`;
    return [invocation, { time: process + overlaps + 0.5, line }];
  });
  return timed.toSorted((a, b) => a.time - b.time).map(({ line }) => line);
}
