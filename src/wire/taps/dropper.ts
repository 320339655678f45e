/** The policy of `lost-reply`: decides which replies are lost, and lists them. */
import { type Link, linkName } from '../../core/model/ids.ts';
import type { LostReply } from '../../core/faults/lost-replies.ts';
import type { DroppedReplies, ReplyFault } from '../../core/seams/runtime.ts';
import type { OpenExchange, Policy, ReplyDecision, WireReply } from './policy.ts';

/** The most replies that one fault lists. */
export const listedMax = 1000;

/**
 * A lost reply does the most harm at a commit, but a transaction only gets there if it survives all
 * its other steps. So the replies to commits are lost this many times as often.
 */
const commitFactor = 3;

export interface DropperWorld {
  nowNs(): number;
  /** A random number from 0 up to 1, for a reply that arrives on the link now. */
  fraction(link: Link): number;
}

export class ReplyDropper implements Policy {
  readonly #world: DropperWorld;
  #fault: ReplyFault | undefined;
  #links: ReadonlySet<string> = new Set();
  #count = 0;
  #listed: LostReply[] = [];
  /** The functions that reset the connections that hang after a lost reply. */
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

  reply(reply: WireReply): ReplyDecision | undefined {
    if (this.#fault === undefined) return undefined;
    // Some requests lose their replies at a separate rate: commits, or all durable requests if the
    // fault sets `durableShare`.
    const isChosen = this.#fault.durableShare === undefined ? commits : isDurable;
    const isCommit = reply.requests.values().some(isChosen);
    return this.loses(reply, isCommit) ? { kind: 'lose' } : undefined;
  }

  /** Decides whether this reply is lost. If so, records it and breaks the connection. */
  loses(reply: Omit<WireReply, 'requests'>, isCommit: boolean): boolean {
    const { link, brief, reset } = reply;
    if (this.#fault === undefined || !this.#links.has(linkName(link))) return false;
    const { share, durableShare = share * commitFactor, alsoCloses } = this.#fault;
    if (this.#world.fraction(link) >= (isCommit ? durableShare : share)) return false;
    const mode = alsoCloses && this.#count % 2 === 1 ? 'close' : this.#fault.mode;
    if (++this.#count <= listedMax) {
      const { from, to } = link;
      const request = brief();
      this.#listed.push({ atNs: this.#world.nowNs(), from, to, mode, ...(request && { request }) });
    }
    if (mode === 'hang') this.#hanging.push(reset);
    else reset(mode === 'close');
    return true;
  }
}

/** Also true for `UPDATE …; COMMIT` in one request, which is classified as a write. */
const commits = ({ access: { kind, transaction } }: OpenExchange): boolean =>
  kind === 'commit' || (kind === 'write' && transaction === 'closed');

/** Whether the request's change persists even if the connection breaks right after it. */
export const isDurable = (request: OpenExchange): boolean =>
  commits(request) || (request.access.kind === 'write' && !request.isInTransaction);
