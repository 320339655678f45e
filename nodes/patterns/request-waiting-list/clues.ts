/**
 * Finds clues about responses that did not wait for their own entry. A clue is a sentence that
 * explains a finding from the nodes' traces.
 */
import { clue, clueFinder, only } from '../../../src/core/seams/clue.ts';
import type { Traced } from '../../../src/core/model/trace.ts';

const earlyResponse = clueFinder({
  name: 'early-answer',
  reads: ['request-answered', 'entry-applied'],
  *find(events) {
    const applied = new Map<string, number>();
    const early = events.filter(({ event, node, index }) => {
      if (event === 'entry-applied') applied.set(node, index);
      return index > (applied.get(node) ?? Infinity);
    });
    const responses = only(events, 'request-answered').length;
    // A few are retries, which are completed by the entry of their first attempt.
    if (2 * early.length <= responses) return;
    for (const event of early)
      yield clue(
        `${event.node} responded to the request of entry ${event.index} before that entry was committed, as with ${early.length} of the run's ${responses} responses`,
        [event, `responded for the uncommitted entry ${event.index}`],
      );
  },
});

const responseForReplacedEntry = clueFinder({
  name: 'answer-for-replaced-entry',
  reads: ['request-answered', 'entry-applied', 'leader-elected'],
  *find(events) {
    const led = new Map<string, number>();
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
        if (entry?.index !== index || entry.generation <= (led.get(node) ?? Infinity)) continue;
        // A retry may have got the same index from the next leader, but not that leader's first.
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
