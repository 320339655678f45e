/**
 * Locates a failure in its run's load: the times and keys of its evidence. `guesses.ts` uses them
 * to cut the run down.
 */
import { z } from 'zod';
import { type Key, phaseProcess, type RecordedHistory } from '../../core/history/entry.ts';
import { actionFindings } from '../../core/findings/sequence.ts';
import { type Finding, lastEntryOf } from '../../core/findings/verdict.ts';

export interface Evidence {
  /**
   * The times of the finding's operations and trace events since the load began, ascending. May be
   * empty.
   */
  readonly timesNs: readonly number[];
  readonly keys: ReadonlySet<Key>;
  /** True if the failure shows only after the load, when `once` and `invariants` are checked. */
  readonly isInspected?: boolean;
}

const traced = z.object({ events: z.array(z.object({ timeNs: z.number() })) });

/** Uses the finding whose operations end first. */
export function evidenceOf(findings: readonly Finding[], history: RecordedHistory): Evidence {
  const [finding] = findings.toSorted((a, b) => lastEntryOf(a) - lastEntryOf(b));
  const indexes = new Set(finding?.entries);
  const events = traced.safeParse(finding?.details).data?.events ?? [];
  const timesNs = events.map(({ timeNs }) => timeNs - history.header.originNs);
  const keys = new Set<Key>();
  let loadNs = 0;
  for (const { index, process, f, key, timeNs } of history.entries) {
    if (process === phaseProcess && f === 'load') loadNs = timeNs;
    if (!indexes.has(index)) continue;
    timesNs.push(timeNs);
    if (key !== undefined) keys.add(key);
  }
  const inLoad = timesNs.map((ns) => Math.max(0, ns - loadNs)).toSorted((a, b) => a - b);
  const { type = '' } = finding ?? {};
  const isInspected = actionFindings.has(type) && type !== 'assertion-failed';
  return { timesNs: inLoad, keys, ...(isInspected && { isInspected }) };
}
