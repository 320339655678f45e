/**
 * One connection to an etcd node, for gRPC or for its JSON gateway. The gateway takes far more CPU
 * time on both sides, but is all that an HTTP proxy or `--listen-client-http-urls` offers.
 *
 * A link accepts connections even if there is no node behind it. So a channel first sends a request
 * that changes nothing and needs no quorum, and sends others only after the response.
 */
import { messageOf } from '../../src/core/errors.ts';
import { SessionError } from '../../src/core/model/error-registry.ts';
import type { Address } from '../../src/core/seams/system.ts';
import { GrpcConnection } from '../sdk/host/grpc-connection.ts';
import { HttpConnection } from '../sdk/host/http-connection.ts';
import { callGateway, type EtcdLogin, type GatewayJson, logIn, tokenFrom } from './gateway.ts';
import { callGrpc } from './grpc.ts';
import type { UnaryRequest } from './requests.ts';

export type EtcdApi = 'grpc' | 'gateway';

export interface EtcdChannel {
  readonly connection: GrpcConnection | HttpConnection;
  /** Sends the request once. Rejects with a SessionError. */
  readonly ask: (request: UnaryRequest, signal: AbortSignal) => Promise<GatewayJson>;
}

const openMsMax = 2000;

/** Resolves when the node has responded for the first time; rejects with `not-connected`. */
export async function openEtcdChannel(
  api: EtcdApi,
  address: Address,
  login?: EtcdLogin,
  signal: AbortSignal = AbortSignal.timeout(openMsMax),
): Promise<EtcdChannel> {
  const connection = await (api === 'grpc' ? GrpcConnection : HttpConnection).open(address, signal);
  try {
    return connection instanceof GrpcConnection
      ? await startGrpc(connection, login, signal)
      : await startGateway(connection, login, signal);
  } catch (error) {
    connection.close();
    throw new SessionError('not-connected', messageOf(error));
  }
}

/** The API to use at an address whose node is known to respond. */
export async function detectApi(address: Address): Promise<EtcdApi> {
  try {
    const { connection } = await openEtcdChannel('grpc', address);
    connection.close();
    return 'grpc';
  } catch {
    return 'gateway';
  }
}

/** A member that reads a `--config-file` has none, unless that enables it. */
export async function hasGateway(address: Address, signal: AbortSignal): Promise<boolean> {
  const connection = await HttpConnection.open(address, signal);
  try {
    const request = { method: 'POST', path: '/v3/cluster/member/list', body: {} } as const;
    return (await connection.ask(request, signal)).status !== 404;
  } catch {
    // With `--listen-client-http-urls`, the port speaks only gRPC.
    signal.throwIfAborted();
    return false;
  } finally {
    connection.close();
  }
}

async function startGrpc(
  connection: GrpcConnection,
  login: EtcdLogin | undefined,
  opening: AbortSignal,
): Promise<EtcdChannel> {
  await callGrpc(connection, 'cluster/member/list', {}, opening).catch((error: unknown) => {
    // A refusal by etcd itself, such as for a missing login, also shows that the node is there.
    if (!/^(etcdserver|auth): /.test(messageOf(error))) throw error;
  });
  if (login !== undefined) {
    const token = await tokenFrom(callGrpc(connection, 'auth/authenticate', login, opening));
    if (token !== undefined) connection.setMetadata({ token });
  }
  return { connection, ask: ({ path, body }, signal) => callGrpc(connection, path, body, signal) };
}

async function startGateway(
  connection: HttpConnection,
  login: EtcdLogin | undefined,
  opening: AbortSignal,
): Promise<EtcdChannel> {
  const { status } = await connection.ask({ method: 'GET', path: '/version' }, opening);
  if (status !== 200) throw new Error(`the version request returned status ${status}`);
  if (login !== undefined) await logIn(connection, login, opening);
  return {
    connection,
    ask: ({ path, body }, signal) => callGateway(connection, path, body, signal),
  };
}
