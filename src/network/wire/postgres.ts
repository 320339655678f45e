/** Reads statements and their results from PostgreSQL's protocol, versions 3.0 and 3.2. */
import { type Listener, type ProtocolReader, type Result, Unread, valueText } from './reader.ts';
import { Rows } from './rows.ts';

/** A message of the client that the server will answer. */
type Pending = Running | { readonly type: 'describe'; readonly sql: string } | { type: 'sync' };

interface Running {
  /** A simple query may have several statements, and ends with ReadyForQuery. */
  readonly type: 'query' | 'execute';
  readonly sql: string;
  readonly finish: (result: Result) => void;
  readonly results: string[];
  rows: Rows;
  error?: Result;
}

/** The codes that stand in place of a version in SSLRequest and GSSENCRequest. */
const encryptionRequests = new Set([80_877_103, 80_877_104]);

export class PostgresReader implements ProtocolReader {
  readonly #listener: Listener;
  readonly #client = new Unread();
  readonly #server = new Unread();
  readonly #prepared = new Map<string, string>();
  readonly #portals = new Map<string, { sql: string; parameters: string[] }>();
  /** By statement, because a prepared one is described only once. */
  readonly #columns = new Map<string, string[]>();
  readonly #pending: Pending[] = [];
  #hasStarted = false;
  #awaitsOneByte = false;

  constructor(listener: Listener) {
    this.#listener = listener;
  }

  fromClient(bytes: Uint8Array): void {
    const unread = this.#client;
    unread.add(bytes);
    while (!this.#hasStarted) {
      const first = unread.bytes.length < 8 ? undefined : unread.take(unread.bytes.readUInt32BE(0));
      if (first === undefined) return;
      this.#awaitsOneByte = encryptionRequests.has(first.readUInt32BE(4));
      this.#hasStarted = !this.#awaitsOneByte;
    }
    for (const [type, body] of messagesIn(unread)) this.#request(type, body);
  }

  fromServer(bytes: Uint8Array): void {
    this.#server.add(bytes);
    if (this.#awaitsOneByte && this.#server.take(1)?.toString() !== 'N')
      throw new Error('the connection is encrypted');
    this.#awaitsOneByte = false;
    for (const [type, body] of messagesIn(this.#server)) this.#reply(type, body);
  }

  #request(type: string, body: Body): void {
    if (type === 'Q') this.#run('query', body.string(), []);
    else if (type === 'P') this.#prepared.set(body.string(), body.string());
    else if (type === 'B') {
      const [portal, sql = unknown] = [body.string(), this.#prepared.get(body.string())];
      const formats = body.list(() => body.int16());
      const parameters = body.list((index) => body.value((formats[index] ?? formats[0]) === 1));
      this.#portals.set(portal, { sql, parameters });
    } else if (type === 'D') {
      const [kind, name] = [body.letter(), body.string()];
      const sql = kind === 'S' ? this.#prepared.get(name) : this.#portals.get(name)?.sql;
      this.#pending.push({ type: 'describe', sql: sql ?? unknown });
    } else if (type === 'E') {
      const { sql = unknown, parameters = [] } = this.#portals.get(body.string()) ?? {};
      this.#run('execute', sql, parameters);
    } else if (type === 'S') this.#pending.push({ type: 'sync' });
  }

  #run(type: Running['type'], sql: string, parameters: readonly string[]): void {
    const sent = { text: sql, parameters };
    const finish = this.#listener.began(sent, this.#client.offset);
    this.#pending.push({ type, sql, finish, results: [], rows: new Rows(sql) });
  }

  #reply(type: string, body: Body): void {
    const [first] = this.#pending;
    if (type === 'K') this.#listener.identified?.(body.int32());
    else if (type === 'E') this.#failed(body);
    else if (type === 'Z') this.#ready();
    else if (first === undefined || first.type === 'sync') return;
    else if (type === 'T' || type === 'n') {
      if (type === 'T')
        this.#columns.set(
          first.sql,
          body.list(() => body.columnName()),
        );
      if (first.type === 'describe') this.#pending.shift();
    } else if (first.type !== 'describe') this.#progressed(first, type, body);
  }

  #progressed(running: Running, type: string, body: Body): void {
    const { sql, rows, results } = running;
    if (type === 'D') rows.add(this.#columns.get(sql) ?? [], () => body.list(() => body.value()));
    // CommandComplete, EmptyQueryResponse and PortalSuspended.
    if (!'CIs'.includes(type)) return;
    const tag = type === 'C' ? body.string().replace(/^INSERT 0/, 'INSERT') : 'SELECT';
    if (/^(SELECT|SHOW|FETCH)/.test(tag)) results.push(rows.text);
    else results.push(rows.count === 0 ? tag : `${tag}: ${rows.text}`);
    running.rows = new Rows(sql);
    if (running.type === 'query') return;
    this.#pending.shift();
    running.finish({ text: results[0]! });
  }

  /** After an error the server skips all messages up to the next Sync. */
  #failed(body: Body): void {
    const fields = new Map<string, string>();
    for (let field; (field = body.string()) !== '';) fields.set(field[0]!, field.slice(1));
    const blocker = /blocked by process (\d+)/.exec(fields.get('D') ?? '')?.[1];
    let error: Result = {
      text: `${fields.get('C')}: ${fields.get('M')}`,
      isError: true,
      blockedBy: blocker === undefined ? undefined : Number(blocker),
    };
    const isFatal = fields.get('V') !== 'ERROR';
    for (let first; (first = this.#pending[0]) !== undefined && first.type !== 'sync';) {
      if (first.type === 'query' && !isFatal) return void (first.error = error);
      this.#pending.shift();
      if (first.type === 'describe') continue;
      first.finish(error);
      error = { text: 'skipped after the error', isError: true };
    }
  }

  #ready(): void {
    const ended = this.#pending.shift();
    if (ended?.type === 'query') ended.finish(ended.error ?? { text: ended.results.join('; ') });
  }
}

const unknown = 'a prepared statement';

function* messagesIn(unread: Unread): Generator<[type: string, body: Body]> {
  while (unread.bytes.length >= 5) {
    const message = unread.take(1 + Math.max(4, unread.bytes.readUInt32BE(1)));
    if (message === undefined) return;
    yield [String.fromCodePoint(message[0]!), new Body(message.subarray(5))];
  }
}

/** The fields of one message, in their order. */
class Body {
  readonly #bytes: Buffer;
  #at = 0;

  constructor(bytes: Buffer) {
    this.#bytes = bytes;
  }

  letter(): string {
    return this.#take(1).toString();
  }

  int16(): number {
    return this.#take(2).readUInt16BE();
  }

  int32(): number {
    return this.#take(4).readInt32BE();
  }

  string(): string {
    const end = this.#bytes.indexOf(0, this.#at);
    if (end === -1) throw new RangeError('a string has no end');
    return this.#take(end + 1 - this.#at)
      .toString('utf8')
      .slice(0, -1);
  }

  list<T>(read: (index: number) => T): T[] {
    return Array.from({ length: this.int16() }, (_, index) => read(index));
  }

  /** A binary value cannot be read without its type, so a short one is shown in hexadecimal. */
  value(isBinary = false): string {
    const length = this.int32();
    const bytes = length < 0 ? undefined : this.#take(length);
    return isBinary && bytes && length <= 16 ? `\\x${bytes.toString('hex')}` : valueText(bytes);
  }

  columnName(): string {
    const name = this.string();
    this.#take(18);
    return name;
  }

  #take(length: number): Buffer {
    return this.#bytes.subarray(this.#at, (this.#at += length));
  }
}
