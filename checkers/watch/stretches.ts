/**
 * Checks one stretch of a watch (a run of responses that certainly follow one another). Its events
 * must be in order, without duplicates or gaps, with each revision in a single response.
 */
import { firstWhere } from '../../src/core/data/sorted.ts';
import type { Finding } from '../../src/core/findings/verdict.ts';
import { violation, withStory } from '../claims/findings.ts';
import type { Meter } from '../meter.ts';
import type { KnownEvents } from './events.ts';
import type { Stretch } from './responses.ts';

/** Violations within the stretch, independent of other watches. */
export function disorderIn({ watch, from, events }: Stretch): Finding[] {
  const seen = new Set<string>();
  return events.flatMap((event, i) => {
    const { revision, key, operation } = event;
    const before = events[i - 1];
    const name = JSON.stringify([revision, key]);
    const isRepeated = seen.has(name);
    seen.add(name);
    const where = `watch ${watch} has revision ${revision}`;
    if (from !== undefined && revision < from)
      return [violation('event-before-start', `${where}, though it began at ${from}`, [operation])];
    if (isRepeated)
      return [violation('repeated-event', `${where} of ${key} more than once`, [operation])];
    if (before === undefined || revision > before.revision) return [];
    const evidence = [operation, before.operation];
    if (revision < before.revision)
      return [violation('unordered-event', `${where} after ${before.revision}`, evidence)];
    return before.operation === operation
      ? []
      : [violation('split-revision', `${where} in two responses`, evidence)];
  });
}

/**
 * Reports each event that the stretch lacks between its first and its last revision. `known` has
 * the events from acknowledged writes and from all watches, and `knownRevisions` its keys in
 * ascending order.
 */
export function gapsIn(
  stretch: Stretch,
  known: KnownEvents,
  knownRevisions: readonly number[],
  meter: Meter,
): Finding[] {
  const { watch, from, events } = stretch;
  const [first] = events;
  if (first === undefined) return [];
  const revisions = events.map(({ revision }) => revision);
  const begin = from ?? first.revision;
  const end = revisions.reduce((a, b) => Math.max(a, b));
  const seen = new Set(events.map(({ revision, key }) => JSON.stringify([revision, key])));
  const findings: Finding[] = [];
  const indexOf = (revision: number): number =>
    firstWhere(0, knownRevisions.length, (i) => knownRevisions[i]! >= revision);
  for (const revision of knownRevisions.slice(indexOf(begin), indexOf(end + 1))) {
    for (const { key, value, operation } of known.get(revision)!.values()) {
      meter.step();
      if (stretch.key !== undefined && stretch.key !== key) continue;
      if (seen.has(JSON.stringify([revision, key]))) continue;
      const after = events.find((event) => event.revision >= revision)!;
      const summary = `watch ${watch} goes from ${begin} to ${end} but misses revision ${revision} of ${key}`;
      const story = `The missing event is ${value === 'null' ? 'a deletion' : 'a write'}${revision < first.revision ? `; the watch asked to resume at revision ${begin}, and its first event has ${first.revision}` : ''}.`;
      findings.push(
        withStory(violation('missing-event', summary, [after.operation, operation]), story),
      );
    }
  }
  return findings;
}
