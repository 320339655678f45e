/**
 * Measures the longest outage in a stream of clients' entries: a period in which at least one
 * request failed and none was served. A refusal, as of a compare-and-set, counts as served.
 */
import { isResponse } from '../../checkers/availability/error-classes.ts';
import type { Entry } from '../core/history/entry.ts';
import { nsPerSecond } from '../core/time.ts';

/** A step may stop its clients. Nothing is known about a longer period without an open request. */
const idleNsMax = nsPerSecond;

export class OutageMeter {
  #longestNs = 0;
  #fromNs = 0;
  #lastNs = 0;
  #hasFailed = false;
  #openRequests = 0;

  /** Since the last restart, rounded to milliseconds. */
  get longestSeconds(): number {
    return Math.round((1000 * this.#longestNs) / nsPerSecond) / 1000;
  }

  restart(timeNs: number): void {
    this.#longestNs = 0;
    this.#beginAt(timeNs);
  }

  note(entry: Entry): void {
    const { type, timeNs } = entry;
    if (this.#openRequests === 0 && timeNs - this.#lastNs > idleNsMax) this.#beginAt(timeNs);
    this.#lastNs = timeNs;
    this.#openRequests += type === 'invoke' ? 1 : -1;
    if (type === 'invoke') return;
    const isServed = isResponse(entry);
    this.#hasFailed ||= !isServed;
    if (this.#hasFailed) this.#longestNs = Math.max(this.#longestNs, timeNs - this.#fromNs);
    if (isServed) this.#beginAt(timeNs);
  }

  #beginAt(timeNs: number): void {
    this.#fromNs = timeNs;
    this.#hasFailed = false;
  }
}
