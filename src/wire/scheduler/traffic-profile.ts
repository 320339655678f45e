/**
 * What the statement scheduler of `dsp explore` learns about a service's traffic, and keeps across
 * executions of the requests under test. An exchange is one statement with its result.
 *
 * Nothing on the wire says why a statement was sent. The profile helps to tell three sources apart:
 * background traffic, such as polls and health checks, which the idle service also sends; workers,
 * which run a job after a poll has found one; and the client requests under test.
 */
import { present } from '../../core/data/present.ts';
import type { Actor } from '../../core/model/explore.ts';
import { isKeyValue } from '../protocols/registry.ts';
import type { ServiceTimer } from '../../core/seams/statement-scheduler.ts';
import { accessOf } from '../access.ts';
import type { Exchange } from '../../core/model/exchange.ts';
import { isBlockingPop, isClaim, withoutTimes } from '../taps/consumers.ts';
import { isEmptyResult, changedNoRow } from '../results.ts';
import type { ClientRequest, TrackedStatement } from './channel.ts';
import { Rhythm } from './rhythm.ts';
import { templateOf } from './templates.ts';

/** What a client request did in its latest undisturbed execution. */
interface RequestProfile {
  readonly statementIds: ReadonlySet<string>;
  readonly isConcurrent: boolean;
  /** By the id of a Redis command, the last command on its connection that had ended before it. */
  readonly predecessors: ReadonlyMap<string, string | undefined>;
}

/** A statement that the idle service sends. */
interface BackgroundStatement {
  /** It has returned an empty result, so a non-empty result means that it found work. */
  isPoll: boolean;
  /** Its text with its values. Undefined if they vary, so that any values match. */
  values: string | undefined;
  readonly sample: Exchange;
  readonly rhythm: Rhythm;
}

/** What the node that sent a statement is doing. */
export interface SenderState {
  /** `open` if it is handling a client request, `ended` if all have responded, or `none`. */
  readonly request: 'none' | 'open' | 'ended';
  /** Whether one of its polls has found a job. */
  readonly hasJob: boolean;
}

export class TrafficProfile {
  /** By actor, the index of a client request. */
  readonly requests = new Map<Actor, RequestProfile>();
  /** By `keyOf`, as is `#sources`. */
  readonly #background = new Map<string, BackgroundStatement>();
  /** Who sent each statement before. `late` is a request that had already responded. */
  readonly #sources = new Map<string, 'request' | 'late' | 'worker'>();
  /** Statements that may come from a slow timer, or from a request after a long delay. */
  readonly #strays = new Map<string, Exchange>();
  /** The roles that wait for their jobs with a blocking pop. */
  readonly #blockingRoles = new Set<string>();

