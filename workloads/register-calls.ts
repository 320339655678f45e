/** The calls of a store of registers, which most key-value stores offer. */
import { returns, type CallInfo, type CallTable } from '../src/core/seams/calls.ts';
import type { Value } from '../src/core/seams/system.ts';

export interface RegisterCalls {
  get(key: string, signal: AbortSignal): Promise<Value>;
  put(key: string, value: Value, signal: AbortSignal): Promise<void>;
  /** Resolves to true if the value was `from` and is now `to`. */
  'compare-and-set'(key: string, from: Value, to: Value, signal: AbortSignal): Promise<boolean>;
}

const compareAndSet: CallInfo = {
  takes: 'key, from, to',
  description: 'writes `to` if the value is `from`, and returns whether it did',
  returns: returns.boolean,
};

export const registerCalls: CallTable<RegisterCalls> = {
  get: {
    takes: 'key',
    description: 'reads the value; null if there is none',
    readOnly: true,
    returns: returns.value,
  },
  put: { takes: 'key, value', description: 'writes the value', returns: returns.nothing },
  'compare-and-set': { ...compareAndSet, optional: true },
};

/** The calls that suffice to change a value depending on its current one. */
export type SwapCalls = Pick<RegisterCalls, 'get' | 'compare-and-set'>;

/**
 * Describes those two calls, for workloads that build their own calls from them on systems that
 * offer nothing else.
 */
export const swapCalls: CallTable<SwapCalls> = {
  get: registerCalls.get,
  'compare-and-set': compareAndSet,
};

/** A session with one of dsp's own demo stores of registers, which reports whether it is open. */
export type RegisterSession = RegisterCalls & {
  isOpen(): boolean;
  close(): Promise<void>;
};
