/** What the gate learns about a service across trials: its polls, its workers and its requests. */
import type { Actor } from '../../core/model/explore.ts';
import type { Exchange } from '../../core/wire/exchange.ts';
import { isBlockingPop, isEmptyResult } from '../wire/consumers.ts';
import { templateOf } from './templates.ts';

export class Habits {
  /** The latest undisturbed execution of each actor's request. */
  readonly usual = new Map<Actor, { ids: ReadonlySet<string>; isConcurrent: boolean }>();
  /** What the idle service sends, and whether it has come back empty, as a poll does. */
  readonly #idle = new Map<string, boolean>();
  readonly #sources = new Map<string, 'request' | 'late' | 'worker'>();

  learnIdle(exchange: Exchange): void {
    const key = keyOf(exchange);
    this.#idle.set(key, this.#idle.get(key) === true || isEmpty(exchange));
  }

  isBackground(exchange: Exchange): boolean {
    return isBlockingPop(exchange) || this.#idle.has(keyOf(exchange));
  }

  hasFoundWork(exchange: Exchange): boolean {
    const isPoll = isBlockingPop(exchange) || this.#idle.get(keyOf(exchange)) === true;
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
