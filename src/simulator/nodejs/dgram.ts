/**
 * `node:dgram` on a simulated host. Datagrams to a broadcast address reach all members, and those
 * to a multicast group the sockets that have joined it.
 */
import dgram from 'node:dgram';
import { EventEmitter } from 'node:events';
import { isIPv4 } from 'node:net';
import type { Datagram } from '../network/datagrams.ts';
import type { NodeJsHost } from './host.ts';
import { refusing } from './refusing.ts';
import { systemError } from './system-error.ts';

type Done = (error: Error | null, bytes?: number) => void;

interface SocketOptions {
  readonly type: dgram.SocketType;
  readonly reuseAddr?: boolean | undefined;
  readonly reusePort?: boolean | undefined;
  readonly signal?: AbortSignal | undefined;
}

/** A larger datagram does not fit into an IPv4 packet. */
const bytesMax = 65_507;

/** The first port that is tried for a socket that binds to port 0. */
const firstFreePort = 50_000;

export function dgramOf(host: NodeJsHost): object {
  const Socket = function (options: SocketOptions | dgram.SocketType, onMessage?: () => void) {
    return new SimulatedDatagramSocket(host, options, onMessage);
  };
  Socket.prototype = SimulatedDatagramSocket.prototype;
  const createSocket = (options: SocketOptions | dgram.SocketType, onMessage?: () => void) =>
    new SimulatedDatagramSocket(host, options, onMessage);
  return { ...refusing(host, 'dgram', dgram), Socket, createSocket };
}

class SimulatedDatagramSocket extends EventEmitter {
  readonly type: dgram.SocketType;
  readonly #host: NodeJsHost;
  /** Whether the socket may bind to a port that is in use. */
  readonly #isShared: boolean;
  /** The multicast groups that it has joined. */
  readonly #groups = new Set<string>();
  #port: number | undefined;
  #remote: { readonly address: string; readonly port: number } | undefined;
  #unbind: (() => void) | undefined;
  #isClosed = false;

