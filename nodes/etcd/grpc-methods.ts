/**
 * The part of etcd's gRPC API that dsp calls. Fields have the names and numbers of etcd's rpc.proto
 * and kv.proto, which are the same from 3.4 to 3.7.
 */
import type * as Protobuf from 'protobufjs';
import { loadProtobuf } from '../../src/core/data/proto-file.ts';

interface GrpcMethod {
  readonly path: string;
  readonly request: Protobuf.Type;
  readonly response: Protobuf.Type;
}

const schema = `
  syntax = "proto3";

  message Header { uint64 member_id = 2; int64 revision = 3; }
  message KeyValue { bytes key = 1; int64 mod_revision = 3; bytes value = 5; }

  message RangeRequest {
    bytes key = 1;
    bytes range_end = 2;
    int64 limit = 3;
    int64 revision = 4;
    bool serializable = 7;
    bool keys_only = 8;
  }
  message RangeResponse { Header header = 1; repeated KeyValue kvs = 2; }

  message PutRequest { bytes key = 1; bytes value = 2; }
  message PutResponse { Header header = 1; }

  message DeleteRangeRequest { bytes key = 1; }
  message DeleteRangeResponse { Header header = 1; int64 deleted = 2; }

  message Compare {
    int32 target = 2;
    bytes key = 3;
    oneof expected { int64 create_revision = 5; bytes value = 7; }
  }
  message Operation {
    oneof request { PutRequest request_put = 2; DeleteRangeRequest request_delete_range = 3; }
  }
  message TxnRequest { repeated Compare compare = 1; repeated Operation success = 2; }
  message TxnResponse { Header header = 1; bool succeeded = 2; }

  message AuthenticateRequest { string name = 1; string password = 2; }
  message AuthenticateResponse { Header header = 1; string token = 2; }

  message MemberListRequest {}
  message Member { uint64 ID = 1; }
  message MemberListResponse { Header header = 1; repeated Member members = 2; }

  message StatusRequest {}
  message StatusResponse { Header header = 1; string version = 2; uint64 leader = 4; }

  message HashKVRequest { int64 revision = 1; }
  message HashKVResponse { Header header = 1; uint32 hash = 2; int64 compact_revision = 3; }

  message WatchCreateRequest { bytes key = 1; bytes range_end = 2; int64 start_revision = 3; }
  message WatchProgressRequest {}
  message WatchRequest {
    oneof request {
      WatchCreateRequest create_request = 1;
      WatchProgressRequest progress_request = 3;
    }
  }
  message Event {
    enum EventType { PUT = 0; DELETE = 1; }
    EventType type = 1;
    KeyValue kv = 2;
  }
  message WatchResponse {
    Header header = 1;
    bool created = 3;
    bool canceled = 4;
    int64 compact_revision = 5;
    string cancel_reason = 6;
    repeated Event events = 11;
  }
`;

/** The service and the method behind each path of the gateway. */
const names = {
  'kv/range': ['KV', 'Range'],
  'kv/put': ['KV', 'Put'],
  'kv/deleterange': ['KV', 'DeleteRange'],
  'kv/txn': ['KV', 'Txn'],
  'auth/authenticate': ['Auth', 'Authenticate'],
  'cluster/member/list': ['Cluster', 'MemberList'],
  'maintenance/hashkv': ['Maintenance', 'HashKV'],
  'maintenance/status': ['Maintenance', 'Status'],
  watch: ['Watch', 'Watch'],
} as const;

export type MethodPath = keyof typeof names;

let methods: ReadonlyMap<string, GrpcMethod> | undefined;

export function grpcMethodOf(path: MethodPath): GrpcMethod {
  methods ??= loadMethods();
  return methods.get(path)!;
}

function loadMethods(): ReadonlyMap<string, GrpcMethod> {
  const { root } = loadProtobuf().parse(schema, { keepCase: true });
  return new Map(
    Object.entries(names).map(([gatewayPath, [service, method]]) => [
      gatewayPath,
      {
        path: `/etcdserverpb.${service}/${method}`,
        request: root.lookupType(`${method}Request`),
        response: root.lookupType(`${method}Response`),
      },
    ]),
  );
}
