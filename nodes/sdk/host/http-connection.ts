/**
 * HTTP over a single connection that is never reopened: one request at a time, and no retries.
 *
 * The code of an error says whether the request may have taken effect. With `not-connected` and
 * `not-sent` nothing was sent. Once a request is passed to an open connection it may have arrived,
 * so any later failure is `connection-lost`, `aborted` or `bad-answer`. This includes a connection
 * that the server had already closed: a socket error does not tell how much of the request was
 * read.
 */
import type { IncomingMessage } from 'node:http';
import type { Socket } from 'node:net';
import { SessionError } from '../../../src/core/model/error-registry.ts';
import { messageOf } from '../../../src/core/errors.ts';
import { Agent, request } from '../../../src/core/host/http.ts';
import type { Address } from '../../../src/core/seams/system.ts';
import { openSocket } from './open-socket.ts';

export interface JsonHttpRequest {
  readonly method: 'GET' | 'POST';
  readonly path: string;
  /** Sent as JSON. */
  readonly body?: unknown;
}

export interface HttpTextResponse {
  readonly status: number;
  readonly text: string;
}

const responseBytesMax = 2 ** 20;

export class HttpConnection {
  /** The `Authorization` header of all further requests. */
  authorization: string | undefined;
  readonly #address: Address;
  readonly #socket: Socket;
  readonly #agent: Agent;
  #ended = false;

  private constructor(address: Address, socket: Socket) {
    this.#address = address;
    this.#socket = socket;
    this.#agent = new SingleSocketAgent(socket);
    const ended = (): void => void (this.#ended = true);
    socket.on('error', ended).on('end', ended).on('close', ended);
  }

  /** Resolves once connected; rejects with `not-connected`, also when `signal` aborts first. */
  static async open(address: Address, signal: AbortSignal): Promise<HttpConnection> {
    return new HttpConnection(address, await openSocket(address, signal));
  }

  /** False once the connection is known to be closed. */
  get isOpen(): boolean {
    return !this.#ended && !this.#socket.destroyed;
  }

  /**
   * Resolves with the response, whatever its status. Must not be called again before that. Aborting
   * closes the connection.
   */
  async ask(httpRequest: JsonHttpRequest, signal: AbortSignal): Promise<HttpTextResponse> {
    if (signal.aborted || !this.isOpen) throw new SessionError('not-sent');
    try {
      const response = await this.#send(httpRequest, signal);
      return { status: response.statusCode ?? 0, text: await textOf(response) };
    } catch (error) {
      this.close();
      if (error instanceof SessionError) throw error;
      throw new SessionError(signal.aborted ? 'aborted' : 'connection-lost', messageOf(error));
    }
  }

  /**
   * Yields the lines of a response that stays open, until it ends or `signal` aborts. The
   * connection is closed afterwards.
   */
  async *lines(httpRequest: JsonHttpRequest, signal: AbortSignal): AsyncGenerator<string, void> {
    try {
      const response = await this.#send(httpRequest, signal);
      let partialLine = '';
      for await (const chunk of response.setEncoding('utf8') as AsyncIterable<string>) {
        const lines = (partialLine + chunk).split('\n');
        partialLine = lines.pop()!;
        yield* lines;
      }
    } finally {
      this.close();
    }
  }

  close(): void {
    this.#ended = true;
    this.#agent.destroy();
    this.#socket.destroy();
  }

  #send({ method, path, body }: JsonHttpRequest, signal: AbortSignal): Promise<IncomingMessage> {
    const text = body === undefined ? '' : JSON.stringify(body);
    const headers = {
      'content-type': 'application/json',
      'content-length': Buffer.byteLength(text),
      ...(this.authorization !== undefined && { authorization: this.authorization }),
    };
    return new Promise((resolve, reject) => {
      request({ ...this.#address, agent: this.#agent, method, path, headers, signal })
        .once('response', resolve)
        .on('error', reject)
        .end(text);
    });
  }
}

/** Uses the given socket, and never opens another. */
class SingleSocketAgent extends Agent {
  #socket: Socket | undefined;

  constructor(socket: Socket) {
    super({ keepAlive: true, maxSockets: 1 });
    this.#socket = socket;
  }

  override createConnection(
    _: unknown,
    callback?: (error: Error | null, socket: Socket) => void,
  ): Socket | undefined {
    const socket = this.#socket;
    this.#socket = undefined;
    if (socket === undefined) callback?.(new SessionError('not-sent'), undefined as never);
    return socket;
  }
}

async function textOf(response: IncomingMessage): Promise<string> {
  const chunks: Buffer[] = [];
  let bytes = 0;
  for await (const chunk of response as AsyncIterable<Buffer>) {
    bytes += chunk.length;
    if (bytes > responseBytesMax) throw new SessionError('bad-answer', 'the response is too long');
    chunks.push(chunk);
  }
  return Buffer.concat(chunks).toString('utf8');
}
