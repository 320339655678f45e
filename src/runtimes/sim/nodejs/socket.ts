/**
 * `net.Socket` on a simulated host: a Duplex over a simulated connection.
 *
 * A write is copied, because its callback is called before the bytes have arrived.
 */
import { isIP } from 'node:net';
import { Duplex } from 'node:stream';
// Not the global one, whose calls by a node are reported as a bypass of Env.
import { setImmediate } from 'node:timers';
import type { ConnectionEvents, DialEvents, Frame } from '../../../../nodes/sdk/network.ts';
import type { Cancel } from '../../../core/time.ts';
import type { SimulatedHostId } from '../network/link.ts';
import type { NetworkConnection } from '../network/network.ts';
import { isStreamPart, type StreamEvents, type StreamPart } from '../network/stream-part.ts';
import { type SocketWatch, watchAccepted, watchDialled } from './calls/tracing.ts';
import { type NodeJsHost, outside } from './host.ts';
import { systemError } from './system-error.ts';

export interface SocketOptions {
  readonly allowHalfOpen?: boolean | undefined;
  readonly highWaterMark?: number | undefined;
  readonly signal?: AbortSignal | undefined;
}

export interface ConnectOptions extends SocketOptions {
  readonly port?: number | string | undefined;
  readonly host?: string | undefined;
  /** Node.js passes null where there is none. */
  readonly path?: string | null | undefined;
  readonly timeout?: number | undefined;
  readonly localPort?: number | undefined;
}

type Done = (error?: Error | null) => void;

const noBytes = Buffer.alloc(0);

/** The server whose connection this is; Node.js counts them there. */
interface CountingServer {
  _connections: number;
  _emitCloseIfDrained(): void;
}

export class SimulatedSocket extends Duplex {
  readonly host: NodeJsHost;
  connecting = false;
  bytesRead = 0;
  bytesWritten = 0;
  timeout = 0;
  remoteAddress: string | undefined;
  remotePort: number | undefined;
  remoteFamily: string | undefined;
  localAddress: string | undefined;
  localPort: number | undefined;
  /** Set by servers, as Node.js does. */
  server: unknown;
  _server: CountingServer | undefined;
  #connection: NetworkConnection | undefined;
  /** What the connection's first write waits for. */
  #whenOpen: (() => void) | undefined;
  /** Only while calls are traced. */
  #watch: SocketWatch | undefined;
  #isPeerGone = false;
  #activeMs = 0;
  #cancelTimeout: Cancel | undefined;

  constructor(host: NodeJsHost, { allowHalfOpen = false, highWaterMark, signal }: SocketOptions) {
    super({
      allowHalfOpen,
      decodeStrings: false,
      emitClose: false,
      ...(highWaterMark === undefined ? {} : { highWaterMark }),
      ...(signal === undefined ? {} : { signal }),
    });
    this.host = host;
  }

  /** Serves a connection that a listener has accepted. */
  accepted(
    connection: NetworkConnection,
    from: SimulatedHostId,
    localPort: number,
  ): ConnectionEvents {
    this.#connection = connection;
    this.host.handles?.open(this);
    this.#setAddresses(from, connection.diallerPort, localPort);
    this.#watch = watchAccepted(this, connection.diallerPort);
    return this.#watch?.around(this.#events) ?? this.#events;
  }

  connect(...given: readonly unknown[]): this {
    const { options, callback } = connectArguments(given);
    if (callback !== undefined) this.once('connect', callback);
    const { host: name = 'localhost', path } = options;
    if (typeof path === 'string') this.host.refuse(`a Unix socket, ${path}`);
    const port = Number(options.port);
    this.connecting = true;
    if (options.timeout !== undefined) this.setTimeout(options.timeout);
    const to = this.host.network.resolve(name);
    if (to === undefined) this.host.refuse(outside(name));
    const address = isIP(name) === 0 ? this.host.network.addressOf(to) : name;
    this.host.handles?.open(this);
    const events: DialEvents & StreamEvents = {
      ...this.#events,
      opened: () => {
        if (this.destroyed) return;
        this.connecting = false;
        this.#setAddresses(to, port, this.#connection!.diallerPort);
        this.#whenOpen?.();
        this.#whenOpen = undefined;
        this.emit('connect');
        this.emit('ready');
      },
      closed: (why) => {
        if (!this.connecting) return this.#closed(why);
        this.connecting = false;
        this.destroy(systemError('ECONNREFUSED', 'connect', { address, port }));
      },
    };
    const watch = watchDialled(this.host.id, to, () => this.#connection!.diallerPort);
    this.#watch = watch;
    this.#connection = this.host.network.dial(to, port, watch?.around(events) ?? events);
    return this;
  }

  get pending(): boolean {
    return this.#connection === undefined || this.connecting;
  }

  get readyState(): string {
    if (this.connecting) return 'opening';
    if (this.readable && this.writable) return 'open';
    if (this.readable) return 'readOnly';
    return this.writable ? 'writeOnly' : 'closed';
  }

  /** Emits `timeout` after this long without traffic; 0 turns it off. */
  setTimeout(ms: number, callback?: () => void): this {
    this.timeout = ms;
    if (callback !== undefined) {
      if (ms === 0) this.off('timeout', callback);
      else this.once('timeout', callback);
    }
    if (ms === 0) return this;
    this.#activeMs = this.host.monotonicNow();
    this.#watchTimeout(ms);
    return this;
  }

  setNoDelay(): this {
    return this;
  }

  setKeepAlive(): this {
    return this;
  }

  ref(): this {
    this.host.handles?.ref(this);
    return this;
  }

  unref(): this {
    this.host.handles?.unref(this);
    return this;
  }

  address(): object {
    return { address: this.localAddress, family: 'IPv4', port: this.localPort };
  }

  destroySoon(): void {
    if (this.writable) this.end();
    if (this.writableFinished) this.destroy();
    else this.once('finish', () => this.destroy());
  }

  resetAndDestroy(): this {
    return this.destroy();
  }

  override _read(): void {}

  override _write(chunk: Buffer | string, encoding: BufferEncoding, done: Done): void {
    this.#send([{ chunk, encoding }], done);
  }

  /** Several writes that were waiting become one, as on a real socket. */
  override _writev(parts: readonly Part[], done: Done): void {
    this.#send(parts, done);
  }

  override _final(done: Done): void {
    if (this.connecting) return void (this.#whenOpen = () => this._final(done));
    this.#connection?.send({ kind: 'bytes', bytes: noBytes, isLast: true } as StreamPart);
    done();
  }

  override _destroy(error: Error | null, done: Done): void {
    this.connecting = false;
    this.#cancelTimeout?.();
    this.#watch?.destroyed();
    this.#connection?.close();
    this.host.handles?.close(this);
    if (this._server !== undefined) {
      this._server._connections -= 1;
      this._server._emitCloseIfDrained();
    }
    done(error);
    // After the error's own event.
    process.nextTick(() => this.emit('close', error !== null));
  }

  readonly #events: StreamEvents = {
    frame: (frame) => this.#received(frame),
    closed: (why) => this.#closed(why),
    released: () => freeParser(this as WithParser),
  };

  #received(frame: Frame): void {
    if (!isStreamPart(frame) || this.destroyed) return;
    this.#active();
    this.bytesRead += frame.bytes.length;
    if (frame.bytes.length > 0) this.push(frame.bytes);
    if (frame.isLast) this.push(null);
  }

