/**
 * A digest of a member's keys at a revision. Healthy members may return different hashes for one
 * revision (etcd's mvcc/hash.go), so these cases are kept apart or left out:
 *
 * - The hash covers the history since the last compaction, which members apply at different times.
 * - Versions differ in whether they keep and hash a tombstone at the compacted revision.
 * - For a compacted revision a member may return a hash that it cached while compacting. Some
 *   versions cache a wrong one if a crash interrupted the compaction before (etcd issue 15919).
 * - If no key exists, the hash includes what a running compaction has not removed yet.
 */
import type { DigestRequest, StateDigest } from '../../src/core/seams/node.ts';
import type { Address } from '../../src/core/seams/system.ts';
import type { HttpConnection } from '../sdk/host/http-connection.ts';
import { callGateway, type GatewayJson } from './gateway.ts';
import { hashKv } from './hash-kv.ts';

/** From the zero byte to the zero byte, in base64, means all keys. */
const anyKey = { key: 'AA==', range_end: 'AA==', limit: 1, keys_only: true, serializable: true };

/** Undefined if the member has no comparable hash. It serves all requests without the others. */
export async function askStateDigest(
  address: Address,
  connection: HttpConnection,
  { index = 0 }: DigestRequest,
  signal: AbortSignal,
): Promise<StateDigest | undefined> {
  const call = (path: string, body: GatewayJson): Promise<GatewayJson> =>
    callGateway(connection, path, body, signal);
  try {
    const result = await hashKv(address, index, connection.authorization, signal);
    const { hash, revision, compactRevision } = result;
    const { kvs } = await call('kv/range', { ...anyKey, revision });
    if (kvs === undefined) return undefined;
    // This fails if a compaction has reached the revision.
    await call('kv/range', { ...anyKey, revision: revision - 1 });
    const { version } = await call('maintenance/status', {});
    const scope = `etcd ${String(version)}, compacted to ${compactRevision}`;
    return { index: revision, digest: String(hash), scope };
  } catch {
    return undefined;
  }
}
