/**
 * What dsp knows about the conditions in which nodes logged their events: the faults that hit them,
 * and how long their lines wait in a buffer. It is read from the events that dsp itself has traced.
 */
import type { NodeId } from '../model/ids.ts';
import { isBinding, type Observed, type ObservedStamp } from '../model/observed.ts';
import { nsPerMs, nsPerSecond } from '../time.ts';
import { processOf } from './rule-event.ts';

/** `crash` may end the node's process, and `stall` may stop it or its disk for a while. */
export type FaultKind = 'crash' | 'stall' | 'clock' | 'link';

/** The family of the fault that stands for an exit which dsp did not cause. */
export const ownExit = 'exit';

export const conditionEvents = [
  'fault-began',
  'fault-missed',
  'fault-ended',
  'output-flushed',
  'release-declared',
  'event-unmatched',
] as const;

export interface FaultSpan {
  readonly family: string;
  readonly kind: string;
  readonly fromNs: number;
  untilNs: number;
}

/** A node that runs undisturbed for this long has stored what it has logged. */
export const storeSeconds = 1;
const storeNs = storeSeconds * nsPerSecond;

export class NodeConditions {
  /** Infinite until a fault begins. */
  firstFaultNs = Infinity;
  readonly #spans = new Map<NodeId, FaultSpan[]>();
  /** By process. */
  readonly #startsNs = new Map<string, number>();
  /** By role and stream, because the nodes of a role run the same program. */
  readonly #lagsNs = new Map<string, number>();
  /** By the name of a release. */
  readonly #sources = new Map<string, string>();
  /** By process and the name of an event. */
  readonly #unmatched = new Map<string, Observed<'event-unmatched'>>();

  note(event: Observed): void {
    const { node, timeNs } = event;
    const spans = this.#spans.getOrInsertComputed(node, () => []);
    const openOf = (name: string): FaultSpan[] =>
      spans.filter(({ family, untilNs }) => family === name && untilNs === Infinity);
    if (event.event === 'started') {
      this.#startsNs.set(processOf(event), timeNs);
      for (const span of openOf(ownExit)) span.untilNs = timeNs;
    } else if (event.event === 'fault-began') {
      this.firstFaultNs = Math.min(this.firstFaultNs, timeNs);
      spans.push({ family: event.family, kind: event.kind, fromNs: timeNs, untilNs: Infinity });
    } else if (event.event === 'fault-ended') {
      for (const span of openOf(event.family)) span.untilNs = timeNs;
    } else if (event.event === 'fault-missed') {
      const last = openOf(event.family).at(-1);
      if (last !== undefined) spans.splice(spans.indexOf(last), 1);
    } else if (event.event === 'output-flushed') {
      const stream = streamOfRole(event, event.stream);
      const lagNs = event.lagMsMax * nsPerMs;
      this.#lagsNs.set(stream, Math.min(lagNs, this.#lagsNs.get(stream) ?? lagNs));
    } else if (event.event === 'release-declared') {
      if (this.#sources.get(event.name) !== 'log') this.#sources.set(event.name, event.source);
    } else if (event.event === 'event-unmatched') {
      this.#unmatched.set(`${processOf(event)} ${event.name}`, event);
    }
  }

  /** `log` if a matcher finds this release, and `json` if only a JSON line could give it. */
  sourceOf(name: string): string | undefined {
    return this.#sources.get(name);
  }

  /** The lines that may have been meant as this event, the last of each process. */
  unmatchedOf(name: string): Observed<'event-unmatched'>[] {
    return [...this.#unmatched.values()].filter((each) => each.name === name);
  }

  /** A node that stood still may log what has long ceased to be true. */
  mayBeStale(event: ObservedStamp): boolean {
    return this.faultsDuring(event, this.earliestNs(event), event.timeNs).some(isStall);
  }

  /** How long a line like this one may wait in a buffer; infinite if nothing has shown that. */
  lagNs(event: ObservedStamp): number {
    return this.#lagsNs.get(streamOfRole(event, event.seen.stream)) ?? Infinity;
  }

  /** The event has certainly happened after this time. */
  earliestNs(event: ObservedStamp): number {
    const { sinceNs, afterNs = sinceNs } = event.seen;
    return Math.max(afterNs, event.timeNs - this.lagNs(event));
  }

  /** Whether the event's process runs on, as far as dsp knows. */
  isRunning(event: ObservedStamp): boolean {
    return this.endNs(event) === Infinity;
  }

  /** The earliest time at which the event's process can have ended. */
  endNs(event: ObservedStamp): number {
    const restartNs = this.#restartNs(event);
    const crashes = this.#spansAt(event).filter(
      ({ kind, fromNs, untilNs }) =>
        kind === 'crash' && fromNs <= restartNs && untilNs >= restartNs,
    );
    if (crashes.length > 0) return Math.min(...crashes.map(({ fromNs }) => fromNs));
    return restartNs === Infinity ? Infinity : -Infinity;
  }

  /**
   * Whether the node had the time to store what it logged. A correct node may log a promise, crash
   * before its sync, and never send it, unless the user has declared when it logs that line.
   */
  hadTimeToStore(event: ObservedStamp): boolean {
    const endNs = this.endNs(event);
    if (endNs === Infinity || isBinding(event)) return true;
    const storedNs = event.timeNs + storeNs;
    return endNs > storedNs && !this.faultsDuring(event, event.timeNs, storedNs).some(isStall);
  }

  /**
   * Whether the process has logged all that it did, given its last event. A crash in the middle of
   * its work may come between a change and its line.
   */
  hasLoggedAll(last: ObservedStamp): boolean {
    const endNs = this.endNs(last);
    if (endNs === Infinity) return true;
    const isIdle = endNs > last.timeNs + storeNs && this.lagNs(last) <= 2 * storeNs;
    return isIdle && !this.faultsDuring(last, endNs - storeNs, this.#restartNs(last)).some(isStall);
  }

  /** The faults that may have hit the event's node between these times. */
  faultsDuring(event: ObservedStamp, fromNs: number, untilNs: number): readonly FaultSpan[] {
    return this.#spansAt(event).filter((span) => span.fromNs <= untilNs && span.untilNs >= fromNs);
  }

  #spansAt({ node }: ObservedStamp): readonly FaultSpan[] {
    return this.#spans.get(node) ?? [];
  }

  #restartNs({ node, seen }: ObservedStamp): number {
    return this.#startsNs.get(`${node} ${seen.start + 1}`) ?? Infinity;
  }
}

const isStall = ({ kind }: FaultSpan): boolean => kind === 'stall';

const streamOfRole = ({ seen: { group = '' } }: ObservedStamp, stream: string): string =>
  `${group.split('/', 1)[0]} ${stream}`;
