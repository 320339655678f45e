/** The stream of a watch over gRPC, for a member without a gateway, in the gateway's format. */
import type { Address } from '../../src/core/seams/system.ts';
import { GrpcConnection } from '../sdk/host/grpc-connection.ts';
import type { GatewayJson } from './gateway.ts';
import { grpcMethodOf } from './grpc-methods.ts';

export interface GrpcWatch {
  send(request: GatewayJson): void;
  readonly results: AsyncGenerator<GatewayJson, void>;
}

/** Sends its first request. Its connection is closed when `signal` aborts, or the results end. */
export async function openGrpcWatch(
  address: Address,
  first: GatewayJson,
  signal: AbortSignal,
): Promise<GrpcWatch> {
  const { path, request, response } = grpcMethodOf('watch');
  const connection = await GrpcConnection.open(address, signal);
  if (signal.aborted) connection.close();
  signal.addEventListener('abort', () => connection.close());
  const stream = connection.stream(path);
  const send = (body: GatewayJson): void => stream.send(request.encode(body).finish());

  async function* results(): GrpcWatch['results'] {
    const asInJson = { longs: String, enums: String, bytes: String };
    try {
      for await (const message of stream.messages)
        yield response.toObject(response.decode(message), asInJson);
    } finally {
      connection.close();
    }
  }

  send(first);
  return { send, results: results() };
}
