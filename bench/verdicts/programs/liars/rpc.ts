/** Requests and responses as lines of JSON, for clients and peers alike. */
import { connect, createServer, type Socket } from 'node:net';

/** A refusal, whose message is the name of a `SessionError` or the reason for an abort. */
export class Refusal extends Error {}

interface Message {
  readonly id: number;
  readonly body?: unknown;
  readonly refusal?: string;
}

function onMessages(socket: Socket, handle: (message: Message) => void): void {
  let rest = '';
  socket.setNoDelay().setEncoding('utf8');
  socket.on('error', () => {});
  socket.on('data', (chunk: string) => {
    const lines = (rest + chunk).split('\n');
    rest = lines.pop()!;
    for (const line of lines)
      if (line.startsWith('{"id"')) handle(JSON.parse(line) as Message);
      // dsp probes ports with lines of its own.
      else socket.end('unknown\n');
  });
}

const send = (socket: Socket, message: Message): void =>
  void socket.write(`${JSON.stringify(message)}\n`);

export function listen(port: number, handle: (request: never) => unknown): void {
  const respond = async (socket: Socket, { id, body }: Message): Promise<void> => {
    try {
      send(socket, { id, body: await handle(body as never) });
    } catch (error) {
      if (!(error instanceof Refusal)) throw error;
      send(socket, { id, refusal: error.message });
    }
  };
  createServer((socket) => onMessages(socket, (message) => void respond(socket, message))).listen(
    port,
    process.env['HOST'],
  );
}

/** Connects on demand. A request without a response in time ends its connection. */
export class Caller {
  readonly #address: { host: string; port: number };
  readonly #open = new Map<number, PromiseWithResolvers<unknown>>();
  #socket: Socket | undefined;
  #count = 0;

  constructor(host: string, port: number) {
    this.#address = { host, port };
  }

  async call<Response>(body: unknown, timeoutMs?: number): Promise<Response> {
    const id = ++this.#count;
    const response = Promise.withResolvers<unknown>();
    this.#open.set(id, response);
    send((this.#socket ??= this.#connect()), { id, body });
    const timer = timeoutMs === undefined ? undefined : setTimeout(() => this.close(), timeoutMs);
    try {
      return (await response.promise) as Response;
    } finally {
      clearTimeout(timer);
      this.#open.delete(id);
    }
  }

  close(): void {
    this.#socket?.destroy();
    this.#socket = undefined;
    for (const { reject } of this.#open.values()) reject(new Refusal('connection-lost'));
  }

  #connect(): Socket {
    const socket = connect(this.#address);
    onMessages(socket, ({ id, body, refusal }) => {
      if (refusal === undefined) this.#open.get(id)?.resolve(body);
      else this.#open.get(id)?.reject(new Refusal(refusal));
    });
    return socket.on('close', () => {
      if (this.#socket === socket) this.close();
    });
  }
}
