/** Requests that are ready to be sent, and the state to which each of their executions returns. */
import { setTimeout as sleep } from 'node:timers/promises';
import { present } from '../core/data/present.ts';
import type { PerformedAction } from '../core/history/performed-actions.ts';
import type { Actor, Disturbance, Observation, Reply } from '../core/model/explore.ts';
import type { NodeId } from '../core/model/ids.ts';
import type { RecordedTraffic } from '../core/seams/statement-scheduler.ts';
import type { ActionCall, PausedAction } from '../core/seams/requests.ts';
import type { ExploreContext } from './context.ts';
import { orGiveUp } from './seams.ts';

export interface Participants {
  /** By actor. A duplicate is the same action twice. */
  readonly actors: readonly { readonly action: PausedAction; readonly node: NodeId }[];
  /** The whole actions that the state includes. */
  readonly earlier: readonly PerformedAction[];
  readonly readers: readonly ActionCall[];
  /** The silence after which the service has finished a request. */
  readonly quietMs: number;
}

export interface ExecutionResult extends Pick<RecordedTraffic, 'hasFired'> {
  readonly observed: Observation;
}

export interface ExecuteOptions {
  readonly disturbance?: Disturbance;
  /** Continues from what the last execution left. */
  readonly continues?: true;
  /** Omits the reading actions, `once` and the invariants. */
  readonly isBrief?: true;
  readonly quietMs?: number;
}

const transactionPatienceMs = 2000;
const settledPollMs = 10;

export class PreparedRequests {
  readonly participants: Participants;
  readonly unread = new Set<string>();
  readonly #context: ExploreContext;
  readonly #usualMs: number[] = [];

  constructor(context: ExploreContext, cast: Participants) {
    this.#context = context;
    this.participants = cast;
  }

  /** Sends these actors' requests one after the other, or as the race says. */
  async execute(order: readonly Actor[], manner: ExecuteOptions = {}): Promise<ExecutionResult> {
    const { state, scheduler, takeCrash, signal } = this.#context;
    const { disturbance, quietMs = this.participants.quietMs } = manner;
    signal.throwIfAborted();
    if (!manner.continues) await state.reset();
    await scheduler.begin(disturbance);
    const replies = this.participants.actors.map((): Reply | null => null);
    let isSettled = true;
    for (const together of disturbance?.kind === 'race' ? [order] : order.map((each) => [each])) {
      const got = await this.#send(together, disturbance === undefined);
      for (const [at, actor] of together.entries()) replies[actor] = got[at]!;
      isSettled = await settle(this.#context, quietMs);
    }
    const { hasFired, unread, ...traffic } = await scheduler.end(transactionPatienceMs);
    for (const link of unread) this.unread.add(link);
    const crash = await takeCrash();
    const effects = await this.#effects(replies, manner.isBrief ?? crash !== undefined);
    signal.throwIfAborted();
    const flags = { ...present({ crash }), ...(!isSettled && { isUnsettled: true as const }) };
    return { observed: { replies, ...traffic, ...effects, ...flags }, hasFired };
  }

  /** The same execution a while later: the service may repair a state by itself. */
  async lookAgain(observed: Observation, afterMs: number): Promise<Observation> {
    await sleep(afterMs, undefined, { signal: this.#context.signal });
    const crash = await this.#context.takeCrash();
    const effects = await this.#effects(observed.replies, crash !== undefined);
    return { ...observed, ...effects, ...present({ crash }) };
  }

  async #send(actors: readonly Actor[], isUsual: boolean): Promise<Reply[]> {
    const { scheduler, boundMs } = this.#context;
    const startMs = performance.now();
    const senders = actors.map((actor) => {
      const [{ action, node }, usualMs = 0] = [
        this.participants.actors[actor]!,
        this.#usualMs[actor],
      ];
      return { actor, node, usualMs, send: () => action.send(boundMs + 10 * usualMs, node) };
    });
    const replies = await scheduler.send(senders);
    if (isUsual && replies[0]!.outcome === 'accepted')
      this.#usualMs[actors[0]!] = performance.now() - startMs;
    return replies;
  }

  async #effects(
    replies: Observation['replies'],
    isBrief: boolean,
  ): Promise<Pick<Observation, 'rows' | 'reads' | 'broken'>> {
    const { state, requests, boundMs } = this.#context;
    const { readers, earlier } = this.participants;
    const rows = await state.changes();
    if (isBrief) return { rows, reads: {}, broken: {} };
    // What a read writes, such as a counter of views, must not show in a later look at the rows.
    if (readers.length > 0) await state.checkpoint();
    try {
      const broken = await orGiveUp(requests.inspect([...earlier, ...this.#performed(replies)]));
      const reads: Record<string, unknown> = {};
      for (const call of readers) reads[call.action] = await requests.read(call, boundMs);
      return { rows, reads, broken };
    } finally {
      if (readers.length > 0) await state.rollBack();
    }
  }

  /** A request and its duplicate are one action, which succeeded if either of them did. */
  #performed(replies: Observation['replies']): PerformedAction[] {
    const actions = this.participants.actors.map(({ action }) => action);
    return [...new Set(actions)].map((action) => {
      const own = replies
        .filter((_, actor) => actions[actor] === action)
        .filter((each) => each !== null);
      const [reply] = ['accepted', 'failed', 'timeout', 'refused'].flatMap((outcome) =>
        own.filter((each) => each.outcome === outcome),
      );
      return action.performed(reply);
    });
  }
}

/** Waits until the service has finished its work. False if `settled` never returned true. */
export async function settle(context: ExploreContext, quietMs: number): Promise<boolean> {
  const { scheduler, requests, boundMs, signal } = context;
  await scheduler.quiet(quietMs, boundMs);
  if (requests.isSettled === undefined) return true;
  for (const endMs = performance.now() + boundMs; !(await orGiveUp(requests.isSettled()));) {
    if (performance.now() > endMs) return false;
    await sleep(settledPollMs, undefined, { signal });
  }
  await scheduler.quiet(quietMs, boundMs);
  return true;
}
