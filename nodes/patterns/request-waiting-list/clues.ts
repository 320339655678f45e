/**
 * Finds clues about responses that did not wait for their own entry. A clue is a sentence that
 * explains a finding from the nodes' traces.
 *
 * `find` gets the whole run's events of the types in `reads`, and the finding (a violation that a
 * checker reported). `only` filters events by type. A clue's `[event, text]` pairs are drawn in the
 * report.
 */
import { clue, clueFinder, only } from '../../../src/core/seams/clue.ts';
import type { Traced } from '../../../src/core/model/trace.ts';

/** Reports responses that a node sent before it had applied their entries. */
const earlyResponse = clueFinder({
  name: 'early-answer',
  reads: ['request-answered', 'entry-applied'],
  *find(events) {
    /** By node, the index of its last applied entry. */
    const applied = new Map<string, number>();
    // One pass in time order, which updates `applied` and keeps the responses that are ahead of it.
    const early = events.filter(({ event, node, index }) => {
      if (event === 'entry-applied') applied.set(node, index);
      return index > (applied.get(node) ?? Infinity);
    });
    const responses = only(events, 'request-answered').length;
    // Report them only if most responses are early. A few always seem so: a retry is completed by
    // the earlier entry of its first attempt.
    if (2 * early.length <= responses) return;
    for (const event of early)
      yield clue(
        `${event.node} responded to the request of entry ${event.index} before that entry was committed, as with ${early.length} of the run's ${responses} responses`,
        [event, `responded for the uncommitted entry ${event.index}`],
      );
  },
});

/**
 * Reports a former leader that responded to a request when it applied a later leader's entry at
 * that request's index.
 */
const responseForReplacedEntry = clueFinder({
  name: 'answer-for-replaced-entry',
  reads: ['request-answered', 'entry-applied', 'leader-elected'],
  *find(events) {
    /** By node, the last generation that it led. */
    const led = new Map<string, number>();
    /** By node, its last applied entry. */
    const applied = new Map<string, Traced<'entry-applied'>>();
    const responses = Map.groupBy(only(events, 'request-answered'), ({ index }) => index);
    const byGeneration = Map.groupBy(only(events, 'entry-applied'), ({ generation }) => generation);
    for (const event of events) {
      const { node } = event;
      if (event.event === 'leader-elected') led.set(node, event.generation);
      else if (event.event === 'entry-applied') applied.set(node, event);
      else {
        const { index, request } = event;
        const entry = applied.get(node);
        // Only a response that follows an entry of a newer generation than the node's own.
        if (entry?.index !== index || entry.generation <= (led.get(node) ?? Infinity)) continue;
        // The entry could be a retry of the same request, which would be correct. That is ruled out
        // if it is the new leader's first entry, which has no request, or if another request got a
        // response for this index.
        const isFirst = byGeneration.get(entry.generation)![0]!.index === index;
        if (isFirst || responses.get(index)!.some((other) => other.request !== request))
          yield clue(
            `${node}, last the leader in generation ${led.get(node)}, responded to the request that it had put at index ${index} when it applied another leader's entry there, of generation ${entry.generation}`,
            [event, `responded for the replaced entry ${index}`],
          );
      }
    }
  },
});

export const requestWaitingListClues = [earlyResponse, responseForReplacedEntry];
