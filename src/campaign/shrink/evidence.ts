/**
 * Locates a failure in its run's load: the times and keys of its evidence. `guesses.ts` uses them
 * to cut the run down.
 */
import { z } from 'zod';
import { type Key, phaseProcess, type RecordedHistory } from '../../core/history/entry.ts';
import { actionFindings } from '../../core/findings/sequence.ts';
import { type Finding, lastEntryOf } from '../../core/findings/verdict.ts';

export interface FailureEvidence {
  /**
   * The times of the finding's operations and trace events since the load began, ascending. May be
   * empty.
   */
  readonly timesNs: readonly number[];
  readonly keys: ReadonlySet<Key>;
  /**
   * True if the failure shows only in the inspection after the load, which checks the user's `once`
   * rules and `invariants`.
   */
  readonly isInspected?: boolean;
}

/** The details of a finding that lists events from the nodes' traces. */
const tracedDetailsSchema = z.object({ events: z.array(z.object({ timeNs: z.number() })) });

/** Returns the evidence of one of the findings: the one whose operations end first. */
export function locateFailure(
  findings: readonly Finding[],
  history: RecordedHistory,
): FailureEvidence {
  const [finding] = findings.toSorted((a, b) => lastEntryOf(a) - lastEntryOf(b));
  const indexes = new Set(finding?.entries);
  const events = tracedDetailsSchema.safeParse(finding?.details).data?.events ?? [];
  const timesNs = events.map(({ timeNs }) => timeNs - history.header.originNs);
  const keys = new Set<Key>();
  let loadStartNs = 0;
  for (const { index, process, f, key, timeNs } of history.entries) {
    if (process === phaseProcess && f === 'load') loadStartNs = timeNs;
    if (!indexes.has(index)) continue;
    timesNs.push(timeNs);
    if (key !== undefined) keys.add(key);
  }
  const inLoad = timesNs.map((ns) => Math.max(0, ns - loadStartNs)).toSorted((a, b) => a - b);
  const { type = '' } = finding ?? {};
  // Of the findings about actions, only a failed assertion occurs during the load itself.
  const isInspected = actionFindings.has(type) && type !== 'assertion-failed';
  return { timesNs: inLoad, keys, ...(isInspected && { isInspected }) };
}
