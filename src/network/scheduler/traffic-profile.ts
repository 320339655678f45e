/** What the gate learns about a service across trials: its polls, its workers and its requests. */
import type { Actor } from '../../core/model/explore.ts';
import { isKeyValue } from '../../core/protocols/registry.ts';
import type { Exchange } from '../../core/wire/exchange.ts';
import { isBlockingPop, isClaim, isEmptyResult, withoutTimes } from '../wire/consumers.ts';
import type { ClientRequest, TrackedStatement } from './channel.ts';
import { templateOf } from './templates.ts';

/** The latest undisturbed execution of a request. */
interface Usual {
  readonly ids: ReadonlySet<string>;
  readonly isConcurrent: boolean;
  /** By the id of a Redis command, the last one on its connection that had ended before it. */
  readonly predecessors: ReadonlyMap<string, string | undefined>;
}

export class TrafficProfile {
  readonly usual = new Map<Actor, Usual>();
  /** What the idle service sends, with its values unless they vary. A poll has come back empty. */
  readonly #idle = new Map<string, { isPoll: boolean; values: string | undefined }>();
  readonly #sources = new Map<string, 'request' | 'late' | 'worker'>();

  learnIdle(exchange: Exchange): void {
    const key = keyOf(exchange);
    const values = withoutTimes(exchange);
    const known = this.#idle.get(key) ?? { isPoll: false, values };
    known.isPoll ||= isEmpty(exchange);
    if (known.values !== values || isClaim(exchange)) known.values = undefined;
    this.#idle.set(key, known);
  }

  learnRequest(
    { actor, isConcurrent = false }: ClientRequest,
    statements: readonly TrackedStatement[],
  ): void {
    const ids = new Set(statements.map(({ facts }) => facts.id));
    const before = this.usual.get(actor);
    const predecessors = new Map<string, string | undefined>();
    for (const [at, { request, facts, channel }] of statements.entries()) {
      const previous = statements[at - 1];
      if (!isKeyValue(request.exchange.protocol) || previous?.channel !== channel) continue;
      const isBatch = request.exchange.arrivedNs < (previous.request.exchange.endedNs ?? Infinity);
      predecessors.set(facts.id, isBatch ? predecessors.get(previous.facts.id) : previous.facts.id);
    }
    // Parallel statements do not overlap in every execution.
    const wasConcurrent = before?.isConcurrent === true && ids.isSupersetOf(before.ids);
    this.usual.set(actor, { ids, predecessors, isConcurrent: isConcurrent || wasConcurrent });
  }

  /** A request may share its query with a health check, but for another row. */
  isBackground(exchange: Exchange, mayBeRequest: boolean): boolean {
    if (isBlockingPop(exchange)) return true;
    const known = this.#idle.get(keyOf(exchange));
    if (known?.values === undefined || known.values === withoutTimes(exchange))
      return known !== undefined;
    if (!mayBeRequest) known.values = undefined;
    return !mayBeRequest;
  }

  hasFoundWork(exchange: Exchange): boolean {
    const isPoll = isBlockingPop(exchange) || this.#idle.get(keyOf(exchange))?.isPoll === true;
    return isPoll && !exchange.isError && !isEmpty(exchange);
  }

  /**
   * Whether a worker has sent it, given the state of the request at its node, and whether a poll of
   * that node has found work. Clear cases are remembered, and decide the unclear ones.
   */
  isWorkers(exchange: Exchange, request: 'none' | 'open' | 'ended', hasWork: boolean): boolean {
    const key = keyOf(exchange);
    const known = this.#sources.get(key);
    if (request === 'open') {
      if (!hasWork) this.#sources.set(key, 'request');
      return hasWork && known === 'worker';
    }
    if (known === 'request') return request === 'none' || hasWork;
    const source = request === 'none' ? 'worker' : (known ?? (hasWork ? 'worker' : 'late'));
    this.#sources.set(key, source);
    return source === 'worker';
  }
}

/** The instances of a role share their habits. */
const keyOf = (exchange: Exchange): string =>
  `${exchange.from.replace(/-?\d+$/, '')} ${templateOf(exchange)}`;

/** The scripts of job queues return zeros. */
const isEmpty = ({ result = '' }: Exchange): boolean =>
  isEmptyResult(result) || /^[[\]0, ]*$/.test(result);
