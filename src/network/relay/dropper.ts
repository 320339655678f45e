/**
 * Decides which replies are lost, and records them; for real and for simulated connections.
 *
 * It needs no protocol: a reply is the first data from the receiver of a connection after data from
 * its sender. So a greeting is not a reply, and a reply is lost whole.
 */
import { type Link, linkName } from '../../core/model/ids.ts';
import type { LostReply } from '../../core/faults/lost-replies.ts';
import type { DroppedReplies, ReplyFault } from '../../core/seams/runtime.ts';
import { bytesDescribedMax, requestDescriber } from './describe-request.ts';
import { RequestNumbers } from './request-numbers.ts';

/** The most replies that one fault lists. */
export const listedMax = 1000;

/**
 * Only a transaction that has survived all its other steps gets to its commit, where a lost reply
 * does the most harm. So these replies are lost more often.
 */
const commit = /(?:^|[;,] )(?:COMMIT|EXEC)\b/i;
const commitFactor = 3;

export interface DropperWorld {
  nowNs(): number;
  /** A random number from 0 up to 1, for a reply that arrives on the link now. */
  fraction(link: Link): number;
  /** Whether to record the numbers of requests. The simulator knows whose each request is. */
  readonly recordsNumbers?: boolean;
}

/** One connection, as the dropper follows it. */
export interface Conversation {
  /** The sender's next bytes, or the name of a whole message. False if they must not pass. */
  sent(data: Uint8Array | string): boolean;
  /** Data from the receiver has arrived. False if it must not pass. */
  answered(): boolean;
  /** Whether a reply was lost. Nothing passes after that, in either direction. */
  readonly isBroken: boolean;
}

export class ReplyDropper {
  readonly #world: DropperWorld;
  #fault: ReplyFault | undefined;
  #links: ReadonlySet<string> = new Set();
  #count = 0;
  #listed: LostReply[] = [];
  #hanging: (() => void)[] = [];

  constructor(world: DropperWorld) {
    this.#world = world;
  }

  /** How many replies were lost since the last `stop`. */
  get count(): number {
    return this.#count;
  }

  start(links: readonly Link[], fault: ReplyFault): void {
    this.#links = new Set(links.map(linkName));
    this.#fault = fault;
  }

  /** Ends the fault, and resets the connections that hang. */
  stop(): DroppedReplies {
    const dropped = { count: this.#count, listed: this.#listed };
    this.#fault = undefined;
    this.#count = 0;
    this.#listed = [];
    for (const reset of this.#hanging.splice(0)) reset();
    return dropped;
  }

  /** Follows a connection from its start. `spares` says whether the current reply must pass. */
  follow(link: Link, reset: () => void, spares: () => boolean = () => false): Conversation {
    const describe = requestDescriber();
    const values = this.#world.recordsNumbers === true ? new RequestNumbers() : undefined;
    let request: Uint8Array | string | undefined;
    const conversation = {
      isBroken: false,
      sent(data: Uint8Array | string): boolean {
        if (typeof data === 'string' || typeof request !== 'object') request = data;
        else if (request.length < bytesDescribedMax) request = Buffer.concat([request, data]);
        return !conversation.isBroken;
      },
      answered: (): boolean => {
        if (conversation.isBroken) return false;
        if (request === undefined) return true;
        const words = typeof request === 'string' ? request : describe(request);
        if (typeof request !== 'string') values?.note(request, words);
        request = undefined;
        const mode = spares() ? undefined : this.#lose(link, words, values);
        conversation.isBroken = mode !== undefined;
        if (mode === 'reset') reset();
        if (mode === 'hang') this.#hanging.push(reset);
        return mode === undefined;
      },
    };
    return conversation;
  }

  /** Undefined if the reply passes. */
  #lose(
    link: Link,
    request: string | undefined,
    values?: RequestNumbers,
  ): LostReply['mode'] | undefined {
    if (this.#fault === undefined || !this.#links.has(linkName(link))) return undefined;
    const { mode, share } = this.#fault;
    const chance = commit.test(request ?? '') ? share * commitFactor : share;
    if (this.#world.fraction(link) >= chance) return undefined;
    const { from, to } = link;
    if (++this.#count > listedMax) return mode;
    const numbers = values?.numbers ?? [];
    const what = { ...(request && { request }), ...(numbers.length > 0 && { numbers }) };
    this.#listed.push({ atNs: this.#world.nowNs(), from, to, mode, ...what });
    return mode;
  }
}
