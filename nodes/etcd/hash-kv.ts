/**
 * Calls etcd's `HashKV` over gRPC. The JSON gateway of 3.4 and early 3.5 cannot: it has one path
 * for this call and for `Hash`. The field numbers are those of etcd's rpc.proto.
 */
import type { Address } from '../../src/core/seams/system.ts';
import { callGrpc } from '../sdk/host/grpc.ts';

export interface KeyValueHash {
  readonly hash: number;
  readonly revision: number;
  /** 0 before the first compaction. */
  readonly compactRevision: number;
}

const path = '/etcdserverpb.Maintenance/HashKV';
const revisionTag = 0x08;
const responseFields = { header: 1, hash: 2, compactRevision: 3 };
const headerRevisionField = 3;

/** Revision 0 is the latest. Undefined if the member refuses, as for a revision that it lacks. */
export async function hashKv(
  address: Address,
  revision: number,
  authorization: string | undefined,
  signal: AbortSignal,
): Promise<KeyValueHash | undefined> {
  const metadata = authorization === undefined ? {} : { token: authorization };
  const message = Buffer.of(revisionTag, ...varintOf(revision));
  const response = await callGrpc(address, { path, metadata, message }, signal);
  if (response === undefined) return undefined;
  const { numbers, messages } = decode(response);
  const header = messages.get(responseFields.header);
  if (header === undefined) return undefined;
  return {
    hash: numbers.get(responseFields.hash) ?? 0,
    revision: revision || (decode(header).numbers.get(headerRevisionField) ?? 0),
    compactRevision: Math.max(0, numbers.get(responseFields.compactRevision) ?? 0),
  };
}

const varintOf = (value: number): number[] =>
  value < 128 ? [value] : [128 + (value % 128), ...varintOf(Math.floor(value / 128))];

interface Fields {
  readonly numbers: Map<number, number>;
  readonly messages: Map<number, Buffer>;
}

/** Decodes a protocol buffer whose fields are all varints or have a length. */
function decode(message: Buffer): Fields {
  const fields: Fields = { numbers: new Map(), messages: new Map() };
  let offset = 0;
  const readVarint = (): number => {
    let value = 0n;
    for (let shift = 0n; ; shift += 7n) {
      const byte = message.readUInt8(offset++);
      value |= BigInt(byte % 128) << shift;
      if (byte < 128) return Number(BigInt.asIntN(64, value));
    }
  };
  while (offset < message.length) {
    const tag = readVarint();
    const value = readVarint();
    const wireType = tag % 8;
    if (wireType === 0) fields.numbers.set(tag >> 3, value);
    else if (wireType === 2 && value >= 0) {
      fields.messages.set(tag >> 3, message.subarray(offset, offset + value));
      offset += value;
    } else throw new Error(`the response to HashKV has a field of wire type ${wireType}`);
  }
  return fields;
}
