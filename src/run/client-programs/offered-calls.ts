/** The calls of the built-in workloads that a client program offers, and their valid results. */
import { workloads } from '../../../workloads/registry.ts';
import { type CallInfo, type ReturnType, returns } from '../../core/seams/calls.ts';

interface OfferedCall {
  readonly returns: ReturnType;
  /** Called before it is sent. The last argument may be a signal. */
  readonly onCall?: (args: readonly unknown[], closeSession: () => void) => void;
}

export type OfferedCalls = ReadonlyMap<string, OfferedCall>;

/** They have state, so each run needs its own. */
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
 * Many drivers return every value as a string. A client that passes on "3" for the 3 that was
 * written would make a correct store look as if it invented values.
 */
function registerCalls(): [string, OfferedCall][] {
  let isNumeralWritten = false;
  const isNumeral = (value: unknown): boolean =>
    typeof value === 'string' && /^-?\d{1,16}$/.test(value);
  const writes = (at: number) => (args: readonly unknown[]) => {
    isNumeralWritten ||= isNumeral(args[at]);
  };
  const asWritten: ReturnType = {
    description: 'null, or a number or a string as it was written (3 and "3" differ)',
    accepts: (value) => (isNumeral(value) ? isNumeralWritten : returns.value.accepts(value)),
  };
  return [
    ['get', { returns: asWritten }],
    ['put', { returns: returns.nothing, onCall: writes(1) }],
    ['compare-and-set', { returns: returns.boolean, onCall: writes(2) }],
  ];
}

/** The nemesis that makes this call closes its session only when the call has ended. */
const leaveCluster: OfferedCall = {
  returns: returns.nothing,
  onCall: ([signal], closeSession) =>
    (signal as AbortSignal | undefined)?.addEventListener('abort', closeSession),
};
