/**
 * Fits a system's session to a workload. A workload declares the calls that it needs, such as `get`
 * and `put`, and a system lists those it offers. The wrapped calls check that each exists and
 * returns a valid type, and report a failed read as having changed nothing.
 */
import { asRead } from '../../core/model/error-registry.ts';
import { DspError, type DspErrorOptions } from '../../core/errors.ts';
import type { CallInfo, CallTable } from '../../core/seams/calls.ts';
import type { Session, System } from '../../core/seams/system.ts';
import type { Substitute, Workload } from '../../core/seams/workload.ts';

/** How a workload runs on a system: with its own calls, or with substitutes. */
export interface CallBinding {
  readonly calls: CallTable<object>;
  readonly build: Substitute<object>['build'];
}

/** Undefined for a system that offers neither the workload's own calls nor the substitutes. */
export function bindCalls(
  { calls, substitute }: Workload,
  { offers }: System,
): CallBinding | undefined {
  const has = (table: CallTable<object>) => missingIn(table, offers).length === 0;
  if (has(calls)) return { calls, build: (session) => session };
  return substitute !== undefined && has(substitute.calls) ? substitute : undefined;
}

export const runsOn = (workload: Workload, system: System): boolean =>
  (workload.system ?? system.name) === system.name && bindCalls(workload, system) !== undefined;

/** The required calls of the table that the system does not offer. */
export const missingIn = (table: CallTable<object>, offers: readonly string[]): string[] =>
  Object.entries<CallInfo>(table as CallTable<Record<string, unknown>>).flatMap(
    ([name, { optional }]) => (optional === true || offers.includes(name) ? [] : [name]),
  );

/**
 * The session's calls, checked. A missing call or an invalid return value is a bug in the client
 * and ends the run, because a verdict on such a history would mean nothing.
 */
export function checkedCalls(system: string, session: Session, calls: CallTable<object>): Session {
  const methods = session as Readonly<Record<string, unknown>>;
  const checked: Record<string, unknown> = {};
  for (const [name, info] of Object.entries<CallInfo>(calls as CallTable<Record<string, unknown>>))
    if (info.optional !== true || methods[name] !== undefined)
      checked[name] = checkedCall(system, methods, name, info);
  return checked;
}

function checkedCall(
  system: string,
  session: Readonly<Record<string, unknown>>,
  name: string,
  { readOnly, returns }: CallInfo,
): (...args: unknown[]) => Promise<unknown> {
  const call = session[name];
  if (typeof call !== 'function')
    throw new CallMismatch(`${system} offers ${name}, and its session has no such call`);
  return async (...args) => {
    let value: unknown;
    try {
      value = await (call.apply(session, args) as unknown);
    } catch (thrown) {
      throw readOnly === true ? asRead(thrown) : thrown;
    }
    if (returns.accepts(value)) return value;
    throw new CallMismatch(
      `${system}: ${name} must return ${returns.description}, and returned ${JSON.stringify(value) ?? typeof value}`,
      { hint: 'the session that connect opens turns responses of the server into such values' },
    );
  };
}

/** A session lacks a call that its system offers, or the call returned a value of another type. */
export class CallMismatch extends DspError {
  constructor(message: string, options?: DspErrorOptions) {
    super('harness', message, options);
  }
}
