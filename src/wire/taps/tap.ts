/**
 * Follows one connection: reads its bytes into exchanges, asks the policies about each, and records
 * it. A tap has no socket and no timer, and changes bytes only to inject an error. Its owner,
 * the relay or the simulator, moves the bytes:
 *
 *     const chunk = tap.fromSender(bytes);
 *     // After `chunk.holdMs`, and behind earlier chunks:
 *     if (tap.deliver(chunk, heldMs)) receiver.write(chunk.edited ?? bytes);
 *     // `chunk.response` is then handled like data from the receiver:
 *     if (tap.fromReceiver(bytes)) sender.write(tap.editedReply ?? bytes);
 */
import type { Link } from '../../core/model/ids.ts';
import type {
  CallIdentity,
  ReaderListener,
  Reader,
  WireResult,
  Sent,
} from '../protocols/common/reader.ts';
import { isKeyValue, protocolNamed } from '../protocols/registry.ts';
import { shortened } from '../../core/text/visible-text.ts';
import { nsPerMs } from '../../core/time.ts';
import { type Access, accessOf } from '../access.ts';
import { briefOf } from '../brief.ts';
import type { ProtocolName, UnreadLink } from '../../core/model/exchange.ts';
import { Http2Replies } from './http2-replies.ts';
import { Injector } from './injector.ts';
import type { OpenExchange, Policy, WireReply } from './policy.ts';
import { readerFor } from './readers.ts';

export interface TapOptions {
  readonly link: Link;
  /** Unique in the run. */
  readonly connection: number;
  /** Detected if absent. With `none`, nothing is read. */
  readonly protocol?: ProtocolName | undefined;
  readonly policies: readonly Policy[];
  readonly nowNs: () => number;
  readonly reset: WireReply['reset'];
  /** Called once for each delivered request: with its result, or when none can come any more. */
  readonly ended?: (request: OpenExchange, result?: WireResult) => void;
  readonly unread?: (link: UnreadLink) => void;
  readonly identifiesCalls?: () => boolean;
}

export interface TapObserver {
  delivered(tap: Tap, chunk: Chunk): void;
  replied(tap: Tap, request: OpenExchange, result: WireResult): void;
}

/** One piece of a sender's data, which is held or delivered as a whole. */
export interface Chunk {
  /** The requests that this chunk completes. */
  readonly requests: readonly OpenExchange[];
  readonly holdMs: number;
  /** If present, the chunk also waits until this resolves. */
  readonly stall?: Promise<void> | undefined;
  /** Describes data that is not an exchange: a login, a `PREPARE`, or a simulated message. */
  readonly brief: (() => string) | undefined;
  /** The bytes that the receiver gets instead, if an injection changed them. */
  readonly edited?: Uint8Array | undefined;
  /** An injected error that does not come from the receiver. The connection closes after it. */
  readonly response?: Uint8Array | undefined;
  /** Whether delivering the chunk resets the connection instead. */
  readonly resets?: boolean;
}

const briefRequestsMax = 20;
const briefCharsMax = 80;

export class Tap {
  /** Whether a reply was lost. */
  isBroken = false;
  /** Whether an injected failover has refused a write on this connection. */
  isReadOnly = false;
  /** The server's number for this connection. */
  session: number | undefined;
  /** The delivered requests that have no result yet, the oldest first. */
  readonly open = new Set<OpenExchange>();
  unreadReason: string | undefined;
  observer: TapObserver | undefined;
  /** The bytes that the sender gets instead of the receiver's last data, if they were changed. */
  editedReply: Uint8Array | undefined;
  readonly #options: TapOptions;
  readonly #injector: Injector;
  #reader: Reader | undefined;
  /** The requests found so far in the chunk that is being read. */
  #chunkRequests: OpenExchange[] = [];
  /** The last request, until the server reports the state of the transaction after it. */
  #lastRequest: OpenExchange | undefined;
  /** Describes the login step or `PREPARE` in that chunk, if it has one. */
  #preamble: Chunk['brief'];
  #isInTransaction = false;
  /** The last chunk that was delivered since the receiver sent data. */
  #awaitingReply: Chunk | undefined;
  /** The last chunk that was delivered since the last reply. In HTTP/2, not all data is one. */
  #unreplied: Chunk | undefined;
  readonly #http2 = new Http2Replies();
  #nowNs = 0;

