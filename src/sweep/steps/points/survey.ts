/**
 * Learns what leads the nodes to each of their calls. After every step of a sweep it compares the
 * counts of the calls, and credits those that have grown to what happened in that step.
 */
import {
  changesDisk,
  type CountedDiskCall,
  type DiskCall,
} from '../../../core/faults/crash-point.ts';
import type { Occasion, PointFault, PointSource } from './point-fault.ts';

/** By the name of the call. */
export type CallCounts = ReadonlyMap<string, CountedDiskCall>;

/** What has happened since the previous counts. */
export type SurveyPeriod =
  | { readonly kind: 'calm' | 'surge'; readonly seconds: number }
  | { readonly kind: Occasion | 'other' }
  | { readonly kind: 'recovery'; readonly crash: PointFault };

export interface ReachableCall {
  readonly call: DiskCall;
  readonly origin: Pick<PointFault, 'source' | 'occasion'>;
  /** Under the load: the seconds between two such calls at any nodes. Infinite if unknown. */
  readonly periodSeconds?: number;
  /** In a start: the load leads to this call too, probably through the same code. */
  readonly isAlsoUnderLoad?: boolean;
  /** In a start: it came after a few crashes only, for an unknown reason. */
  readonly isSporadic?: boolean;
}

interface CallHistory {
  readonly call: DiskCall;
  /** The kinds of periods in which a ready node made it. */
  readonly kinds: Set<SurveyPeriod['kind']>;
  countUnderLoad: number;
  /** The length and the number of the periods of load in which it came at all. */
  activeSeconds: number;
  activePeriods: number;
  /** In how many restarts after a kill it came before the node was ready, and in how many after. */
  inStarts: number;
  afterStarts: number;
  isInAnyStart: boolean;
  /** The first crash at a point whose recovery made it. */
  crash?: PointFault;
  source?: PointSource;
}

export class PointSurvey {
  readonly #histories = new Map<string, CallHistory>();
  #counts: CallCounts;
  #loadSeconds = 0;
  #starts = 0;

  /** `initial` has the calls of the first start and the set-up, which no later step repeats. */
  constructor(initial: CallCounts) {
    this.#counts = initial;
  }

  /** Continues on a fresh cluster, whose counts begin anew. */
  restart(initial: CallCounts): void {
    this.#counts = initial;
  }

  note(counts: CallCounts, period: SurveyPeriod): void {
    if ('seconds' in period) this.#loadSeconds += period.seconds;
    if (period.kind === 'start') this.#starts += 1;
    for (const [name, now] of counts) {
      const before = this.#counts.get(name);
      const whileReady = now.count - (before?.count ?? 0);
      const isInStart = now.startCount > (before?.startCount ?? 0);
      if (whileReady === 0 && !isInStart) continue;
      const seen = this.#historyOf(name, now);
      if (whileReady > 0) seen.kinds.add(period.kind);
      if ('seconds' in period) {
        seen.countUnderLoad += whileReady;
        seen.activeSeconds += period.seconds;
        seen.activePeriods += 1;
      }
      seen.isInAnyStart ||= isInStart;
      if (period.kind === 'recovery' && isInStart) seen.crash ??= period.crash;
      if (period.kind !== 'start') continue;
      seen.inStarts += Number(isInStart);
      seen.afterStarts += Number(whileReady > 0);
    }
    this.#counts = counts;
  }

  /** The calls that have grown, and that neither the calm step nor an earlier trigger has shown. */
  newCalls(before: CallCounts, after: CallCounts): CallCounts {
    const isNew = ([name, { count }]: [string, CountedDiskCall]): boolean => {
      const seen = this.#histories.get(name);
      return count > (before.get(name)?.count ?? 0) && !seen?.kinds.has('calm') && !seen?.source;
    };
    return new Map([...after].filter(isNew));
  }

  credit(calls: CallCounts, source: PointSource): void {
    for (const [name, call] of calls) this.#historyOf(name, call).source = source;
  }

  get hasChangesUnderLoad(): boolean {
    return this.#histories
      .values()
      .some((seen) => changesDisk(seen.call) && seen.countUnderLoad > 0);
  }

  /** Whether a longer surge may show that the load leads to a change that was seen by chance. */
  get hasUnexplainedChanges(): boolean {
    return this.#histories
      .values()
      .filter(({ call, countUnderLoad, source }) => changesDisk(call) && !countUnderLoad && !source)
      .some(
        (seen) =>
          !this.#followsEveryStart(seen) && (seen.kinds.has('other') || seen.kinds.has('start')),
      );
  }

  /** A call is listed for each of its occasions, since the disk differs between them. */
  reachableCalls(): ReachableCall[] {
    return [...this.#histories.values()].flatMap((seen) => {
      const { call, source } = seen;
      const reachable = [
        this.#inStart(seen),
        source && { call, origin: { source } },
        this.#whileReady(seen),
      ];
      return reachable.filter((each) => each !== undefined);
    });
  }

  #inStart(seen: CallHistory): ReachableCall | undefined {
    const { call, inStarts, isInAnyStart, crash } = seen;
    if (inStarts > this.#starts / 2 || this.#followsEveryStart(seen))
      return { call, origin: { occasion: 'start' }, isAlsoUnderLoad: seen.countUnderLoad > 0 };
    return isInAnyStart
      ? { call, origin: { occasion: 'start', source: crash }, isSporadic: !crash }
      : undefined;
  }

  #whileReady(seen: CallHistory): ReachableCall | undefined {
    const { call, kinds, countUnderLoad, source } = seen;
    if (countUnderLoad > 0) {
      // A compaction may remove many files at once, which is one chance to get there.
      const chances = seen.activeSeconds < this.#loadSeconds ? seen.activePeriods : countUnderLoad;
      return { call, origin: {}, periodSeconds: this.#loadSeconds / chances };
    }
    if (kinds.has('election')) return { call, origin: { occasion: 'election' } };
    if (kinds.size === 0 || source || this.#followsEveryStart(seen)) return undefined;
    if (kinds.has('stop') && !kinds.has('start')) return { call, origin: { occasion: 'stop' } };
    return { call, origin: {}, periodSeconds: Infinity };
  }

  /** Some servers respond first, and recover afterwards. */
  #followsEveryStart({ afterStarts, countUnderLoad }: CallHistory): boolean {
    return countUnderLoad === 0 && afterStarts > 0 && afterStarts === this.#starts;
  }

  #historyOf(name: string, { call, files }: DiskCall): CallHistory {
    const seen = this.#histories.get(name) ?? {
      call: { call, files },
      kinds: new Set(),
      countUnderLoad: 0,
      activeSeconds: 0,
      activePeriods: 0,
      inStarts: 0,
      afterStarts: 0,
      isInAnyStart: false,
    };
    this.#histories.set(name, seen);
    return seen;
  }
}
