/**
 * The calls that dsp may send to a client program, such as `get` and `put`, with the results that
 * each accepts. A result of another type is a bug in the program and ends the run.
 */
import { workloads } from '../../../workloads/registry.ts';
import { type CallInfo, type CallReturnType, returns } from '../../core/seams/calls.ts';

interface OfferedCall {
  readonly returns: CallReturnType;
  /** Called before the call is sent. The last argument may be an abort signal. */
  readonly onCall?: (args: readonly unknown[], closeSession: () => void) => void;
}

export type OfferedCalls = ReadonlyMap<string, OfferedCall>;

/** The known calls that `offers` names. Some keep state, so call this once for each run. */
export function offeredCalls(offers: readonly string[]): OfferedCalls {
  const declared = Object.values(workloads).flatMap(({ calls }) => Object.entries<CallInfo>(calls));
  const all = new Map<string, OfferedCall>([
    ...declared.map(([name, call]) => [name, { returns: call.returns }] as const),
    ...registerCalls(),
    ['leave-cluster', leaveCluster],
  ]);
  return new Map([...all].filter(([name]) => offers.includes(name)));
}

/**
 * The calls of a key-value register. `get` rejects a numeral string such as "3", unless one has
 * been written. Many drivers return every value as a string, and a client that passes on "3" for
 * the 3 that was written would make a correct store look as if it invented values.
 */
function registerCalls(): [string, OfferedCall][] {
  let isNumeralWritten = false;
  const isNumeral = (value: unknown): boolean =>
    typeof value === 'string' && /^-?\d{1,16}$/.test(value);
  const noteWrittenValue = (valueIndex: number) => (args: readonly unknown[]) => {
    isNumeralWritten ||= isNumeral(args[valueIndex]);
  };
  const asWritten: CallReturnType = {
    description: 'null, or a number or a string as it was written (3 and "3" differ)',
    accepts: (value) => (isNumeral(value) ? isNumeralWritten : returns.value.accepts(value)),
  };
  return [
    ['get', { returns: asWritten }],
    ['put', { returns: returns.nothing, onCall: noteWrittenValue(1) }],
    ['compare-and-set', { returns: returns.boolean, onCall: noteWrittenValue(2) }],
  ];
}

/**
 * The call that removes a node from its cluster. Its session is closed here when the signal aborts,
 * because the nemesis that makes the call closes it only once the call has ended.
 */
const leaveCluster: OfferedCall = {
  returns: returns.nothing,
  onCall: ([signal], closeSession) =>
    (signal as AbortSignal | undefined)?.addEventListener('abort', closeSession),
};