  constructor(options: TapOptions) {
    this.#options = options;
    const { from, to } = options.link;
    this.#injector = new Injector(options.link, options.connection, options.policies);
    const listener: ReaderListener = {
      injector: this.#injector,
      identifiesCalls: options.identifiesCalls,
      onRequest: (sent, endOffset, identity) => this.#onRequest(sent, endOffset, identity),
      identified: (session) => (this.session = session),
      login: () => (this.#preamble = () => 'login'),
      prepared: (sql) => {
        const protocol = this.#reader!.protocol!;
        this.#preamble = () => `PREPARE ${briefOf(protocol, sql)}`;
      },
      unreadable: (reason) => {
        this.unreadReason = reason;
        this.close();
        options.unread?.({ from, to, reason });
      },
    };
    if (options.protocol !== 'none') this.#reader = readerFor(listener, options.protocol);
  }

  get link(): Link {
    return this.#options.link;
  }

  /** Undefined while the connection is not read. */
  get protocol(): ProtocolName | undefined {
    return this.#reader?.protocol;
  }

  /** Whether the receiver streams its changes over this connection. */
  get isReplication(): boolean {
    return this.unreadReason === 'replication';
  }

  /** Whether the sender awaits a reply. If the protocol is not read, any unreplied chunk counts. */
  get isWaiting(): boolean {
    // Some messages get no reply, such as the one that closes a prepared statement of MySQL.
    const chunk = this.#awaitingReply;
    return this.open.size > 0 || (this.protocol ? chunk?.brief : chunk) !== undefined;
  }

  /** Whether a step of a login or a `PREPARE` awaits its reply. */
  get isPreparing(): boolean {
    return this.protocol !== undefined && this.open.size === 0 && this.isWaiting;
  }

  /** Whether a transaction is open. A pending request that ends it counts as done already. */
  get isInTransaction(): boolean {
    return (
      this.#isInTransaction &&
      (this.#lastRequest && transactionAfter(this.#lastRequest)) !== 'closed'
    );
  }

  /** Whether the next bytes of either side pass as they are, unless a policy loses a reply. */
  get isTransparent(): boolean {
    const { requests, replies, isActive } = this.#injector;
    return !this.isBroken && !isActive && requests.isIdle && replies.isIdle;
  }

  /** Takes the sender's next bytes, or the name of a whole message. */
  fromSender(data: Uint8Array | string): Chunk {
    const requests: OpenExchange[] = (this.#chunkRequests = []);
    if (typeof data === 'string') return { requests, holdMs: 0, brief: () => data };
    this.#preamble = undefined;
    this.#http2.fromClient(data);
    if (!this.isBroken) this.#readerNow()?.fromClient(data);
    let holdMs = 0;
    for (const request of requests)
      for (const policy of this.#options.policies) holdMs ||= policy.request?.(request)?.ms ?? 0;
    const stall = this.#stallOf(requests);
    const edited = this.#edited(data, true);
    const chunk = { requests, holdMs, stall, brief: this.#preamble, edited };
    const { response } = this.#injector;
    if (response === undefined) return chunk;
    this.#injector.response = undefined;
    return response === 'reset' ? { ...chunk, resets: true } : { ...chunk, response };
  }

  /** Records that the receiver gets the chunk now. Returns false if it must not be forwarded. */
  deliver(chunk: Chunk, heldMs = 0): boolean {
    if (this.isBroken) return false;
    this.#awaitingReply = chunk;
    this.#unreplied = chunk;
    this.observer?.delivered(this, chunk);
    if (chunk.requests.length === 0) return true;
    const nowNs = this.#options.nowNs();
    for (const request of chunk.requests) {
      // A server that shuts down may have sent its error while the request was held.
      if (request.exchange.endedNs !== undefined) continue;
      request.exchange.arrivedNs = nowNs;
      if (heldMs > 0) request.exchange.heldNs = Math.round(heldMs * nsPerMs);
      this.open.add(request);
    }
    if (this.#reader === undefined) this.close();
    if (!chunk.resets) return true;
    this.isBroken = true;
    this.#options.reset();
    return false;
  }

  /** Takes the receiver's next data. Returns false if it must not be forwarded. */
  fromReceiver(data: Uint8Array | string): boolean {
    const isReply = typeof data === 'string' || this.#http2.fromServer(data);
    const chunk = isReply ? this.#unreplied : undefined;
    if (isReply) this.#unreplied = undefined;
    this.#awaitingReply = undefined;
    const endConnection = chunk && !this.isBroken ? this.#decideReply(chunk) : undefined;
    if (typeof data !== 'string') this.#readerNow()?.fromServer(data);
    this.editedReply = typeof data === 'string' ? undefined : this.#edited(data, false);
    endConnection?.();
    return !this.isBroken;
  }

  /** Ends the reading, and the exchanges that are open. */
  close(): void {
    this.#readerNow()?.closed?.();
    this.#reader = undefined;
    for (const request of this.open) this.#options.ended?.(request);
    this.open.clear();
  }

  #stallOf(requests: readonly OpenExchange[]): Chunk['stall'] {
    const { link, policies } = this.#options;
    const isUnread = this.unreadReason !== undefined && !this.isReplication;
    let stall: Chunk['stall'];
    for (const request of isUnread ? [undefined] : requests)
      for (const policy of policies) stall ??= policy.stall?.(link, request);
    return stall;
  }

  /** Applies the injector's edits to one side's data. Returns undefined if it passes unchanged. */
  #edited(data: Uint8Array, isClient: boolean): Uint8Array | undefined {
    const { requests, replies, isActive } = this.#injector;
    const mayHold = isActive && this.#isProtocolConfirmed();
    const holdFrom = mayHold ? this.#reader?.holdFrom(isClient) : undefined;
    const bytes = (isClient ? requests : replies).pass(data, holdFrom);
    return bytes === data ? undefined : bytes;
  }

  /**
   * Whether the detected protocol is certain. Bytes are held back only then, because a misdetected
   * connection would wait forever for the rest of a message.
   */
  #isProtocolConfirmed(): boolean {
    if (this.protocol === undefined) return false;
    return this.session !== undefined || !protocolNamed(this.protocol).isConfirmedBySession;
  }

  /**
   * Asks the policies whether the reply is lost, and returns the reset that they asked for, if
   * any. A reset may close the tap, so it must wait until the reply is read.
   */
  #decideReply(chunk: Chunk): (() => void) | undefined {
    const { link, policies, reset } = this.#options;
    let isDeciding = true;
    let deferredReset: (() => void) | undefined;
    const reply = {
      link,
      requests: this.open,
      brief: () => this.#brief() || chunk.brief?.(),
      reset: (isOrderly?: boolean): void => {
        if (isDeciding) deferredReset = () => reset(isOrderly);
        else reset(isOrderly);
      },
    };
    this.isBroken = policies.some((policy) => policy.reply?.(reply)?.kind === 'lose');
    if (this.isBroken) for (const { exchange } of this.open) exchange.isReplyLost = true;
    isDeciding = false;
    return deferredReset;
  }

  #brief(): string {
    const first = this.open.values().take(briefRequestsMax).toArray();
    const briefs = first.map(({ exchange }) => briefOf(exchange.protocol, exchange.text));
    return shortened(briefs.join(isKeyValue(this.protocol) ? ', ' : '; '), briefCharsMax);
  }

  /** Returns the reader, and reads the clock once for all the exchanges in a chunk. */
  #readerNow(): Reader | undefined {
    if (this.#reader !== undefined) this.#nowNs = this.#options.nowNs();
    return this.#reader;
  }

  #updateTransaction(transaction: Access['transaction']): void {
    if (transaction !== undefined) this.#isInTransaction = transaction === 'open';
    this.#lastRequest = undefined;
  }

