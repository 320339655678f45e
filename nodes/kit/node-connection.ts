/**
 * A client's connection to one node: waits for the welcome, then sends requests and matches
 * responses by their ids.
 *
 * It is independent of the system and the transport, and never retries. Each request ends exactly
 * once: with its response, or with a SessionError whose code says whether it may have taken effect.
 */
import { SessionError } from '../../src/core/model/error-registry.ts';
import type { Cancel, MonotonicTimeMs } from '../../src/core/time.ts';
import type { Connection, DialEvents, Frame } from '../sdk/network.ts';
import type { Welcome } from '../sdk/wire.ts';

/** The environment of a client: a connection to one node, a clock and a timer. */
export interface ClientEnv {
  dial(events: DialEvents): Connection;
  /** The client's own clock, which never goes back. */
  monotonicNow(): MonotonicTimeMs;
  after(delayMs: number, callback: () => void): Cancel;
}

/** A node's response to the request of the same id. */
export interface ResponseFrame extends Frame {
  readonly id: number;
}

interface Pending {
  readonly receive: (response: ResponseFrame) => void;
  readonly failed: (error: SessionError) => void;
}

export class NodeConnection {
  readonly #connection: Connection;
  /** The requests that await their response, by id. */
  readonly #pending = new Map<number, Pending>();
  #welcome: Welcome | undefined;
  #closeReason: string | undefined;
  /** Settles the promise of `open`. Called when the welcome arrives or the connection ends. */
  #settleOpen: (() => void) | undefined;

  private constructor(env: ClientEnv) {
    this.#connection = env.dial({
      opened: () => {},
      frame: (frame) => this.#receive(frame),
      closed: (why) => this.#end(why),
    });
  }

  /**
   * Resolves with the node's welcome; rejects with `not-connected` after `timeoutMs`, or earlier if
   * the connection fails.
   */
  static open(env: ClientEnv, timeoutMs: number): Promise<NodeConnection> {
    return new Promise((resolve, reject) => {
      const opened = new NodeConnection(env);
      const cancel = env.after(timeoutMs, () => opened.#end(`no welcome in ${timeoutMs} ms`));
      opened.#settleOpen = () => {
        cancel();
        if (opened.#welcome !== undefined) resolve(opened);
        else reject(new SessionError('not-connected', opened.#closeReason));
      };
    });
  }

  /** The node's first frame. It identifies the connection uniquely. */
  get welcome(): Welcome {
    return this.#welcome!;
  }

  get isOpen(): boolean {
    return this.#closeReason === undefined;
  }

  /** Sends a request and resolves with its response, which is ignored after `signal` aborts. */
  request(id: number, request: Frame, signal: AbortSignal): Promise<ResponseFrame> {
    return new Promise((resolve, reject) => {
      if (signal.aborted || !this.isOpen || !this.#connection.send(request)) {
        reject(new SessionError('not-sent', this.#closeReason));
        return;
      }
      const abort = (): void => settle(() => reject(new SessionError('aborted')));
      const settle = (finish: () => void): void => {
        this.#pending.delete(id);
        signal.removeEventListener('abort', abort);
        finish();
      };
      signal.addEventListener('abort', abort, { once: true });
      this.#pending.set(id, {
        receive: (response) => settle(() => resolve(response)),
        failed: (error) => settle(() => reject(error)),
      });
    });
  }

  close(): void {
    this.#end('closed by the client');
  }

  #receive(frame: Frame): void {
    if (frame.kind === 'welcome') {
      this.#welcome = frame as Welcome;
      this.#settleOpen?.();
    } else if ('id' in frame && typeof frame.id === 'number') {
      this.#pending.get(frame.id)?.receive(frame as ResponseFrame);
    }
  }

  #end(why: string): void {
    if (this.#closeReason !== undefined) return;
    this.#closeReason = why;
    this.#connection.close();
    this.#settleOpen?.();
    for (const each of this.#pending.values())
      each.failed(new SessionError('connection-lost', why));
  }
}
