/**
 * Finds clues about retried requests that took effect twice. A clue is a sentence that explains a
 * finding from the nodes' traces.
 */
import { clue, clueFinder, lastAt, nodesOf, only } from '../../../src/core/seams/clue.ts';

const executedTwice = clueFinder({
  name: 'executed-twice',
  reads: ['request-repeated', 'entry-applied', 'snapshot-durable', 'snapshot-installed', 'started'],
  *find(events) {
    const repeats = Map.groupBy(only(events, 'request-repeated'), ({ index }) => index);
    if (repeats.size === 0) return;
    const applied = Map.groupBy(only(events, 'entry-applied'), ({ index }) => index);
    const snapshots = only(events, 'snapshot-durable');
    const restores = only(events, 'started', 'snapshot-installed');
    // A skip is traced directly after its entry.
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
      // Where logs differ, an index does not identify a request.
      if (
        [index, first].some((entry) =>
          applied.get(entry)!.some(({ digest }) => digest !== original.digest),
        )
      )
        continue;
      const isRestored = (lastAt(restores, again)?.timeNs ?? 0) > original.timeNs;
      const hasSnapshot = snapshots.some(
        (each) => each.node === again.node && each.index >= first && each.index < index,
      );
      const others = skipped.filter(({ node }) => !executed.some((each) => each.node === node));
      const clauses = [
        `A retried request took effect twice, as entries ${first} and ${index}, on ${nodesOf(executed)}`,
      ];
      if (others.length > 0) {
        const asLeader = others.some(({ node }) => node === original.node)
          ? ` (${original.node} had committed the first as the leader)`
          : '';
        clauses.push(`${nodesOf(others)} recognised the retry${asLeader}`);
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
