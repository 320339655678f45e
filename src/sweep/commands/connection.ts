/** Reads one connection of the commands, and tells the open periods how its node has treated it. */
import { clientsHost, type NodeId } from '../../core/model/ids.ts';
import type { WireResult } from '../../wire/protocols/common/reader.ts';
import type { OpenExchange } from '../../wire/taps/policy.ts';
import { Tap } from '../../wire/taps/tap.ts';
import { type Replies, type ReplyKind, replyKindOf } from './replies.ts';

/** A client may close its half of the connection, and still wait for the reply. */
export const lateReplyMs = 50;

const writingKinds = new Set(['write', 'commit', 'other']);

export class Connection {
  readonly #node: NodeId;
  readonly #periods: ReadonlySet<Replies>;
  readonly #tap: Tap;
  #hasSent = false;
  #hasReceived = false;
  #hasResult = false;
  /** What follows its end belongs to no run. */
  #isOver = false;

  constructor(
    node: NodeId,
    connection: number,
    periods: ReadonlySet<Replies>,
    onEnded: (request: OpenExchange, result: WireResult | undefined) => void,
  ) {
    this.#node = node;
    this.#periods = periods;
    this.#tap = new Tap({
      link: { from: clientsHost, to: node },
      connection,
      policies: [],
      nowNs: () => 0,
      reset: () => {},
      ended: (request, result) => {
        onEnded(request, result);
        this.#noteResult(request, result);
      },
    });
  }

  fromClient(bytes: Buffer): void {
    this.#hasSent = true;
    this.#tap.deliver(this.#tap.fromSender(bytes));
  }

  fromServer(bytes: Buffer): void {
    this.#hasReceived = true;
    this.#tap.fromReceiver(bytes);
    if (this.#isUnread) this.#note('unclear', '', true);
  }

  clientEnded(): void {
    const end = (): void => {
      const isWaiting = this.#tap.open.size > 0 || (this.#hasSent && !this.#hasReceived);
      this.#end(isWaiting ? 'no reply' : undefined);
    };
    if (this.#hasResult && this.#tap.open.size === 0) end();
    else setTimeout(end, lateReplyMs).unref();
  }

  serverEnded(): void {
    this.#tap.close();
    this.#end(this.#hasReceived ? undefined : 'the connection was closed');
  }

  get #isUnread(): boolean {
    return this.#tap.unreadReason !== undefined;
  }

  #noteResult({ exchange, access }: OpenExchange, result: WireResult | undefined): void {
    this.#hasResult = true;
    // The tap gives up on the open requests when it stops reading.
    const kind = this.#isUnread ? 'unclear' : replyKindOf(exchange.protocol, result);
    const mayWrite = writingKinds.has(access.kind) && result?.isError !== true;
    this.#note(kind, result?.text ?? 'no reply', mayWrite);
  }

  #end(refusal: string | undefined): void {
    if (refusal !== undefined) this.#note('refused', refusal, this.#tap.open.size > 0);
    // A login that fails is not a request.
    else if (!this.#hasResult) this.#note('unclear', '', false);
    this.#isOver = true;
  }

  #note(kind: ReplyKind, text: string, mayWrite: boolean): void {
    if (this.#isOver) return;
    for (const period of this.#periods) {
      period.note(this.#node, kind, text);
      period.mayHaveWritten ||= mayWrite;
    }
  }
}
