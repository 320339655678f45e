/** A WebSocket whose text messages are read one at a time. It is never reopened. */
import { SessionError } from '../../../src/core/model/error-registry.ts';

/** Some servers log a warning for any other status. */
const normalClosure = 1000;

export class TextSocket implements Disposable {
  readonly #socket: WebSocket;
  readonly #received: string[] = [];
  #onChange: (() => void) | undefined;

  /** `greeting` is sent as soon as the connection is open. */
  constructor(url: string, greeting: string) {
    this.#socket = new WebSocket(url);
    this.#socket.addEventListener('open', () => this.send(greeting));
    this.#socket.addEventListener('close', () => this.#onChange?.());
    this.#socket.addEventListener('message', ({ data }) => {
      this.#received.push(String(data));
      this.#onChange?.();
    });
  }

  send(text: string): void {
    this.#socket.send(text);
  }

  /** The next message; undefined if none comes in time. Rejects if the connection has closed. */
  async receive(waitMs: number): Promise<string | undefined> {
    const isClosed = (): boolean => this.#socket.readyState === WebSocket.CLOSED;
    if (this.#received.length === 0 && !isClosed()) {
      const { promise, resolve } = Promise.withResolvers<void>();
      this.#onChange = resolve;
      const timer = setTimeout(resolve, waitMs);
      await promise;
      clearTimeout(timer);
    }
    if (this.#received.length === 0 && isClosed()) throw new SessionError('connection-lost');
    return this.#received.shift();
  }

  [Symbol.dispose](): void {
    this.#socket.close(normalClosure);
  }
}
