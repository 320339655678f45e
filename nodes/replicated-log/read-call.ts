/** Parses the store's calls from a client's frame. */
import type { FrameFields } from '../kit/request-server.ts';
import { isValue, keyLengthMax } from '../kit/values.ts';
import { readLeaseCall } from './lease-calls.ts';
import type { StoreCall, SuspectedNodes } from './messages.ts';

/** Undefined for anything that is not a call of the store. */
export function readCall(fields: FrameFields): StoreCall | SuspectedNodes | undefined {
  const { call, key, value, from, to, amount, seen } = fields;
  if (call === 'suspected-nodes') return { call };
  if (typeof key !== 'string' || key.length > keyLengthMax) return undefined;
  if (call === 'get') return typeof seen === 'number' ? { call, key, seen } : { call, key };
  if (call === 'get-all') return { call, key };
  if (call === 'put' && isValue(value)) return { call, key, value };
  if (call === 'compare-and-set' && isValue(from) && isValue(to)) return { call, key, from, to };
  if (call === 'add' && Number.isSafeInteger(amount)) return { call, key, amount: Number(amount) };
  return readLeaseCall(key, fields);
}
