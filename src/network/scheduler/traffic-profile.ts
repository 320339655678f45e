/**
 * What the statement scheduler of `dsp explore` learns about a service's traffic, and keeps across
 * executions of the requests under test. An exchange is one statement with its result.
 *
 * Nothing on the wire says why a statement was sent. The profile helps to tell three sources apart:
 * background traffic, such as polls and health checks, which the idle service also sends; workers,
 * which run a job after a poll has found one; and the client requests under test.
 */
import type { Actor } from '../../core/model/explore.ts';
import { isKeyValue } from '../../core/protocols/registry.ts';
import type { Exchange } from '../../core/wire/exchange.ts';
import { isBlockingPop, isClaim, isEmptyResult, withoutTimes } from '../wire/consumers.ts';
import type { ClientRequest, TrackedStatement } from './channel.ts';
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
}

/** Whether a client request is at the sender of a statement: none, one in progress, or one done. */
export type RequestState = 'none' | 'open' | 'ended';

export class TrafficProfile {
  /** By actor, the index of a client request. */
  readonly requests = new Map<Actor, RequestProfile>();
  /** By `keyOf`, as is `#sources`. */
  readonly #background = new Map<string, BackgroundStatement>();
  /** Who sent each statement before. `late` is a request that had already responded. */
  readonly #sources = new Map<string, 'request' | 'late' | 'worker'>();

  /** Notes a statement as one that the idle service sends. */
  learnBackground(exchange: Exchange): void {
    const key = keyOf(exchange);
    const values = withoutTimes(exchange);
    const known = this.#background.get(key) ?? { isPoll: false, values };
    known.isPoll ||= hasEmptyResult(exchange);
    // From now on any values match if they have changed, or if the statement claims a job.
    if (known.values !== values || isClaim(exchange)) known.values = undefined;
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
   * Whether the statement is background traffic. A blocking pop, such as BLPOP, always is.
   * `mayBeRequest` is false if no client request is in progress.
   */
  isBackground(exchange: Exchange, mayBeRequest: boolean): boolean {
    if (isBlockingPop(exchange)) return true;
    const known = this.#background.get(keyOf(exchange));
    if (known === undefined) return false;
    if (known.values === undefined || known.values === withoutTimes(exchange)) return true;
    // The values differ. A request may send the same query as a health check, for another row.
    if (mayBeRequest) return false;
    // No request can have sent it, so the values of this background statement vary.
    known.values = undefined;
    return true;
  }

  /** Whether the exchange is a poll that returned a job. */
  hasFoundWork(exchange: Exchange): boolean {
    const isPoll =
      isBlockingPop(exchange) || this.#background.get(keyOf(exchange))?.isPoll === true;
    return isPoll && !exchange.isError && !hasEmptyResult(exchange);
  }

  /**
   * Decides whether a worker sent the statement. `hasWork` says whether a poll of the sender has
   * found a job. If both a request and a job are at the sender, either may have sent it. So the
   * profile remembers the source in the clear cases, and uses it in the unclear ones.
   */
  isFromWorker(exchange: Exchange, requestState: RequestState, hasWork: boolean): boolean {
    const key = keyOf(exchange);
    const knownSource = this.#sources.get(key);
    // While a request is in progress, only a statement known from a worker with a job is a
    // worker's.
    if (requestState === 'open') {
      if (!hasWork) this.#sources.set(key, 'request');
      return hasWork && knownSource === 'worker';
    }
    // No request is in progress. A statement known from requests is a late one, unless no request
    // was here or a job is running.
    if (knownSource === 'request') return requestState === 'none' || hasWork;
    // Otherwise it is a worker's if no request was here. If one was, keep the earlier decision or
    // guess.
    const guess = hasWork ? 'worker' : 'late';
    const source = requestState === 'none' ? 'worker' : (knownSource ?? guess);
    this.#sources.set(key, source);
    return source === 'worker';
  }
}

/**
 * Maps each Redis command to the one that ended before it on its connection. The commands of a
 * pipelined batch all have the predecessor of the batch's first command.
 */
function predecessorsOf(statements: readonly TrackedStatement[]): RequestProfile['predecessors'] {
  const predecessors = new Map<string, string | undefined>();
  for (const [index, { request, facts, channel }] of statements.entries()) {
    const previous = statements[index - 1];
    if (!isKeyValue(request.exchange.protocol) || previous?.channel !== channel) continue;
    const isBatch = request.exchange.arrivedNs < (previous.request.exchange.endedNs ?? Infinity);
    predecessors.set(facts.id, isBatch ? predecessors.get(previous.facts.id) : previous.facts.id);
  }
  return predecessors;
}

/**
 * Identifies a statement by its sender and its text without values. The key has the role and not
 * the node, because `api-1` and `api-2` behave alike.
 */
const keyOf = (exchange: Exchange): string =>
  `${exchange.from.replace(/-?\d+$/, '')} ${templateOf(exchange)}`;

/**
 * A result of only zeros counts as empty too: the Lua scripts of job queues return that when there
 * are no jobs.
 */
const hasEmptyResult = ({ result = '' }: Exchange): boolean =>
  isEmptyResult(result) || /^[[\]0, ]*$/.test(result);
