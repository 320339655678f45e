/** Clues about retried requests that took effect twice. */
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
    const harmless = [...repeats.values()].filter(([one]) => executionsOf(one!.index).length === 0);
    const gapMin = only(events, 'request-repeated').reduce(
      (least, { as, index, first }) => (as === 'executed' ? Math.min(least, index - first) : least),
      Infinity,
    );
    for (const [index, all] of repeats) {
      const first = all.find((each) => each.first > 0)?.first;
      if (first === undefined) continue;
      const skipped = all.filter(({ as }) => as === 'skipped');
      const executed = executionsOf(index);
      const [again] = executed;
      const [original] = applied.get(first) ?? [];
      if (again === undefined || original === undefined) continue;
      // Where logs differ, an index does not identify a request.
      if (
        [index, first].some((at) =>
          applied.get(at)!.some(({ digest }) => digest !== original.digest),
        )
      )
        continue;
      const isRestored = (lastAt(restores, again)?.timeNs ?? 0) > original.timeNs;
      const hasSnapshot = snapshots.some(
        (each) => each.node === again.node && each.index >= first && each.index < index,
      );
      const others = skipped.filter(({ node }) => !executed.some((each) => each.node === node));
      yield clue(
        [
          `A retried request took effect twice, as entries ${first} and ${index}, on ${nodesOf(executed)}`,
          ...(others.length > 0
            ? [
                `${nodesOf(others)} recognised the retry${others.some(({ node }) => node === original.node) ? ` (${original.node} had committed the first as the leader)` : ''}`,
              ]
            : []),
          ...(hasSnapshot
            ? [
                `${again.node} had ${isRestored ? 'restored its state from' : 'taken'} a snapshot in between`,
              ]
            : []),
          `of the run's ${repeats.size} repeated entries, ${harmless.length} were skipped on every node${harmless.length > 0 && gapMin < Infinity ? `, and the others came at least ${gapMin} entries after the first` : ''}`,
        ].join('; '),
        [original, `executed a request as entry ${first}`],
        [again, `executed its retry as entry ${index}`],
      );
    }
  },
});

export const idempotentReceiverClues = [executedTwice];
