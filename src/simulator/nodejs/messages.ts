/**
 * `MessageChannel` and `BroadcastChannel` within one simulated program. The real ones would deliver
 * in real time, and broadcast to all nodes.
 */
import { EventEmitter } from 'node:events';
import type { NodeJsHost } from './host.ts';

/**
 * The receiving side of a port or a broadcast channel. It supports both listener styles:
 * `on('message')` gets the value, and `addEventListener` an event.
 */
class Receiver extends EventTarget {
  readonly #host: NodeJsHost;
  readonly #emitter = new EventEmitter();
  readonly #inbox: unknown[] = [];
  #onmessage: ((event: MessageEvent) => void) | null = null;
  #isStarted = false;
  isClosed = false;

  constructor(host: NodeJsHost) {
    super();
    this.#host = host;
    super.addEventListener('message', (event) => this.#onmessage?.(event as MessageEvent));
  }

  get onmessage(): ((event: MessageEvent) => void) | null {
    return this.#onmessage;
  }

  set onmessage(listener) {
    this.#onmessage = listener;
    this.start();
  }

  override addEventListener(...args: Parameters<EventTarget['addEventListener']>): void {
    super.addEventListener(...args);
    if (args[0] === 'message') this.start();
  }

  on(name: string, listener: (value: unknown) => void, method: 'on' | 'once' = 'on'): this {
    this.#emitter[method](name, listener);
    if (name === 'message') this.start();
    return this;
  }

  once(name: string, listener: (value: unknown) => void): this {
    return this.on(name, listener, 'once');
  }

  off(name: string, listener: (value: unknown) => void): this {
    this.#emitter.off(name, listener);
    return this;
  }

  removeListener(name: string, listener: (value: unknown) => void): this {
    return this.off(name, listener);
  }

  /** Begins to deliver messages, one per event. From now on the port keeps the program alive. */
  start(): void {
    if (this.#isStarted || this.isClosed) return;
    this.#isStarted = true;
    this.#host.handles?.open(this);
    for (const _ of this.#inbox) this.#host.after(0, () => this.#deliver());
  }

  ref(): this {
    this.#host.handles?.ref(this);
    return this;
  }

  unref(): this {
    this.#host.handles?.unref(this);
    return this;
  }

  receive(value: unknown): void {
    this.#inbox.push(value);
    if (this.#isStarted) this.#host.after(0, () => this.#deliver());
  }

  /** Removes the next message from the inbox. Undefined if the inbox is empty. */
  take(): { readonly message: unknown } | undefined {
    return this.#inbox.length === 0 ? undefined : { message: this.#inbox.shift() };
  }

  /** Closes this side in a later event, so that messages that were sent before still arrive. */
  end(): void {
    if (this.isClosed) return;
    this.isClosed = true;
    this.#host.after(0, () => {
      this.#host.handles?.close(this);
      this.#emitter.emit('close');
      this.dispatchEvent(new Event('close'));
    });
  }

  #deliver(): void {
    const next = this.take();
    if (next === undefined) return;
    this.#emitter.emit('message', next.message);
    this.dispatchEvent(new MessageEvent('message', { data: next.message }));
  }
}

class MessagePort extends Receiver {
  peer!: MessagePort;

  postMessage(value: unknown, options?: Transferable[] | StructuredSerializeOptions): void {
    const copy = structuredClone(value, Array.isArray(options) ? { transfer: options } : options);
    if (!this.isClosed) this.peer.receive(copy);
  }

  close(): void {
    this.end();
    this.peer.end();
  }
}

type StructuredSerializeOptions = NonNullable<Parameters<typeof structuredClone>[1]>;
type Transferable = NonNullable<StructuredSerializeOptions['transfer']>[number];

export function messagesOf(
  host: NodeJsHost,
): Readonly<Record<'BroadcastChannel' | 'MessageChannel' | 'MessagePort', object>> {
  const channels = new Set<BroadcastChannel>();
  class BroadcastChannel extends Receiver {
    readonly name: string;

    constructor(name: unknown) {
      super(host);
      this.name = String(name);
      channels.add(this);
      this.start();
    }

    postMessage(value: unknown): void {
      if (this.isClosed) throw new DOMException('BroadcastChannel is closed.', 'InvalidStateError');
      for (const other of channels)
        if (other !== this && other.name === this.name) other.receive(structuredClone(value));
    }

    close(): void {
      channels.delete(this);
      this.end();
    }
  }
  class MessageChannel {
    readonly port1 = new MessagePort(host);
    readonly port2 = new MessagePort(host);

    constructor() {
      this.port1.peer = this.port2;
      this.port2.peer = this.port1;
    }
  }
  return { BroadcastChannel, MessageChannel, MessagePort };
}

/** The exports of `node:worker_threads` for a program that starts no threads. */
export function mainThread(): object {
  const data = new Map<unknown, unknown>();
  return {
    isMainThread: true,
    threadId: 0,
    parentPort: null,
    workerData: null,
    receiveMessageOnPort: (port: Receiver) => port.take(),
    getEnvironmentData: (key: unknown) => data.get(key),
    setEnvironmentData: (key: unknown, value: unknown) => void data.set(key, value),
  };
}
