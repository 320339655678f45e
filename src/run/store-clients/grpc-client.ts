/** `grpcClient()`: the `connect` of a key-value store that speaks gRPC, from its `.proto` file. */
import { fileURLToPath } from 'node:url';
import type { Field, Method, Service, Type } from 'protobufjs';
import { recoveryKey } from '../../../workloads/objects.ts';
import { fields } from '../../core/data/fields.ts';
import { enumNamesOf, messageTypeOf, servicesInProto } from '../../core/data/proto-file.ts';
import { messageOf } from '../../core/errors.ts';
import { SessionError } from '../../core/model/error-registry.ts';
import { clientBug, fillInMark, unfinishedClient } from '../../core/seams/client-bug.ts';
import type { Address } from '../../core/seams/system.ts';
import { nearestHint } from '../../core/text/nearest.ts';
import type { StoreReply, ReplyBody } from './replies.ts';
import {
  type StoreCalls,
  storeConnector,
  type KeyValueSession,
  type StoreTransport,
} from './store-session.ts';

/**
 * Calls a unary method, such as `KV.Put`, and resolves to its response. Fields have the names of
 * the `.proto` file, and enums are strings. A string for a field of bytes is sent as UTF-8.
 */
export type GrpcSend = (method: string, request: object) => Promise<ReplyBody>;

/**
 * The value of `connect` for a key-value store with a gRPC API without TLS: see
 * docs/guides/clients.md. It needs no generated code, and never retries.
 */
export function grpcClient(
  proto: string | URL,
  calls: StoreCalls<GrpcSend>,
): (address: Address) => Promise<KeyValueSession> {
  const path = typeof proto === 'string' ? proto : fileURLToPath(proto);
  if (path.includes(fillInMark)) throw unfinishedClient('the path of the .proto file');
  const methods = new Map(servicesInProto(path).flatMap(unaryMethodsOf));
  return storeConnector(calls, (address) => grpcTransport(address, methods));
}

const unaryMethodsOf = ({ name, methodsArray }: Service): [string, Method][] =>
  methodsArray
    .filter(({ requestStream, responseStream }) => !requestStream && !responseStream)
    .map((method) => [`${name}.${method.name}`, method]);

async function grpcTransport(
  { host, port }: Address,
  methods: ReadonlyMap<string, Method>,
): Promise<StoreTransport<Parameters<GrpcSend>>> {
  const grpc = await import('@grpc/grpc-js');
  const client = new grpc.Client(`${host}:${port}`, grpc.credentials.createInsecure(), {
    'grpc.enable_retries': 0,
    'grpc.enable_http_proxy': 0,
    'grpc.service_config_disable_resolution': 1,
    // A shared connection would make a new session wait out the backoff of an earlier one.
    'grpc.use_local_subchannel_pool': 1,
  });
  return {
    send(signal, name, request) {
      signal.throwIfAborted();
      const method = resolvedMethod(name, methods);
      const requestType = method.resolvedRequestType!;
      const responseType = method.resolvedResponseType!;
      const message = requestType.fromObject(checkedMessage(requestType, request));
      return new Promise<StoreReply>((resolve, reject) => {
        const cancel = (): void => call.cancel();
        const call = client.makeUnaryRequest(
          `/${method.parent!.fullName.slice(1)}/${method.name}`,
          (sent) => Buffer.from(requestType.encode(sent).finish()),
          (bytes) => responseType.toObject(responseType.decode(bytes), conversions),
          message,
          (error, body) => {
            signal.removeEventListener('abort', cancel);
            if (error && isConnectionError(error.details)) {
              reject(new SessionError('connection-lost', error.details));
              return;
            }
            const text = error
              ? `${grpc.status[error.code]} ${error.details}`
              : `OK ${JSON.stringify(body)}`;
            resolve({ isSuccess: !error, text, body });
          },
        );
        signal.addEventListener('abort', cancel);
      });
    },
    close: () => client.close(),
  };
}

/** grpc-js reports these with a status, although no reply has arrived. */
const isConnectionError = (details: string): boolean =>
  /^(No connection established|Connection dropped|Cancelled on client|Call cancelled|(read|write) E[A-Z]+)/.test(
    details,
  );

const conversions = { defaults: true, enums: String, longs: String };

function resolvedMethod(name: string, methods: ReadonlyMap<string, Method>): Method {
  if (name.includes(fillInMark)) throw unfinishedClient(`the method ${name}`);
  const method = methods.get(name);
  if (method === undefined)
    throw clientBug(
      `the .proto file has no unary method ${name}`,
      nearestHint(name, [...methods.keys()]),
    );
  try {
    method.resolve();
  } catch (thrown) {
    throw clientBug(`${name}: ${messageOf(thrown)}`, 'an import of the .proto file is missing');
  }
  return method;
}

/** protobufjs would drop a misspelt field or enum value silently, and read strings as Base64. */
const checkedMessage = (type: Type, message: unknown): Record<string, unknown> =>
  Object.fromEntries(
    Object.entries(fields(message)).map(([name, value]) => {
      if (!Object.hasOwn(type.fields, name))
        throw clientBug(
          `${type.name} has no field ${name}`,
          nearestHint(name, Object.keys(type.fields)),
        );
      return [name, checkedField(type.fields[name]!, value)];
    }),
  );

const int32Max = 2 ** 31 - 1;

function checkedField(field: Field, value: unknown): unknown {
  if (Array.isArray(value)) return value.map((each) => checkedField(field, each));
  if (value === fillInMark) throw unfinishedClient(`the field ${field.name}`);
  const type = messageTypeOf(field);
  if (type !== undefined) return value && checkedMessage(type, value);
  if (typeof value !== 'string') return value;
  const names = enumNamesOf(field);
  if (names.length > 0 && !names.includes(value))
    throw clientBug(`${field.name} cannot be ${value}`, nearestHint(value, names));
  if (/^(.?int|.?fixed)\d+$/.test(field.type) && !/^-?\d+$/.test(value)) {
    // The one key of the register workload that is not a number. Any other text would become 0.
    if (value === recoveryKey) return int32Max;
    throw clientBug(`${field.name} is an integer, and cannot hold "${value}"`);
  }
  return field.type === 'bytes' ? Buffer.from(value) : value;
}
