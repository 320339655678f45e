/** The registers: the state produced by the log's commands, the same on every node. */
import type { Value } from '../../src/core/seams/system.ts';
import type { ClientReply, ClientRequest } from '../kit/requests.ts';
import type { FrameFields } from '../kit/request-server.ts';
import type { ReplicatedState } from '../patterns/low-water-mark/replicated-state.ts';
import { isValue, keyLengthMax } from '../kit/values.ts';

export interface Get {
  readonly call: 'get';
  readonly key: string;
}

/** A call that changes a register. */
export type Change =
  | { readonly call: 'put'; readonly key: string; readonly value: Value }
  | {
      readonly call: 'compare-and-set';
      readonly key: string;
      readonly from: Value;
      readonly to: Value;
    };

export type RegisterCall = Get | Change;

/** The content of a slot of the log. */
export type Command = ClientRequest<Change> | { readonly call: 'no-op' };

export interface RegisterStore extends ReplicatedState<readonly (readonly [string, Value])[]> {
  get(key: string): Value;
  execute(change: Change): ClientReply;
}

/** A register that was never written is null. */
export function registerStore(): RegisterStore {
  const values = new Map<string, Value>();
  const get = (key: string): Value => values.get(key) ?? null;
  return {
    get,
    execute(change) {
      const isDone = change.call === 'put' || get(change.key) === change.from;
      if (isDone) values.set(change.key, change.call === 'put' ? change.value : change.to);
      return { ok: true, value: isDone };
    },
    save: () => [...values],
    load(saved) {
      values.clear();
      for (const [key, value] of saved) values.set(key, value);
    },
  };
}

/** Parses a client's call; undefined for anything else. */
export function readCall({ call, key, value, from, to }: FrameFields): RegisterCall | undefined {
  if (typeof key !== 'string' || key.length > keyLengthMax) return undefined;
  if (call === 'get') return { call, key };
  if (call === 'put' && isValue(value)) return { call, key, value };
  if (call === 'compare-and-set' && isValue(from) && isValue(to)) return { call, key, from, to };
  return undefined;
}
