/**
 * Calls etcd's `HashKV` over gRPC. The JSON gateway of 3.4 and early 3.5 cannot: it has one path
 * for this call and for `Hash`.
 */
import type { Address } from '../../src/core/seams/system.ts';
import { GrpcConnection } from '../sdk/host/grpc-connection.ts';
import { callGrpc } from './grpc.ts';
import { revisionIn } from './requests.ts';

export interface KeyValueHash {
  readonly hash: number;
  readonly revision: number;
  /** 0 before the first compaction. */
  readonly compactRevision: number;
}

/** Revision 0 is the latest. Rejects if the member refuses, as for a revision that it lacks. */
export async function hashKv(
  address: Address,
  revision: number,
  token: string | undefined,
  signal: AbortSignal,
): Promise<KeyValueHash> {
  const connection = await GrpcConnection.open(address, signal);
  if (token !== undefined) connection.setMetadata({ token });
  try {
    const response = await callGrpc(connection, 'maintenance/hashkv', { revision }, signal);
    return {
      hash: Number(response['hash'] ?? 0),
      revision: revision || revisionIn(response),
      compactRevision: Math.max(0, Number(response['compact_revision'] ?? 0)),
    };
  } finally {
    connection.close();
  }
}
