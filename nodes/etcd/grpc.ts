/** Makes one call to etcd's gRPC API, with a request and a response in the gateway's format. */
import { messageOf } from '../../src/core/errors.ts';
import { SessionError } from '../../src/core/model/error-registry.ts';
import type { GrpcConnection } from '../sdk/host/grpc-connection.ts';
import { etcdErrorOf } from './errors.ts';
import type { GatewayJson } from './gateway.ts';
import { grpcMethodOf, type MethodPath } from './grpc-methods.ts';

/** Rejects with a SessionError. Bytes in the response are buffers, and not in base64. */
export async function callGrpc(
  connection: GrpcConnection,
  path: MethodPath,
  body: GatewayJson,
  signal: AbortSignal,
): Promise<GatewayJson> {
  const method = grpcMethodOf(path);
  const response = await connection.call(method.path, method.request.encode(body).finish(), signal);
  if (!response.isOk) throw etcdErrorOf(response.description);
  try {
    const message = method.response.decode(response.message);
    const fields: GatewayJson = method.response.toObject(message, { longs: String });
    if (fields['header'] === undefined) throw new Error('it has no header');
    return fields;
  } catch (error) {
    throw new SessionError('bad-answer', `the response is not from etcd: ${messageOf(error)}`);
  }
}
