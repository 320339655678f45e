/** Where in the load of a run its failure first showed. */
import { z } from 'zod';
import { type Key, phaseProcess, type RecordedHistory } from '../../core/history/entry.ts';
import { actionFindings } from '../../core/findings/sequence.ts';
import { type Finding, lastEntryOf } from '../../core/findings/verdict.ts';

export interface Evidence {
  /** Of its operations and trace events, since the load began; ascending, and possibly none. */
  readonly timesNs: readonly number[];
  readonly keys: ReadonlySet<Key>;
  /** It shows only after the load, when `once` and `invariants` are called. */
  readonly isInspected?: boolean;
}

const traced = z.object({ events: z.array(z.object({ timeNs: z.number() })) });

/** Of the finding whose operations end first. */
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
