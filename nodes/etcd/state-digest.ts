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
import { type EtcdChannel, openEtcdChannel } from './channel.ts';
import type { EtcdLogin } from './gateway.ts';
import { revisionIn } from './requests.ts';

/** From the zero byte to the zero byte, in base64, means all keys. */
const anyKey = { key: 'AA==', range_end: 'AA==', limit: 1, keys_only: true, serializable: true };

/**
 * Undefined if the member has no comparable hash. It serves all requests without the others. They
 * use gRPC, because the gateway of 3.4 and early 3.5 has one path for `HashKV` and for `Hash`.
 */
export async function askStateDigest(
  address: Address,
  { index = 0 }: DigestRequest,
  signal: AbortSignal,
  login?: EtcdLogin,
): Promise<StateDigest | undefined> {
  let channel: EtcdChannel | undefined;
  try {
    channel = await openEtcdChannel('grpc', address, login, signal);
    const { ask } = channel;
    // Revision 0 is the latest.
    const hashed = await ask({ path: 'maintenance/hashkv', body: { revision: index } }, signal);
    const revision = index || revisionIn(hashed);
    const { kvs } = await ask({ path: 'kv/range', body: { ...anyKey, revision } }, signal);
    if (kvs === undefined) return undefined;
    // This fails if a compaction has reached the revision.
    await ask({ path: 'kv/range', body: { ...anyKey, revision: revision - 1 } }, signal);
    const { version } = await ask({ path: 'maintenance/status', body: {} }, signal);
    const compactRevision = Math.max(0, Number(hashed['compact_revision'] ?? 0));
    const scope = `etcd ${String(version)}, compacted to ${compactRevision}`;
    return { index: revision, digest: String(Number(hashed['hash'] ?? 0)), scope };
  } catch {
    return undefined;
  } finally {
    channel?.connection.close();
  }
}
