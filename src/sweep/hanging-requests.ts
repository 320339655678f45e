/** Notices when a few requests hang while the rest of the load is served quickly. */
import { isMisdirected, isResponse } from '../../checkers/availability/error-classes.ts';
import { type Entry, isClient, isNemesis, type ProcessId } from '../core/history/entry.ts';
import type { Clock } from '../core/time.ts';

/** Enough for every client to get a request after a fault or a timeout. */
const quickResponsesMin = 24;

export class HangingRequests {
  readonly #clock: Pick<Clock, 'now'>;
  readonly #hangNs: number;
  /** The oldest first. */
  readonly #openSinceNs = new Map<ProcessId, number>();
  #quickResponses = 0;

  /** A request hangs once it has been open for `hangNs`. */
  constructor(clock: Pick<Clock, 'now'>, hangNs: number) {
    this.#clock = clock;
    this.#hangNs = hangNs;
  }

  /**
   * Whether some requests hang while all others are served quickly. This is false in an outage, and
   * in a retry storm, which a lower rate might end.
   */
  get hasOnlyStragglers(): boolean {
    const [oldestNs = Infinity] = this.#openSinceNs.values();
    return this.#quickResponses >= quickResponsesMin && this.#hasHung(oldestNs);
  }

  note(entry: Entry): void {
    const { process, type } = entry;
    if (isNemesis(process)) this.#quickResponses = 0;
    if (!isClient(process)) return;
    if (type === 'invoke') return void this.#openSinceNs.set(process, this.#clock.now());
    const hasHung = this.#hasHung(this.#openSinceNs.get(process) ?? -Infinity);
    this.#openSinceNs.delete(process);
    if (isResponse(entry) && !hasHung) this.#quickResponses += 1;
    else if (hasHung || !isMisdirected(entry)) this.#quickResponses = 0;
  }

  #hasHung(sinceNs: number): boolean {
    return this.#clock.now() - sinceNs >= this.#hangNs;
  }
}
