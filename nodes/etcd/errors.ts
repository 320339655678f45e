/**
 * Classifies etcd's errors by their messages, which its gateway passes on unchanged. Their gRPC
 * codes would not do: `database space exceeded` can follow a write that was applied, and the API
 * gives it the same code as `too many requests`.
 *
 * Only `too many requests` proves that nothing was done: the node checks how far applying lags
 * behind committing before it proposes anything (etcd's v3_server.go,
 * processInternalRaftRequestOnce). All other errors can occur after the proposal, on the node that
 * made it or on the way back. `no leader` and bad requests are treated the same, because exceptions
 * for them would gain little.
 */
import { SessionError, type SessionErrorCode } from '../../src/core/model/error-registry.ts';

/** etcd's error messages by their beginning, and the code for each. */
const errorCodes: readonly (readonly [description: string, code: SessionErrorCode])[] = [
  ['etcdserver: too many requests', 'too-many-waiting'],
  ['etcdserver: request timed out', 'timeout'],
  ['etcdserver: leader changed', 'leader-changed'],
];

export function etcdErrorOf(description: string): SessionError {
  const known = errorCodes.find(([prefix]) => description.startsWith(prefix));
  return new SessionError(known?.[1] ?? 'node-failed', description);
}
