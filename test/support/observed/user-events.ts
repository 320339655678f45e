/** Adds to a demo's trace the events that only users' nodes print, derived from the others. */
import { observedInvariantsOf, patternNames } from '../../../nodes/patterns/registry.ts';
import type { NodeId } from '../../../src/core/model/ids.ts';
import type { Traced } from '../../../src/core/model/trace.ts';
import type { ObservedEvent } from '../../../src/core/seams/events.ts';
import { nsPerMs } from '../../../src/core/time.ts';

const promises = observedInvariantsOf(patternNames)
  .filter(({ needs }) => needs.promised)
  .map(({ name }): ObservedEvent => ({ event: 'invariant-promised', name }));

export function withUserEvents(events: readonly Traced[]): Traced[] {
  const voters = new Set(events.map(({ node }) => node)).size;
  const votes: Traced<'vote-granted'>[] = [];
  const lastEntries = new Map<NodeId, Traced<'entry-appended'>>();

  function* before(event: Traced): Iterable<ObservedEvent> {
    if (event.event !== 'leader-elected') return;
    const { node, generation } = event;
    const last = lastEntries.get(node);
    if (last !== undefined)
      yield {
        event: 'election-started',
        generation,
        lastIndex: last.index,
        lastGeneration: last.generation,
      };
    for (const vote of votes)
      if (vote.to === node && vote.generation === generation)
        yield { event: 'vote-received', generation, from: vote.node };
  }

  function* after(event: Traced): Iterable<ObservedEvent> {
    const clockMs = event.timeNs / nsPerMs;
    if (event.event === 'started')
      yield* [{ event: 'voters-counted', voters } as const, ...promises];
    if (event.event === 'lease-renewed')
      yield { event: 'lease-timer-set', lease: event.lease, durationMs: event.durationMs, clockMs };
    if (event.event === 'lease-expired')
      yield { event: 'lease-timer-fired', lease: event.lease, clockMs };
  }

  return events.flatMap((event) => {
    const { node, number, timeNs } = event;
    if (event.event === 'vote-granted') votes.push(event);
    if (event.event === 'entry-appended') lastEntries.set(node, event);
    if (['started', 'suffix-cut', 'snapshot-installed'].includes(event.event))
      lastEntries.delete(node);
    return Array.from([...before(event), event, ...after(event)], (each): Traced => ({
      ...each,
      node,
      number,
      timeNs,
    }));
  });
}