  /** The other end has closed or died, or the network has reset the connection. */
  #closed(why: string): void {
    if (this.destroyed) return;
    this.#isPeerGone = true;
    if (why === 'reset') this.destroy(systemError('ECONNRESET', 'read'));
    else if (!this.readableEnded) this.push(null);
  }

  #send(parts: readonly Part[], done: Done): void {
    if (this.connecting) return void (this.#whenOpen = () => this.#send(parts, done));
    if (this.#isPeerGone) return done(systemError('EPIPE', 'write'));
    this.#active();
    const bytes = bytesOf(parts);
    this.bytesWritten += bytes.length;
    this.#watch?.wrote(bytes);
    this.#connection?.send({ kind: 'bytes', bytes, isLast: false } as StreamPart);
    done();
  }

  #setAddresses(remote: SimulatedHostId, remotePort: number, localPort: number): void {
    const { network, id } = this.host;
    this.remoteAddress = network.addressOf(remote);
    this.remotePort = remotePort;
    this.remoteFamily = 'IPv4';
    this.localAddress = network.addressOf(id);
    this.localPort = localPort;
  }

  #active(): void {
    if (this.timeout > 0) this.#activeMs = this.host.monotonicNow();
  }

  /** One timer serves all changes: when it fires too early, it is set again. */
  #watchTimeout(afterMs: number): void {
    this.#cancelTimeout?.();
    this.#cancelTimeout = this.host.after(
      afterMs,
      () => {
        this.#cancelTimeout = undefined;
        if (this.timeout === 0 || this.destroyed) return;
        const leftMs = this.#activeMs + this.timeout - this.host.monotonicNow();
        // Less than a microsecond is a rounding error.
        if (leftMs > 0.001) return this.#watchTimeout(leftMs);
        this.emit('timeout');
      },
      this,
    );
  }
}

interface Part {
  readonly chunk: Buffer | string;
  readonly encoding: BufferEncoding;
}

const bytesOf = (parts: readonly Part[]): Buffer =>
  parts.length === 1
    ? copied(parts[0]!)
    : Buffer.concat(
        parts.map(({ chunk, encoding }) =>
          typeof chunk === 'string' ? Buffer.from(chunk, encoding) : chunk,
        ),
      );

const copied = ({ chunk, encoding }: Part): Buffer =>
  typeof chunk === 'string' ? Buffer.from(chunk, encoding) : Buffer.from(chunk);

/** `connect` accepts options, or a port and a host, each with a callback. */
function connectArguments(given: readonly unknown[]): {
  readonly options: ConnectOptions;
  readonly callback: (() => void) | undefined;
} {
  const [first, second] = given;
  const callback = given.find((each): each is () => void => typeof each === 'function');
  if (Array.isArray(first)) return connectArguments(first);
  if (typeof first === 'object' && first !== null) return { options: first, callback };
  if (typeof first === 'string' && !/^\d+$/.test(first))
    return { options: { path: first }, callback };
  const host = typeof second === 'string' ? second : undefined;
  return { options: { port: Number(first), host }, callback };
}

/** Node's parser of HTTP messages, which an open connection has. */
interface Parser {
  remove(): void;
  close(): void;
}

interface WithParser {
  parser?: Parser | null;
}

/**
 * Node.js frees a parser when its connection is closed, which never happens to connections of a
 * process that is gone. Later, because the parser may be what runs at this moment. A connection
 * that is closed until then has given its parser back, and another one may have it.
 */
function freeParser(socket: WithParser): void {
  setImmediate(() => {
    const { parser } = socket;
    if (parser === undefined || parser === null) return;
    socket.parser = null;
    parser.remove();
    parser.close();
  });
}
