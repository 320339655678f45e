/**
 * Records the statements that one server runs, while calls are traced. It only observes.
 *
 * Lock waits are read off the steps: a statement that has no result at the end of its step is
 * waiting, and the connection whose step then lets it finish has held the lock.
 */
import type { SteppedServer } from '../../core/seams/role.ts';
import { shortened } from '../../core/text/visible-text.ts';
import type { Request } from '../stepping/conductor.ts';
import { causes, type Tracer, type TracedStatement } from '../nodejs/calls/cause.ts';
import type { Conversation } from '../nodejs/calls/conversation.ts';
import { takeConversation } from '../nodejs/calls/tracing.ts';
import type { Reader, Result, Sent } from '../../network/wire/reader.ts';
import { redactStatement } from '../../core/redaction/statement.ts';
import { readerFor } from '../../network/wire/readers.ts';

const [textCharsMax, resultCharsMax, parametersMax] = [1000, 400, 24];

interface Connection {
  /** Unique in the run. */
  readonly number: number;
  readonly from: string;
  readonly port: number;
  /** Absent once its bytes could not be read. */
  reader: Reader | undefined;
  conversation?: Conversation | undefined;
  session?: number;
  heldNs: number;
  readonly running: Set<TracedStatement>;
}

/** Undefined unless calls are traced. */
export function recorderOf(node: string, server: SteppedServer): Recorder | undefined {
  const tracer = causes.getStore()?.tracer;
  return tracer && new Recorder(tracer, node, server);
}

export class Recorder {
  readonly #tracer: Tracer;
  readonly #node: string;
  readonly #server: SteppedServer;
  readonly #connections = new Map<number, Connection>();
  /** What has happened in the current step. */
  #begun: TracedStatement[] = [];
  #finished: TracedStatement[] = [];
  #closed: Connection[] = [];

  constructor(tracer: Tracer, node: string, server: SteppedServer) {
    this.#tracer = tracer;
    this.#node = node;
    this.#server = server;
  }

  opened(id: number, from: string, port: number): void {
    const number = ++this.#tracer.connections;
    const running = new Set<TracedStatement>();
    const connection: Connection = { number, from, port, reader: undefined, heldNs: 0, running };
    const { protocol } = this.#server;
    const began = (sent: Sent, endOffset: number) => this.#began(connection, sent, endOffset);
    const identified = (session: number): void => void (connection.session = session);
    connection.reader = readerFor({ began, identified }, protocol);
    this.#connections.set(id, connection);
  }

  received(id: number, bytes: Uint8Array, heldMs: number): void {
    const connection = this.#connections.get(id)!;
    connection.heldNs = Math.round(heldMs * 1e6);
    this.#conversationOf(connection)?.arrived(bytes.length, this.#tracer.nowNs());
    read(connection, (reader) => reader.fromClient(bytes));
  }

  sent(id: number, bytes: Uint8Array): void {
    const connection = this.#connections.get(id);
    if (connection === undefined) return;
    const before = this.#finished.length;
    read(connection, (reader) => reader.fromServer(bytes));
    const last = this.#finished.length > before ? this.#finished.at(-1)!.call : undefined;
    const conversation = this.#conversationOf(connection);
    if (last === undefined && connection.running.size > 0) conversation?.sentMore(bytes.length);
    else conversation?.answered(bytes, this.#tracer.nowNs(), last);
  }

  closed(id: number): void {
    const connection = this.#connections.get(id);
    if (this.#connections.delete(id)) this.#closed.push(connection!);
  }

  stepped({ connection: id }: Request): void {
    const input = this.#connections.get(id ?? -1)?.number;
    const waiters = this.#finished.filter((each) => !this.#begun.includes(each));
    // Without an input, a timeout has ended the holder's statement or its connection.
    const ended = this.#finished.findLast((each) =>
      id === undefined ? each.isError : each.connection === input,
    );
    const holder = ended?.connection ?? this.#closed[0]?.number;
    const until = ended && (ended.isError ? 'error' : /\w+/.exec(ended.text)?.[0].toUpperCase());
    for (const waiter of waiters)
      if (holder !== undefined && waiter.connection !== holder)
        waiter.waitedFor ??= { connection: holder, until: until ?? 'disconnection' };
    [this.#begun, this.#finished, this.#closed] = [[], [], []];
  }

  /** The client may not know yet that its connection is open. */
  #conversationOf(connection: Connection): Conversation | undefined {
    return (connection.conversation ??= takeConversation(this.#tracer, connection.port));
  }

  #began(connection: Connection, sent: Sent, endOffset: number): (result: Result) => void {
    const { number, from, heldNs, conversation, running } = connection;
    const { text, parameters, inError } = redactStatement(sent, this.#server.protocol !== 'redis');
    const statement: TracedStatement = {
      from,
      to: this.#node,
      connection: number,
      text: shortened(text.replaceAll(/\s+/g, ' ').trim(), textCharsMax),
      parameters: parameters.slice(0, parametersMax),
      arrivedNs: this.#tracer.nowNs(),
      ...(heldNs > 0 && { heldNs }),
      call: conversation?.callAt(endOffset),
    };
    connection.heldNs = 0;
    running.add(statement);
    this.#begun.push(statement);
    this.#tracer.statements.push(statement);
    return (result) => {
      running.delete(statement);
      this.#finish(statement, result.isError ? { ...result, text: inError(result.text) } : result);
    };
  }

  #finish(statement: TracedStatement, result: Result): void {
    const { text, isError = false, blockedBy } = result;
    statement.result = shortened(text.replaceAll(/\s+/g, ' '), resultCharsMax);
    statement.endedNs = this.#tracer.nowNs();
    if (isError) statement.isError = true;
    const blocker = blockedBy && this.#connections.values().find((c) => c.session === blockedBy);
    if (blocker) statement.waitedFor = { connection: blocker.number, until: 'deadlock' };
    this.#finished.push(statement);
  }
}

/** What a client sends is not ours to reject, so bytes that cannot be read only end the reading. */
function read(connection: Connection, use: (reader: Reader) => void): void {
  try {
    if (connection.reader !== undefined) use(connection.reader);
  } catch {
    connection.reader = undefined;
    connection.running.clear();
  }
}