  /** Opens an exchange for a request that the reader found. Returns the function that ends it. */
  #onRequest(sent: Sent, endOffset: number, identity?: CallIdentity): (result: WireResult) => void {
    const { link, connection, ended } = this.#options;
    const protocol = this.#reader!.protocol!;
    const { from, to } = link;
    const exchange: OpenExchange['exchange'] = {
      protocol,
      from,
      to,
      connection,
      arrivedNs: this.#nowNs,
      ...sent,
    };
    this.#updateTransaction(this.#lastRequest && transactionAfter(this.#lastRequest));
    const request = new Request(exchange, this.#isInTransaction, endOffset);
    request.identity = identity;
    this.#lastRequest = request;
    this.#chunkRequests.push(request);
    this.#injector.onRequest(request);
    return (parsed) => {
      // After an injection the reader has parsed the substitute's reply, so report the injected
      // error.
      const injected = exchange.injectedBy && exchange.result;
      const result = injected ? { ...parsed, text: injected, isError: true } : parsed;
      this.isReadOnly ||= exchange.injectedBy === 'failover';
      exchange.endedNs = this.#nowNs;
      exchange.result = result.text;
      if (result.isError === true) exchange.isError = true;
      // Only the server knows of a transaction that began without `BEGIN`, as JDBC's do on MySQL.
      if (result.transaction !== undefined && request === this.#lastRequest)
        this.#updateTransaction(result.transaction);
      this.observer?.replied(this, request, result);
      if (this.open.delete(request)) ended?.(request, result);
    };
  }
}

/** Computes `access` lazily: classifying costs more than reading, and is rarely needed. */
class Request implements OpenExchange {
  readonly exchange: OpenExchange['exchange'];
  readonly isInTransaction: boolean;
  readonly endOffset: number;
  identity: CallIdentity | undefined;

  constructor(exchange: OpenExchange['exchange'], isInTransaction: boolean, endOffset: number) {
    this.exchange = exchange;
    this.isInTransaction = isInTransaction;
    this.endOffset = endOffset;
  }

  get access(): Access {
    return accessOf(this.exchange.protocol, this.exchange.text);
  }
}

function transactionAfter({ exchange }: OpenExchange): Access['transaction'] {
  const protocol = protocolNamed(exchange.protocol!);
  if (protocol.transactionAfter) return protocol.transactionAfter(exchange.text);
  return protocol.classify(exchange.text).transaction;
}
