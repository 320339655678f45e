/**
 * Finds clues about retried requests that took effect twice. A clue is a sentence that explains a
 * finding from the nodes' traces.
 *
 * `find` gets the whole run's events of the types in `reads`, and the finding (a violation that a
 * checker reported). `only` filters events by type. `lastAt(events, x)` is the last event at the
 * node of `x`, up to the time of `x`. A clue's `[event, text]` pairs are drawn in the report.
 */
import { clue, clueFinder, lastAt, nodesOf, only } from '../../../src/core/seams/clue.ts';

/**
 * Reports a request that is in the log twice and was executed both times: on which nodes, which
 * nodes recognised the retry, and whether a snapshot lay in between.
 *
 * In a `request-repeated` event, `index` is the retry's entry and `first` the original's, or 0 if
 * that is unknown. `as` says whether the retry was `executed` or `skipped`.
 */
const executedTwice = clueFinder({
  name: 'executed-twice',
  reads: ['request-repeated', 'entry-applied', 'snapshot-durable', 'snapshot-installed', 'started'],
  *find(events) {
    const repeats = Map.groupBy(only(events, 'request-repeated'), ({ index }) => index);
    if (repeats.size === 0) return;
    const applied = Map.groupBy(only(events, 'entry-applied'), ({ index }) => index);
    const snapshots = only(events, 'snapshot-durable');
    const restores = only(events, 'started', 'snapshot-installed');
    // The applications of an entry that were not skipped. `number` counts a node's trace events,
    // and a skip is the event directly after the application.
    const executionsOf = (index: number) =>
      (applied.get(index) ?? []).filter(
        ({ node, number }) =>
          !repeats
            .get(index)!
            .some(
              (each) => each.as === 'skipped' && each.node === node && each.number === number + 1,
            ),
      );
    const alwaysSkipped = [...repeats.values()].filter(
      ([repeat]) => executionsOf(repeat!.index).length === 0,
    );
    // The smallest distance, in entries, between an original and a retry that was executed.
    const gapMin = only(events, 'request-repeated').reduce(
      (least, { as, index, first }) => (as === 'executed' ? Math.min(least, index - first) : least),
      Infinity,
    );
    for (const [index, repeatsOfEntry] of repeats) {
      const first = repeatsOfEntry.find((each) => each.first > 0)?.first;
      if (first === undefined) continue;
      const skipped = repeatsOfEntry.filter(({ as }) => as === 'skipped');
      const executed = executionsOf(index);
      const [again] = executed;
      const [original] = applied.get(first) ?? [];
      if (again === undefined || original === undefined) continue;
      // Skip the pair unless all nodes applied the same command at both indexes: where logs differ,
      // an index does not identify a request.
      if (
        [index, first].some((entry) =>
          applied.get(entry)!.some(({ digest }) => digest !== original.digest),
        )
      )
        continue;
      // Whether the node restarted or installed a snapshot between the two executions.
      const isRestored = (lastAt(restores, again)?.timeNs ?? 0) > original.timeNs;
      const hasSnapshot = snapshots.some(
        (each) => each.node === again.node && each.index >= first && each.index < index,
      );
      const recognisers = skipped.filter(
        ({ node }) => !executed.some((each) => each.node === node),
      );
      const clauses = [
        `A retried request took effect twice, as entries ${first} and ${index}, on ${nodesOf(executed)}`,
      ];
      if (recognisers.length > 0) {
        const asLeader = recognisers.some(({ node }) => node === original.node)
          ? ` (${original.node} had committed the first as the leader)`
          : '';
        clauses.push(`${nodesOf(recognisers)} recognised the retry${asLeader}`);
      }
      if (hasSnapshot)
        clauses.push(
          `${again.node} had ${isRestored ? 'restored its state from' : 'taken'} a snapshot in between`,
        );
      const gap =
        alwaysSkipped.length > 0 && gapMin < Infinity
          ? `, and the others came at least ${gapMin} entries after the first`
          : '';
      clauses.push(
        `of the run's ${repeats.size} repeated entries, ${alwaysSkipped.length} were skipped on every node${gap}`,
      );
      yield clue(
        clauses.join('; '),
        [original, `executed a request as entry ${first}`],
        [again, `executed its retry as entry ${index}`],
      );
    }
  },
});

export const idempotentReceiverClues = [executedTwice];
