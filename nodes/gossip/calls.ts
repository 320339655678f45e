/** The calls of a gossiping node, and how they are parsed from a client's frame. */
import type { Value } from '../../src/core/seams/system.ts';
import type { FrameFields } from '../kit/request-server.ts';
import { isValue, keyLengthMax } from '../kit/values.ts';

export type GossipCall =
  | { readonly call: 'add-to-set'; readonly set: string; readonly element: number }
  | { readonly call: 'read-set'; readonly set: string }
  | { readonly call: 'put'; readonly key: string; readonly value: Value }
  | { readonly call: 'get'; readonly key: string }
  | { readonly call: 'members' }
  | { readonly call: 'suspected-nodes' }
  | { readonly call: 'leave-cluster' };

/** Parses a client's call; returns undefined for an invalid one. */
export function readCall(fields: FrameFields): GossipCall | undefined {
  const { call, key, value, set, element } = fields;
  if (call === 'members' || call === 'suspected-nodes' || call === 'leave-cluster') return { call };
  if (isName(set)) {
    if (call === 'read-set') return { call, set };
    if (call === 'add-to-set' && Number.isSafeInteger(element))
      return { call, set, element: Number(element) };
  }
  if (isName(key)) {
    if (call === 'get') return { call, key };
    if (call === 'put' && isValue(value)) return { call, key, value };
  }
  return undefined;
}

const isName = (name: unknown): name is string =>
  typeof name === 'string' && name.length <= keyLengthMax;
