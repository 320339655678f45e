/**
 * Probe requests for well-known protocols. Each makes a server respond on a new connection, and
 * none authenticates or changes anything. In a script, `ask` is the request, and `greets` says that
 * the server speaks first.
 */
import type { ProbeScript } from '../../core/seams/system.ts';
import { clientHello } from './client-hello.ts';

const text = (ask: string): ProbeScript => ({ greets: false, ask: Buffer.from(ask, 'latin1') });
const hex = (ask: string): Uint8Array => Buffer.from(ask.replaceAll(' ', ''), 'hex');

/**
 * Any HTTP server responds to this, possibly with an error. It names `localhost`, because
 * frameworks log an error for a host that they do not know, and proxies may not respond at all.
 */
const http = text('GET / HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n');

/**
 * A login as a user that no server has. Most servers refuse it immediately; others first request
 * another authentication method, and count the probe as a broken connection if it ends there. They
 * block hosts with too many of those (`max_connect_errors`), except 127.0.0.1.
 */
function mysqlLogin(): Uint8Array {
  const payload = Buffer.concat([
    hex('00 82 08 00'), // CLIENT_PROTOCOL_41, CLIENT_SECURE_CONNECTION, CLIENT_PLUGIN_AUTH
    hex('00 00 00 01'), // The largest packet that the client takes.
    hex('2d'), // utf8mb4
    Buffer.alloc(23), // Reserved.
    Buffer.from('dsp-probe\0'),
    hex('00'), // No password.
    Buffer.from('caching_sha2_password\0'),
  ]);
  // Its length in three bytes, and its sequence number: the greeting is 0.
  return Buffer.concat([Buffer.of(payload.length, 0, 0, 1), payload]);
}

/** `{ hello: 1, $db: 'admin' }` as an OP_MSG, which MongoDB accepts before any login. */
function mongodbHello(): Uint8Array {
  const elements = Buffer.from('\x10hello\0\x01\0\0\0\x02$db\0\x06\0\0\0admin\0\0', 'latin1');
  const documentLength = 4 + elements.length;
  const opMsg = 2013;
  const flags = 0;
  const responseTo = 0;
  const requestId = 1;
  // Five 32-bit fields, and one byte for the kind of section.
  const bytesBeforeDocument = 21;
  const header = int32s(bytesBeforeDocument + documentLength, requestId, responseTo, opMsg, flags);
  const sectionKind = Buffer.of(0);
  return Buffer.concat([header, sectionKind, int32s(documentLength), elements]);
}

/** Little-endian. */
const int32s = (...numbers: readonly number[]): Buffer =>
  Buffer.from(Int32Array.from(numbers).buffer);

/** By protocol, as named in `probe` and `clientProbe` of a definition. */
export const probesByName = {
  http,
  etcd: http,
  /** ApiVersions, version 0, without a client's name. */
  kafka: { greets: false, ask: hex('00 00 00 0a 00 12 00 00 00 00 00 01 ff ff') },
  mongodb: { greets: false, ask: mongodbHello() },
  mysql: { greets: true, ask: mysqlLogin() },
  /** The greeting is INFO. */
  nats: { greets: true, ask: Buffer.from('PING\r\n') },
  /** SSLRequest. */
  postgresql: { greets: false, ask: hex('00 00 00 08 04 d2 16 2f') },
  /** The header of AMQP 0-9-1. */
  rabbitmq: text('AMQP\0\0\x09\x01'),
  redis: text('PING\r\n'),
  /** Any protocol inside TLS, such as HTTPS. */
  tls: { greets: false, ask: clientHello() },
  /** The only command that is allowed by default. */
  zookeeper: text('srvr'),
} as const satisfies Record<string, ProbeScript>;

export type ProbeName = keyof typeof probesByName;