  get timers(): ServiceTimer[] {
    const strays = [...this.#strays]
      .filter(([key]) => !this.#background.has(key))
      .map(([, exchange]) => timerOf(exchange, hasEmptyResult(exchange)));
    const learned = Array.from(this.#background.values(), ({ sample, isPoll, rhythm }) =>
      timerOf(sample, isPoll, rhythm.periodMs),
    );
    return [...learned, ...strays].filter(
      ({ protocol, from }) => !(isKeyValue(protocol) && this.#blockingRoles.has(roleNameOf(from))),
    );
  }

  /** Starts a period of learning. The silence since the last one says nothing about a timer. */
  resumeLearning(): void {
    for (const { rhythm } of this.#background.values()) rhythm.interrupt();
  }

  /** Forgets a series that has stopped. It was work of the warm-up, which requests cause again. */
  endLearning(nowMs: number): void {
    for (const [key, { rhythm, isPoll }] of this.#background)
      if (!isPoll && rhythm.hasStopped(nowMs)) this.#background.delete(key);
  }

  noteIfBlocking(exchange: Exchange): void {
    if (isBlockingPop(exchange)) this.#blockingRoles.add(roleNameOf(exchange.from));
  }

  /** Takes a statement that has ended on a node with neither a request nor a job. */
  noteStray(exchange: Exchange): void {
    const { protocol, text, result } = exchange;
    if (result === undefined) return;
    const key = keyOf(exchange);
    const isNewWrite = accessOf(protocol, text).kind === 'write' && !this.#strays.has(key);
    if (hasEmptyResult(exchange) || isNewWrite) this.#strays.set(key, exchange);
  }

  /** Notes a statement as one that the idle service sends. `atMs` is known while it is watched. */
  learnBackground(exchange: Exchange, atMs?: number): void {
    const key = keyOf(exchange);
    const values = withoutTimes(exchange);
    const known = this.#background.get(key) ?? {
      isPoll: false,
      values,
      sample: exchange,
      rhythm: new Rhythm(),
    };
    if (atMs !== undefined) known.rhythm.beat(exchange.from, atMs);
    known.isPoll ||= hasEmptyResult(exchange);
    // From now on any values match if a timer has changed them, or if the statement claims a job.
    const hasChanged = known.values !== values && known.rhythm.periodMs !== undefined;
    if (hasChanged || isClaim(exchange)) known.values = undefined;
    this.#background.set(key, known);
  }

  learnRequest(request: ClientRequest, statements: readonly TrackedStatement[]): void {
    const statementIds = new Set(statements.map(({ facts }) => facts.id));
    const earlier = this.requests.get(request.actor);
    // Parallel statements do not overlap in every execution, so an earlier overlap still counts.
    const wasConcurrent =
      earlier?.isConcurrent === true && statementIds.isSupersetOf(earlier.statementIds);
    this.requests.set(request.actor, {
      statementIds,
      predecessors: predecessorsOf(statements),
      isConcurrent: request.isConcurrent === true || wasConcurrent,
    });
  }

  /**
   * Takes a statement that no client request can have sent. If it differs from a background
   * statement only in its values, those values vary, and any values match from now on.
   */
  learnVaryingValues(exchange: Exchange): void {
    if (isBlockingPop(exchange)) return;
    const known = this.#background.get(keyOf(exchange));
    // A statement that the idle service has not repeated may have been work of the warm-up.
    if (known?.values === undefined || known.rhythm.periodMs === undefined) return;
    if (known.values !== withoutTimes(exchange)) known.values = undefined;
  }

  /** Whether the statement is background traffic. A blocking pop, such as BLPOP, always is. */
  isBackground(exchange: Exchange): boolean {
    if (isBlockingPop(exchange)) return true;
    const known = this.#background.get(keyOf(exchange));
    if (known === undefined) return false;
    // The values matter, because a request may send a health check's query for another row.
    return known.values === undefined || known.values === withoutTimes(exchange);
  }

  /** Whether the statement asks for work, and returns at once if there is none. */
  isPoll(exchange: Exchange): boolean {
    if (isBlockingPop(exchange) || !this.isBackground(exchange)) return false;
    return this.#background.get(keyOf(exchange))!.isPoll;
  }

  /** Whether the exchange is a poll that returned a job. */
  hasFoundWork(exchange: Exchange): boolean {
    const isPoll =
      isBlockingPop(exchange) || this.#background.get(keyOf(exchange))?.isPoll === true;
    return isPoll && !exchange.isError && !hasEmptyResult(exchange);
  }

  /** Remembers who sends this statement, as far as the sender's state shows it. */
  learnSource(exchange: Exchange, { request, hasJob }: SenderState): void {
    const key = keyOf(exchange);
    const knownSource = this.#sources.get(key);
    switch (request) {
      case 'none':
        if (knownSource !== 'request') this.#sources.set(key, 'worker');
        break;
      case 'open':
        if (!hasJob) this.#sources.set(key, 'request');
        break;
      case 'ended':
        // This is a guess, so it never replaces what is known.
        if (knownSource === undefined) this.#sources.set(key, hasJob ? 'worker' : 'late');
        break;
    }
  }

  /**
   * Whether a worker sent the statement. A node that has had both a request and a job may have sent
   * it for either, so the source that `learnSource` has remembered decides.
   */
  isFromWorker(exchange: Exchange, { request, hasJob }: SenderState): boolean {
    if (request === 'none') return true;
    const source = this.#sources.get(keyOf(exchange));
    if (request === 'open') return hasJob && source === 'worker';
    // The request has responded. A statement that it usually sends earlier may also be a job's.
    return source === 'request' ? hasJob : source === 'worker';
  }
}

/**
 * Maps each Redis command to the one that ended before it on its connection. The commands of a
 * pipelined batch all have the predecessor of the batch's first command.
 */
function predecessorsOf(statements: readonly TrackedStatement[]): RequestProfile['predecessors'] {
  const predecessors = new Map<string, string | undefined>();
  for (const [index, { decoded, facts, channel }] of statements.entries()) {
    const previous = statements[index - 1];
    if (!isKeyValue(decoded.exchange.protocol) || previous?.channel !== channel) continue;
    const isBatch = decoded.exchange.arrivedNs < (previous.decoded.exchange.endedNs ?? Infinity);
    predecessors.set(facts.id, isBatch ? predecessors.get(previous.facts.id) : previous.facts.id);
  }
  return predecessors;
}

/**
 * Identifies a statement by its sender and its text without values. The key has the role and not
 * the node, because `api-1` and `api-2` behave alike.
 */
export const keyOf = (exchange: Exchange): string =>
  `${roleNameOf(exchange.from)} ${templateOf(exchange)}`;

export const roleNameOf = (node: string): string => node.replace(/-?\d+$/, '');

function timerOf(exchange: Exchange, isPoll: boolean, periodMs?: number): ServiceTimer {
  const { protocol, text, parameters, from, to } = exchange;
  return {
    key: keyOf(exchange),
    text,
    parameters,
    from,
    to,
    isPoll,
    ...present({ protocol, periodMs }),
  };
}

/**
 * A result of only zeros counts as empty too: the Lua scripts of job queues return that when there
 * are no jobs. So do an INSERT that has selected no row, and a count of zero.
 */
export function hasEmptyResult({ protocol, text, result = '' }: Exchange): boolean {
  if (isEmptyResult(result) || changedNoRow(result) || /^[[\]0, ]*$/.test(result)) return true;
  // A lock that was refused gives a zero too.
  return /^[\w?]+=('?0'?|NULL)$/.test(result) && !accessOf(protocol, text).locks;
}
