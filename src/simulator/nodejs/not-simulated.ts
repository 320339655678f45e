/**
 * The modules of Node.js that have no simulated version. Programs get the real implementation only
 * of what is listed here. Calling anything else ends the run; importing it does not.
 */
import { EventEmitter } from 'node:events';
import https from 'node:https';
import { createRequire } from 'node:module';
import { Duplex } from 'node:stream';
import { withReplaced } from './globals.ts';
import type { NodeJsHost } from './host.ts';
import { refusal, refusing } from './refusing.ts';

const realRequire = createRequire(import.meta.url);

/** Modules that only compute. */
const pureModules: ReadonlySet<string> = new Set(
  `assert assert/strict async_hooks buffer constants diagnostics_channel events path path/posix
  path/win32 punycode querystring readline readline/promises stream stream/consumers stream/promises
  string_decoder url util/types _http_common _http_incoming _http_outgoing _stream_duplex
  _stream_passthrough _stream_readable _stream_transform _stream_writable`.split(/\s+/),
);

/** By module, the functions and classes that only compute. */
const pureExports: Readonly<Record<string, string>> = {
  http2:
    'getDefaultSettings getPackedSettings getUnpackedSettings Http2ServerRequest Http2ServerResponse',
  inspector: 'url',
  'inspector/promises': 'url',
  sea: 'isSea',
  tls: 'checkServerIdentity createSecureContext getCACertificates getCiphers rootCertificates SecureContext',
  v8: 'cachedDataVersionTag DefaultDeserializer DefaultSerializer deserialize Deserializer isStringOneByteRepresentation serialize Serializer startupSnapshot',
  worker_threads: 'isMarkedAsUntransferable markAsUncloneable markAsUntransferable',
};

/**
 * Modules that are never loaded, because that would change `EventEmitter` for dsp too. Each has the
 * names of its exports, which are all refused.
 */
const neverLoaded: Readonly<Record<string, readonly string[]>> = {
  domain: ['create', 'createDomain', 'Domain'],
  repl: ['REPLServer', 'start'],
};

/** Stand-ins for functions that libraries call on import, or to describe their process. */
const substitutes: Readonly<Record<string, (host: NodeJsHost) => object>> = {
  https: httpsAgents,
  tls: (host) => ({ TLSSocket: tlsSocketOf(host) }),
  tty: (host) => {
    const WriteStream = refusal(host, 'tty.WriteStream');
    Object.assign(WriteStream.prototype as object, {
      hasColors: () => false,
      getColorDepth: () => 1,
    });
    return { isatty: () => false, WriteStream };
  },
  v8: () => ({
    getHeapStatistics: () => ({ ...heap }),
    getHeapSpaceStatistics: () => [],
    setFlagsFromString() {},
  }),
};

const heap = {
  total_heap_size: 2e7,
  used_heap_size: 1e7,
  total_available_size: 2 ** 31,
  heap_size_limit: 2 ** 32,
  external_memory: 1e6,
};

/**
 * Builds the module that a program gets for `name`. `refusal` creates one function that ends the
 * run when it is called, and `refusing` replaces all functions of a module in that way.
 */
export function notSimulated(host: NodeJsHost, name: string): object {
  const names = neverLoaded[name];
  if (names !== undefined)
    return Object.fromEntries(names.map((each) => [each, refusal(host, `${name}.${each}`)]));
  const real = realRequire(`node:${name}`) as object;
  if (name === 'util' || name === 'sys') return utilOf(host, real);
  if (pureModules.has(name)) return real;
  if (name === 'cluster') return clusterOf(host);
  return { ...refusing(host, name, real, pureExports[name]), ...substitutes[name]?.(host) };
}

/** `node:util` only computes, except for two functions that start real timers. */
const utilOf = (host: NodeJsHost, real: object): object =>
  withReplaced(real, {
    debounce: refusal(host, 'util.debounce'),
    throttle: refusal(host, 'util.throttle'),
  });

/** `node:cluster`: each node is a primary that cannot fork, even if dsp itself is a worker. */
const clusterOf = (host: NodeJsHost): object =>
  Object.assign(new EventEmitter(), {
    isPrimary: true,
    isMaster: true,
    isWorker: false,
    workers: {},
    settings: {},
    SCHED_NONE: 1,
    SCHED_RR: 2,
    schedulingPolicy: 2,
    setupPrimary() {},
    setupMaster() {},
    disconnect: (done?: () => void) => done && process.nextTick(done),
    fork: refusal(host, 'cluster.fork'),
    Worker: refusal(host, 'cluster.Worker'),
  });

/**
 * An HTTPS agent that can be created, but ends the run when it connects. HTTP clients create one
 * when they are imported, and may never use it.
 */
function httpsAgents(host: NodeJsHost): object {
  class Agent extends https.Agent {
    override createConnection(): never {
      return host.refuse('a connection with TLS');
    }
  }
  return { Agent, globalAgent: new Agent() };
}

/**
 * A `TLSSocket` that can be created, but ends the run when it is used. `http2-wrapper`, which `got`
 * imports, creates one just to find a private class under `_handle._parentWrap`.
 */
function tlsSocketOf(host: NodeJsHost): object {
  const refuse = (): never => host.refuse('tls.TLSSocket');
  return class TLSSocket extends Duplex {
    readonly _handle = { _parentWrap: { constructor: refusal(host, 'a socket for HTTP/2') } };
    readonly connect = refuse;
    readonly _start = refuse;

    constructor() {
      super({ read: refuse, write: refuse });
    }
  };
}
