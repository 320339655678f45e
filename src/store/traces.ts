/**
 * Reads the traces (logs of events) of a run's nodes and merges them by time, without holding them
 * in memory. A trace that lacks events is "torn". The result offers three views: `of` throws where
 * a trace is torn, `withErrors` yields the error among the events, and `remains` reads each trace
 * only up to that point.
 */
import { existsSync } from 'node:fs';
import { relative } from 'node:path';
import type { Plan } from '../core/model/plan.ts';
import { topologyOf, type ClusterSize } from '../core/model/topology.ts';
import { TornTrace, type Trace, type Traced, type TraceEventName } from '../core/model/trace.ts';
import { readTraceEnds, tracePath } from './trace-ends.ts';
import { traceEventsIn, type StoredTrace } from './trace-events.ts';

/**
 * The traces of the run in `folder`. Iterating throws a `data` error for an event that no pattern
 * declares.
 */
export function readTraces(
  folder: string,
  plan: ClusterSize & Pick<Plan, 'invariants'>,
  onTorn?: OnTorn,
): Trace {
  // The length of each node's trace at the end of the run, if the controller recorded them.
  const ends = readTraceEnds(folder);
  const files = topologyOf(plan).nodes.flatMap((node): StoredTrace[] => {
    const path = tracePath(folder, node);
    // Without recorded lengths, every node must have a trace, unless the plan checks no invariants,
    // as for servers that do not trace.
    const isExpected =
      ends === undefined ? plan.invariants?.length !== 0 : ends[node] !== undefined;
    if (!isExpected && !existsSync(path)) return [];
    return [{ path, name: relative(folder, path), bytes: ends?.[node] ?? 'unknown' }];
  });
  return readTraceFiles(files, onTorn);
}

/** Called for each trace that is certainly incomplete, while `remains` is iterated. */
type OnTorn = (torn: TornTrace) => void;

/** The merged events of all files, each of which has the events of one node in order. */
export function readTraceFiles(files: readonly StoredTrace[], onTorn?: OnTorn): Trace {
  const merge = (wanted: ReadonlySet<string>, read: typeof traceEventsIn) =>
    merged(files.map((file) => read(file, wanted)));
  return {
    of: repeatable((names) => throwOnError(merge(names, traceEventsIn))),
    withErrors: (names) => ({ [Symbol.iterator]: () => merge(names, traceEventsIn) }),
    remains: { of: repeatable((names) => throwOnError(merge(names, untilTorn(onTorn)))) },
  };
}

/** The events can be iterated repeatedly; each time the files are read again. */
const repeatable = (read: (names: ReadonlySet<string>) => Iterator<Traced>): Trace['of'] =>
  (<Name extends TraceEventName>(...names: readonly Name[]) => ({
    [Symbol.iterator]: () => read(new Set(names)) as Iterator<Traced<Name>>,
  })) as Trace['of'];

function* throwOnError(items: Iterable<Traced | Error>): Generator<Traced, void> {
  for (const item of items) {
    if (item instanceof Error) throw item;
    yield item;
  }
}

/** Reads a file up to where events are missing. */
const untilTorn = (onTorn?: OnTorn): typeof traceEventsIn =>
  function* available(file, wanted) {
    for (const events of traceEventsIn(file, wanted)) {
      const end = events.findIndex((event) => event instanceof TornTrace);
      yield end < 0 ? events : events.slice(0, end);
      if (end < 0) continue;
      const torn = events[end] as TornTrace;
      if (!torn.isMaybeWhole) onTorn?.(torn);
      return;
    }
  };

/** Merges sorted traces by true time. An error stands in for the events that are missing. */
export function* merged(
  files: readonly Generator<readonly (Traced | Error)[], void>[],
): Generator<Traced | Error, void> {
  const heads = files.map((file) => new Head(file));
  try {
    for (;;) {
      let first = heads[0];
      for (const head of heads) if (head.timeNs < first!.timeNs) first = head;
      if (first?.item === undefined) return;
      yield first.item;
      first.advance();
    }
  } finally {
    for (const file of files) file.return();
  }
}

/** The next event of one file. */
class Head {
  item: Traced | Error | undefined;
  timeNs = Number.NEGATIVE_INFINITY;
  readonly #file: Generator<readonly (Traced | Error)[], void>;
  #events: readonly (Traced | Error)[] = [];
  #index = -1;

  constructor(file: Generator<readonly (Traced | Error)[], void>) {
    this.#file = file;
    this.advance();
  }

  advance(): void {
    this.#index += 1;
    while (this.#index >= this.#events.length) {
      const { done, value } = this.#file.next();
      if (done === true) {
        this.item = undefined;
        this.timeNs = Number.POSITIVE_INFINITY;
        return;
      }
      this.#events = value;
      this.#index = 0;
    }
    const item = this.#events[this.#index]!;
    this.item = item;
    this.timeNs = item instanceof Error ? sinceNsOf(item) : item.timeNs;
  }
}

const sinceNsOf = (error: Error): number =>
  error instanceof TornTrace ? error.sinceNs : Number.NEGATIVE_INFINITY;
