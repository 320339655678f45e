/** `performance` and `node:perf_hooks`, with the host's monotonic clock. */
import perfHooks from 'node:perf_hooks';
import type { NodeJsHost } from './host.ts';
import { refusing } from './refusing.ts';

interface Entry {
  readonly name: string;
  readonly entryType: string;
  readonly startTime: number;
  readonly duration: number;
  readonly detail: unknown;
}

type MarkOrTime = string | number | undefined;

interface MeasureOptions {
  readonly start?: MarkOrTime;
  readonly end?: MarkOrTime;
  readonly duration?: number;
  readonly detail?: unknown;
}

/** The query methods that `performance` and an observer's entry list have in common. */
const listOf = (entries: () => readonly Entry[]) => ({
  getEntries: () => entries().toSorted((a, b) => a.startTime - b.startTime),
  getEntriesByType: (type: string) => entries().filter(({ entryType }) => entryType === type),
  getEntriesByName: (name: string, type?: string) =>
    entries().filter((each) => each.name === name && each.entryType === (type ?? each.entryType)),
});

export function performanceOf(host: NodeJsHost) {
  const startMs = host.monotonicNow();
  const timeOrigin = host.wallNow();
  const now = (): number => host.monotonicNow() - startMs;
  const observers = new Set<(entry: Entry) => void>();
  let entries: Entry[] = [];
  const add = (entry: Entry): Entry => {
    entries.push(entry);
    for (const observer of observers) observer(entry);
    return entry;
  };
  /** Creates a function that removes the entries of a type: all, or those with one name. */
  const clear = (type: string) => (name?: string) => {
    entries = entries.filter(
      (each) => each.entryType !== type || each.name !== (name ?? each.name),
    );
  };
  /** Resolves the name of a mark to its latest time. Anything else is returned unchanged. */
  const timeOf = (markOrTime: MarkOrTime): number | undefined => {
    if (typeof markOrTime !== 'string') return markOrTime;
    const mark = entries.findLast(
      ({ name, entryType }) => entryType === 'mark' && name === markOrTime,
    );
    if (mark !== undefined) return mark.startTime;
    throw new DOMException(`The "${markOrTime}" performance mark has not been set`, 'SyntaxError');
  };
  const performance = {
    timeOrigin,
    now,
    ...listOf(() => entries),
    mark: (name: string, { startTime = now(), detail = null }: Partial<Entry> = {}) =>
      add({ name, entryType: 'mark', startTime, duration: 0, detail }),
    measure(name: string, from?: string | MeasureOptions, to?: string) {
      const options: MeasureOptions = typeof from === 'object' ? from : { start: from, end: to };
      const startTime = timeOf(options.start) ?? 0;
      const duration = options.duration ?? (timeOf(options.end) ?? now()) - startTime;
      return add({
        name,
        entryType: 'measure',
        startTime,
        duration,
        detail: options.detail ?? null,
      });
    },
    clearMarks: clear('mark'),
    clearMeasures: clear('measure'),
    markResourceTiming() {},
    clearResourceTimings() {},
    timerify: (timed: unknown) => timed,
    eventLoopUtilization: () => ({ idle: 0, active: 0, utilization: 0 }),
    toJSON: () => ({ timeOrigin }),
  };
  return { performance, PerformanceObserver: observerOf(host, observers) };
}

/** The observer sees only marks and measures, and no entries for garbage collection or HTTP. */
const observerOf = (host: NodeJsHost, observers: Set<(entry: Entry) => void>): object =>
  class PerformanceObserver {
    static readonly supportedEntryTypes = ['mark', 'measure'];
    readonly #callback: (list: object, observer: object) => void;
    readonly #types = new Set<string | undefined>();
    readonly #waiting: Entry[] = [];

    constructor(callback: (list: object, observer: object) => void) {
      this.#callback = callback;
    }

    observe({ type, entryTypes }: { type?: string; entryTypes?: readonly string[] }): void {
      for (const each of entryTypes ?? [type]) this.#types.add(each);
      observers.add(this.#enqueue);
    }

    disconnect(): void {
      observers.delete(this.#enqueue);
      this.takeRecords();
    }

    takeRecords(): Entry[] {
      return this.#waiting.splice(0);
    }

    readonly #enqueue = (entry: Entry): void => {
      if (!this.#types.has(entry.entryType)) return;
      this.#waiting.push(entry);
      // The first waiting entry has already scheduled the callback for the whole batch.
      if (this.#waiting.length > 1) return;
      host.after(0, () => {
        const entries = this.takeRecords();
        if (entries.length > 0)
          this.#callback(
            listOf(() => entries),
            this,
          );
      });
    };
  };

export function perfHooksOf(host: NodeJsHost, simulated: ReturnType<typeof performanceOf>): object {
  const { timerify, eventLoopUtilization } = simulated.performance;
  // Metrics libraries call this during startup. The simulated event loop has no delay.
  const monitorEventLoopDelay = (): object =>
    Object.assign(perfHooks.createHistogram(), { enable: () => true, disable: () => true });
  return {
    ...refusing(host, 'perf_hooks', perfHooks, 'createHistogram'),
    ...simulated,
    timerify,
    eventLoopUtilization,
    monitorEventLoopDelay,
  };
}
