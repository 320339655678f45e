/**
 * Judges the nodes' traces while they grow. It uses only invariants whose violation is certain from
 * the events so far.
 *
 * A node writes an event shortly after it happens, so an event is judged only when it is old enough
 * that no earlier one can still arrive. A node that was paused in between writes even later; from
 * that event on, its trace is ignored. Observed events are never out of order, because one
 * process stamps and writes those of all nodes.
 */
import { earlyInvariants } from '../../../checkers/early.ts';
import { startsDiscontinuity } from '../../../checkers/observed/discontinuities.ts';
import { openPass } from '../../../checkers/trace-pass.ts';
import type { Entry } from '../../core/history/entry.ts';
import { topologyOf } from '../../core/model/topology.ts';
import type { Traced, TraceEventName } from '../../core/model/trace.ts';
import { TraceReader } from '../../store/trace-events.ts';
import { tracePath } from '../../store/trace-ends.ts';
import { readTraces } from '../../store/traces.ts';
import { GrowingFile } from './growing-file.ts';
import type { LiveRequest, Violation } from './messages.ts';

export interface GrowingTraces extends Disposable {
  /** Judges the events up to this true time; returns new violations. */
  judge(untilNs: number): readonly Violation[];
  /** After a fault such as disk damage, only the final check can judge observed events. */
  noteEntry(entry: Entry): void;
}

export function growingTraces(request: LiveRequest): GrowingTraces {
  const { folder, checks } = request;
  const invariants = earlyInvariants(checks);
  const wanted = new Set<TraceEventName>(invariants.flatMap(({ reads }) => reads));
  const sources =
    invariants.length === 0 ? [] : topologyOf(request).nodes.map((node) => sourceOf(node));
  // The violations that were found and not yet returned.
  const violations: Violation[] = [];
  const trace = readTraces(folder, request);
  // `pass` feeds each event to all invariants, and calls back when one is decided. The outcome
  // `alone` means that the invariant needs a separate pass over the whole trace, so it is skipped.
  const pass = openPass(invariants, { trace, healedNs: () => undefined }, ({ name }, outcome) => {
    if (outcome === 'alone' || outcome instanceof Error || outcome.kind !== 'violated') return;
    violations.push({ checker: name, type: name, summary: outcome.summary });
  });
  // All events up to this time have been judged.
  let judgedNs = Number.NEGATIVE_INFINITY;
  let isContinuous = true;

  /**
   * The state of one node's trace. `waiting` has the events that are still too recent to judge.
   * `isLate` is set once an event arrives for a time that was already judged.
   */
  function sourceOf(node: string) {
    const file = new GrowingFile(tracePath(folder, node));
    return { file, reader: new TraceReader(node, wanted), waiting: [] as Traced[], isLate: false };
  }

  function receive(source: (typeof sources)[number], event: Traced | Error): void {
    if (event instanceof Error) pass.read(event);
    else if (event.timeNs <= judgedNs && event.seen === undefined) source.isLate = true;
    else if (!source.isLate) source.waiting.push(event);
  }

  return {
    noteEntry(entry) {
      if (startsDiscontinuity(entry)) isContinuous = false;
    },
    judge(untilNs) {
      const due: Traced[][] = [];
      for (const source of sources) {
        const { file, reader, waiting } = source;
        for (let lines; !reader.hasEnded && (lines = file.read()).length > 0;)
          for (const event of reader.read(lines)) receive(source, event);
        const firstLaterIndex = waiting.findIndex(({ timeNs }) => timeNs > untilNs);
        due.push(waiting.splice(0, firstLaterIndex < 0 ? waiting.length : firstLaterIndex));
      }
      judgedNs = untilNs;
      for (const event of due.flat().toSorted((a, b) => a.timeNs - b.timeNs))
        if (isContinuous || event.seen === undefined) pass.read(event);
      return violations.splice(0);
    },
    [Symbol.dispose]: () => sources.forEach(({ file }) => file[Symbol.dispose]()),
  };
}