  constructor(
    host: NodeJsHost,
    options: SocketOptions | dgram.SocketType,
    onMessage?: (bytes: Buffer, from: dgram.RemoteInfo) => void,
  ) {
    super();
    const { type, signal, reuseAddr, reusePort }: SocketOptions =
      typeof options === 'string' ? { type: options } : options;
    this.type = type;
    this.#isShared = reuseAddr === true || reusePort === true;
    this.#host = host;
    if (onMessage !== undefined) this.on('message', onMessage);
    signal?.addEventListener('abort', () => this.#isClosed || this.close(), { once: true });
  }

  /** `bind()`, `bind(port, address?, callback?)` or `bind({ port, address }, callback?)`. */
  bind(...args: readonly unknown[]): this {
    const [first] = args;
    const callback = args.find((each): each is () => void => typeof each === 'function');
    if (this.#port !== undefined) throw dgramError('ERR_SOCKET_ALREADY_BOUND', 'already bound');
    if (callback !== undefined) this.once('listening', callback);
    const isObject = typeof first === 'object' && first !== null;
    const requestedPort = isObject ? (first as { port?: number }).port : first;
    this.#bindTo(typeof requestedPort === 'function' ? 0 : Number(requestedPort ?? 0));
    return this;
  }

  connect(port: number, ...args: readonly unknown[]): void {
    const callback = args.find((each): each is () => void => typeof each === 'function');
    const address = typeof args[0] === 'string' ? args[0] : '127.0.0.1';
    if (this.#remote !== undefined) throw dgramError('ERR_SOCKET_DGRAM_IS_CONNECTED', 'connected');
    if (callback !== undefined) this.once('connect', callback);
    this.#remote = { address, port };
    if (this.#port === undefined) this.#bindTo(0);
    process.nextTick(() => this.emit('connect'));
  }

  disconnect(): void {
    this.remoteAddress();
    this.#remote = undefined;
  }

  remoteAddress(): object {
    if (this.#remote === undefined)
      throw dgramError('ERR_SOCKET_DGRAM_NOT_CONNECTED', 'not connected');
    return { ...this.#remote, family: 'IPv4' };
  }

  address(): object {
    if (this.#port === undefined) throw systemError('EBADF', 'getsockname');
    return { address: '0.0.0.0', family: 'IPv4', port: this.#port };
  }

  /** `send(message, offset?, length?, port?, address?, callback?)`. */
  send(message: string | NodeJS.ArrayBufferView | readonly unknown[], ...args: unknown[]): void {
    if (this.#isClosed) throw dgramError('ERR_SOCKET_DGRAM_NOT_RUNNING', 'not running');
    const callback = args.find((each): each is Done => typeof each === 'function');
    const rest = args.filter((each) => typeof each !== 'function');
    // Two leading numbers are an offset and a length. One alone is the port.
    const hasRange =
      this.#remote === undefined
        ? typeof rest[1] === 'number'
        : typeof rest[0] === 'number' && typeof rest[1] === 'number';
    const [offset, length] = hasRange ? (rest.splice(0, 2) as [number, number]) : [0, undefined];
    const whole = bytesOf(message);
    const bytes = whole.subarray(offset, length === undefined ? undefined : offset + length);
    const [port, name] = rest as [unknown, string?];
    const remote = this.#remote ?? { port: Number(port), address: name ?? '127.0.0.1' };
    if (this.#port === undefined) this.#bindTo(0);
    const error = bytes.length > bytesMax ? systemError('EMSGSIZE', 'send', remote) : null;
    if (error === null) this.#sendTo(remote.address, remote.port, bytes);
    if (callback !== undefined) process.nextTick(callback, error, bytes.length);
    else if (error !== null) process.nextTick(() => this.emit('error', error));
  }

  close(callback?: () => void): this {
    if (this.#isClosed) throw dgramError('ERR_SOCKET_DGRAM_NOT_RUNNING', 'not running');
    if (callback !== undefined) this.once('close', callback);
    this.#isClosed = true;
    this.#unbind?.();
    this.#host.handles?.close(this);
    process.nextTick(() => this.emit('close'));
    return this;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    if (!this.#isClosed) await new Promise<void>((resolve) => this.close(resolve));
  }

  addMembership(group: string): void {
    if (this.#port === undefined) this.#bindTo(0);
    this.#groups.add(group);
  }

  dropMembership(group: string): void {
    this.#groups.delete(group);
  }

  // Socket options have no effect in the simulation. The buffer sizes are Linux's defaults.
  setBroadcast(): void {}
  setMulticastInterface(): void {}
  setMulticastLoopback(): void {}
  setMulticastTTL(ttl: number): number {
    return ttl;
  }
  setTTL(ttl: number): number {
    return ttl;
  }
  setRecvBufferSize(): void {}
  setSendBufferSize(): void {}
  getRecvBufferSize(): number {
    return 212_992;
  }
  getSendBufferSize(): number {
    return 212_992;
  }
  getSendQueueSize(): number {
    return 0;
  }
  getSendQueueCount(): number {
    return 0;
  }
  ref(): this {
    this.#host.handles?.ref(this);
    return this;
  }
  unref(): this {
    this.#host.handles?.unref(this);
    return this;
  }

  #bindTo(requestedPort: number): void {
    const { datagrams } = this.#host.network;
    const port = requestedPort === 0 ? freePort(this.#host) : requestedPort;
    if (datagrams.isBound(port) && !this.#isShared) {
      const error = systemError('EADDRINUSE', 'bind', { address: '0.0.0.0', port });
      return process.nextTick(() => this.emit('error', error));
    }
    this.#port = port;
    this.#host.handles?.open(this);
    this.#unbind = datagrams.bind(port, (datagram) => this.#received(datagram));
    process.nextTick(() => this.#isClosed || this.emit('listening'));
  }

  #sendTo(name: string, port: number, bytes: Buffer): void {
    const { network } = this.#host;
    const to = isGroup(name) ? { group: name } : network.resolve(name);
    if (to === undefined) this.#host.refuse(`a datagram out of the cluster, to ${name},`);
    const from = this.#port!;
    const send = (): void => network.datagrams.send(bytes, from, to, port);
    // A program that is still charged for computing sends only when that time is over.
    if (this.#host.isBusy?.() === true) this.#host.after(0, send);
    else send();
  }

  #received({ bytes, from, group }: Datagram): void {
    if (group !== undefined && !isBroadcast(group) && !this.#groups.has(group)) return;
    const address = this.#host.network.addressOf(from.host);
    const origin = { address, family: 'IPv4', port: from.port, size: bytes.length };
    this.emit('message', Buffer.from(bytes), origin);
  }
}

function freePort({ network }: NodeJsHost): number {
  let port = firstFreePort;
  while (network.datagrams.isBound(port)) port += 1;
  return port;
}

const isBroadcast = (address: string): boolean => isIPv4(address) && address.endsWith('.255');

/** Whether this is a broadcast address or a multicast group (224.0.0.0 to 239.255.255.255). */
const isGroup = (address: string): boolean =>
  isBroadcast(address) || (isIPv4(address) && /^2(2[4-9]|3\d)\./.test(address));

/** Copies a message into a new buffer, because the program may reuse its own before delivery. */
const bytesOf = (message: string | NodeJS.ArrayBufferView | readonly unknown[]): Buffer => {
  if (typeof message === 'string') return Buffer.from(message);
  if (Array.isArray(message)) return Buffer.concat(message.map(bytesOf));
  const { buffer, byteOffset, byteLength } = message as NodeJS.ArrayBufferView;
  return Buffer.from(new Uint8Array(buffer, byteOffset, byteLength).slice().buffer);
};

const dgramError = (code: string, problem: string): Error =>
  Object.assign(new Error(`the socket is ${problem}`), { code });
