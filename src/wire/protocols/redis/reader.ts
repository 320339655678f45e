/**
 * Reads commands and their replies from the protocol of Redis, RESP2 and RESP3. Replies come in the
 * order of the commands, but pub/sub messages and MONITOR output may come in between. A value's
 * type is its first byte: `*` an array, `>` a push message, `-` and `!` errors.
 */
import {
  type Injection,
  type ReaderListener,
  type ProtocolReader,
  type WireResult,
  Unreadable,
} from '../common/reader.ts';
import { redisSubstitute } from './errors.ts';
import { Queue } from '../common/queue.ts';
import { type Collection, formatValue, RespParser } from './values.ts';

/** For the commands whose arguments or replies may be passwords, how many words are recorded. */
const publicWords = new Map(
  Object.entries({ AUTH: 1, HELLO: 1, MIGRATE: 1, ACL: 2, CONFIG: 2, SENTINEL: 2 }),
);
/** Always empty: a command's arguments are part of its text. */
const parameters: readonly string[] = [];

interface Pending {
  readonly name: string;
  readonly finish: (result: WireResult) => void;
  /** Whether the reply may contain a password, so that only its first word is recorded. */
  readonly isPrivate: boolean;
  readonly injection: Injection | undefined;
  /** The confirmations still due. SUBSCRIBE and its relatives get one for each argument. */
  unconfirmed: number;
}

export class RedisReader implements ProtocolReader {
  readonly #listener: ReaderListener;
  readonly #client = new RespParser(true, (_, value) => this.#command(value));
  readonly #server = new RespParser(false, (type, value) => this.#reply(type, value));
  readonly #pending = new Queue<Pending>();
  /** Subscription counts by the command's prefix: channels, patterns (p) and shard channels (s). */
  #subscriptions = { '': 0, p: 0, s: 0 };
  /** In RESP2 a subscriber gets its messages as arrays. RESP3 has a type for them. */
  #arraysAreMessages = false;
  #isMonitor = false;
  /** Whether a queued command is private, since the reply to EXEC includes its reply. */
  #hasQueuedPrivate = false;
  /** The offsets at which the last complete command and reply end. */
  #commandEnd = 0;
  #replyEnd = 0;

  constructor(listener: ReaderListener) {
    this.#listener = listener;
  }

  fromClient(bytes: Buffer): void {
    this.#client.add(bytes);
  }

  fromServer(bytes: Buffer): void {
    this.#server.add(bytes);
  }

  holdFrom(isClient: boolean): number {
    return isClient ? this.#commandEnd : this.#replyEnd;
  }

  #command(value: string | Collection): void {
    const start = this.#commandEnd;
    this.#commandEnd = this.#client.offset;
    if (typeof value === 'string') return;
    const { items, length } = value;
    const name = (items[0] = items[0]!.toUpperCase());
    if (name === 'PSYNC' || name === 'SYNC') throw new Unreadable('replication');
    const recordedWordCount = publicWords.get(name);
    const isPrivate =
      recordedWordCount !== undefined || (name === 'EXEC' && this.#hasQueuedPrivate);
    this.#hasQueuedPrivate = name !== 'MULTI' && (this.#hasQueuedPrivate || isPrivate);
    const text = (recordedWordCount === undefined ? items : items.slice(0, recordedWordCount)).join(
      ' ',
    );
    if (name === 'CLIENT' && /^CLIENT REPLY (?:OFF|SKIP)/i.test(text))
      throw new Unreadable('requests without replies');
    const finish = this.#listener.onRequest({ text, parameters }, this.#client.offset);
    const { injector } = this.#listener;
    const injection = injector?.decide(start);
    // To inject an error, send a command that the server rejects. `#reply` replaces the rejection.
    if (injection) injector!.requests.replace(start, this.#commandEnd, redisSubstitute);
    this.#pending.push({ name, finish, isPrivate, injection, unconfirmed: length - 1 });
  }

  #reply(type: string, value: string | Collection): void {
    const start = this.#replyEnd;
    this.#replyEnd = this.#server.offset;
    const isEvent =
      // A line of MONITOR output starts with a timestamp.
      typeof value === 'string'
        ? this.#isMonitor && /^\d+\.\d+ \[/.test(value)
        : this.#readEvent(value);
    if (isEvent || type === '>') return;
    const pending = this.#pending.shift();
    const isError = type === '-' || type === '!';
    if (pending === undefined) {
      if (isError) return;
      throw new Unreadable();
    }
    const { name, isPrivate, finish, injection } = pending;
    injection?.replaceReply(start, this.#replyEnd);
    if (name === 'MONITOR') this.#isMonitor = true;
    if (name === 'RESET') {
      this.#subscriptions = { '': 0, p: 0, s: 0 };
      this.#arraysAreMessages = false;
    }
    const text = formatValue(value);
    // Even an error may quote the arguments, so only its code is kept.
    finish({ text: isPrivate ? (/^[A-Z]+/.exec(text)?.[0] ?? '…') : text, isError });
  }

  /** Handles a pub/sub message or confirmation. Returns false if the value is an ordinary reply. */
  #readEvent(value: Collection): boolean {
    const { type, items } = value;
    const { first } = this.#pending;
    if (type !== '>' && !this.#arraysAreMessages && !first?.name.endsWith('SUBSCRIBE'))
      return false;
    const [, name, prefix] = /^'(([ps]?)(?:message|(?:un)?subscribe))'$/.exec(items[0]!) ?? [];
    if (name === undefined || name.endsWith('message')) return name !== undefined;
    const counts = this.#subscriptions;
    const kind = prefix as '' | 'p' | 's';
    // The third item is the number of subscriptions. The server counts channels and patterns
    // together, so subtract the other kind.
    counts[kind] = Number(items[2]) - { '': counts.p, p: counts[''], s: 0 }[kind];
    this.#arraysAreMessages = type === '*' && counts[''] + counts.p + counts.s > 0;
    if (first?.name !== name.toUpperCase()) return true;
    // Without arguments, UNSUBSCRIBE is confirmed for each subscription that there was.
    const left = first.unconfirmed === 0 ? counts[kind] : --first.unconfirmed;
    if (left === 0) this.#pending.shift()!.finish({ text: formatValue(value) });
    return true;
  }
}
