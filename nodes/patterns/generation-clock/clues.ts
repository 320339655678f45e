/**
 * Finds clues about whether a generation that went back was taken from the node's log. A clue is a
 * sentence that explains a finding from the nodes' traces.
 *
 * `find` gets the whole run's events of the types in `reads`, and the finding (a violation that a
 * checker reported). Its `evidence` is the events that broke an invariant. `only` filters events by
 * type.
 */
import { clue, clueFinder, only } from '../../../src/core/seams/clue.ts';
import { logChanges, TracedLogs } from '../write-ahead-log/traced-logs.ts';

/**
 * When a node's generation went back: reports if it went back exactly to that of its last log
 * entry. `TracedLogs` reconstructs the nodes' logs from the events in `logChanges`.
 */
const generationOfLog = clueFinder({
  name: 'generation-of-log',
  reads: [...logChanges],
  *find(events, { type, evidence }) {
    // The evidence is two events: the higher generation, and then the lower one.
    const [later] = only(evidence.slice(1), 'generation-entered');
    if (type !== 'generation-never-goes-back' || later === undefined) return;
    const logs = new TracedLogs();
    for (const event of events) if (event.timeNs <= later.timeNs) logs.note(event);
    if (later.generation > 0 && logs.endOf(later.node).generation === later.generation)
      yield clue(
        `Generation ${later.generation} is that of the last entry in the log of ${later.node}`,
      );
  },
});

export const generationClockClues = [generationOfLog];
