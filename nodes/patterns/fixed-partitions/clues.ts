/**
 * Finds clues about a key whose partition moved. A clue is a sentence that explains a finding from
 * the nodes' traces.
 *
 * `find` gets the whole run's events of the types in `reads`, and the finding (a violation that a
 * checker reported). Its `calls` are client operations, each with its function `f`. `only` filters
 * events by type. `lastAt(events, x)` is the last event at the node of `x`, up to the time of `x`.
 * `offsetText(a, b)` describes time `a` relative to `b`, as in "35 ms before". A clue's `[event,
 * text]` pairs are drawn in the report.
 */
import { offsetText } from '../../../src/core/text/duration.ts';
import { clue, clueFinder, lastAt, only } from '../../../src/core/seams/clue.ts';

/**
 * Reports each handover of the partition of the finding's key: when it began relative to the
 * finding's calls, whether the old owner still used the key afterwards, and which node served it
 * next.
 */
const movedKey = clueFinder({
  name: 'moved-key',
  reads: ['key-used', 'reassigned'],
  *find(events, { key, calls, toNs }) {
    const uses = only(events, 'key-used').filter((use) => use.key === key);
    const moves = only(events, 'reassigned');
    for (const move of moves) {
      const { node, partition, timeNs } = move;
      const usesByOldOwner = uses.filter((use) => use.node === node && use.partition === partition);
      const useByNextOwner = uses.find((use) => use.timeNs > timeNs && use.node !== node);
      // Only a move that this node began as the key's owner, and after which another node served
      // it.
      if (move.as !== 'owner' || usesByOldOwner.length === 0 || useByNextOwner === undefined)
        continue;
      const callInProgress = calls.find((call) => call.fromNs <= timeNs && timeNs <= call.toNs);
      const laterCall = calls.findLast(
        (call) => call.fromNs > timeNs && call.fromNs < useByNextOwner.timeNs,
      );
      // The move is dated by a call during it, else by a later call, else by the finding's end.
      const when = callInProgress
        ? `, while client ${callInProgress.client}'s ${callInProgress.f} was in progress`
        : laterCall
          ? `, ${offsetText(timeNs, laterCall.fromNs)} client ${laterCall.client}'s ${laterCall.f} began`
          : ` ${offsetText(timeNs, toNs)}`;
      const movedBack = moves.find(
        (each) =>
          each.node === node &&
          each.partition === partition &&
          each.as === 'receiver' &&
          each.timeNs > timeNs,
      );
      // Skip the move if the partition came back first, or the key's next use was in another one.
      if (movedBack !== undefined && movedBack.timeNs < useByNextOwner.timeNs) continue;
      if (useByNextOwner.partition !== partition) continue;
      const lastUseByOldOwner = lastAt(usesByOldOwner, { node, timeNs: useByNextOwner.timeNs });
      const lateUse =
        lastUseByOldOwner && lastUseByOldOwner.timeNs > timeNs
          ? `; ${node} still accepted work on the key ${offsetText(lastUseByOldOwner.timeNs, timeNs)} that`
          : '';
      yield clue(
        `${node} began to hand over the partition of ${key}${when}${lateUse}; ${useByNextOwner.node} served the key next`,
        [move, `began to hand over ${key}`],
      );
    }
  },
});

export const fixedPartitionsClues = [movedKey];
