/**
 * Requests to etcd's key-value store in the format of its gateway: keys and values are in base64,
 * and a value is JSON text.
 *
 * A register without a value is a key that does not exist. Null is written by deleting the key, and
 * compared by its creation revision being 0, because comparing the value of a missing key is always
 * false.
 */
import { parseStoredJson } from '../../src/core/data/padded-value.ts';
import { SessionError } from '../../src/core/model/error-registry.ts';
import type { Value } from '../../src/core/seams/system.ts';
import { isGatewayJson, type GatewayJson } from './gateway.ts';
import type { MethodPath } from './grpc-methods.ts';

/** A call of the gateway: its path below `/v3/`, and its body. */
interface GatewayRequest {
  readonly path: string;
  readonly body: GatewayJson;
}

/** One that can also be sent over gRPC. Each of its fields must be in `grpc-methods.ts`. */
export interface UnaryRequest extends GatewayRequest {
  readonly path: MethodPath;
}

/** What a transaction compares. It tests for equality by default. */
const compareTargets = { createRevision: 1, value: 3 };

/** Reads one key; null if it does not exist. */
export const rangeRequestOf = (key: string, serializable: boolean): UnaryRequest => ({
  path: 'kv/range',
  body: { key: base64(key), ...(serializable ? { serializable } : {}) },
});

/** Writes one key unconditionally. */
export const putOf = (key: string, value: Value): UnaryRequest =>
  value === null
    ? { path: 'kv/deleterange', body: { key: base64(key) } }
    : { path: 'kv/put', body: { key: base64(key), value: base64(JSON.stringify(value)) } };

/** A transaction that writes `to` if the value is `from`. */
export function compareAndSetOf(key: string, from: Value, to: Value): UnaryRequest {
  const expected =
    from === null
      ? { target: compareTargets.createRevision, create_revision: '0' }
      : { target: compareTargets.value, value: base64(JSON.stringify(from)) };
  const name = to === null ? 'request_delete_range' : 'request_put';
  return {
    path: 'kv/txn',
    body: {
      compare: [{ key: base64(key), ...expected }],
      success: [{ [name]: putOf(key, to).body }],
    },
  };
}

/** Watches all keys: the range from the smallest key to the end, which both are a zero byte. */
export const watchRequestOf = (fromRevision: number): GatewayRequest => ({
  path: 'watch',
  body: {
    create_request: { key: base64('\0'), range_end: base64('\0'), start_revision: fromRevision },
  },
});

/** The store's revision when it made the response. */
export const revisionIn = ({ header }: GatewayJson): number =>
  Number((header as GatewayJson)['revision']);

/** The value in the response to a range request for one key. */
export function valueIn({ kvs }: GatewayJson): Value {
  if (kvs === undefined) return null;
  const first: unknown = Array.isArray(kvs) ? kvs[0] : undefined;
  const stored = isGatewayJson(first) ? first['value'] : undefined;
  const bytes = typeof stored === 'string' ? Buffer.from(stored, 'base64') : stored;
  if (!Buffer.isBuffer(bytes)) throw noValue(kvs);
  try {
    const value = parseStoredJson(bytes.toString());
    if (typeof value === 'number' || typeof value === 'string') return value;
  } catch {
    // The value was not written by this client.
  }
  throw noValue(bytes.toString());
}

const noValue = (found: unknown): SessionError =>
  new SessionError(
    'bad-answer',
    `not a value that dsp wrote: ${JSON.stringify(found).slice(0, 200)}`,
  );

const base64 = (text: string): string => Buffer.from(text).toString('base64');
