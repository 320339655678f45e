/** The trace events that a finding cites, and the wording that all outputs share for them. */
import { fields } from '../data/fields.ts';
import type { Seen, Traced } from '../model/trace.ts';
import type { Finding } from './verdict.ts';

const evidenceMax = 20;

/** The events of a broken invariant. The details of a user's finding may be anything. */
export function tracedEvidence({ details }: Pick<Finding, 'details'>): Traced[] {
  const { events } = fields(details);
  if (!Array.isArray(events)) return [];
  return (events as (Partial<Traced> | null)[])
    .filter((event): event is Traced => typeof event?.timeNs === 'number')
    .slice(-evidenceMax);
}

/** The true time of the last event, for a violation whose only evidence is events of traces. */
export function brokenAtNs(finding: Finding): number | undefined {
  if (finding.kind === 'note' || finding.entries.length > 0) return undefined;
  const times = tracedEvidence(finding).map(({ timeNs }) => timeNs);
  return times.length === 0 ? undefined : Math.max(...times);
}

/** The event without its stamp, and with its shard if it has one. */
export function ownFieldsOf(traced: Traced): Record<string, unknown> {
  const { node: _node, number: _number, timeNs: _timeNs, event: _event, seen, ...own } = traced;
  const shard = /\/(.*)/s.exec(seen?.group ?? '')?.[1];
  return shard === undefined ? own : { ...own, shard };
}

/** `status`, `stderr line 12`, `JSON in stdout line 3`. */
export function sourceText({ source, stream, line }: Seen): string {
  if (source === 'status' || source === 'dsp') return source;
  const position = line === undefined ? stream : `${stream} line ${line}`;
  return source === 'json' ? `JSON in ${position}` : position;
}
