/**
 * Finds clues about a key whose partition moved. A clue is a sentence that explains a finding from
 * the nodes' traces.
 */
import { offsetText } from '../../../src/core/text/duration.ts';
import { clue, clueFinder, lastAt, only } from '../../../src/core/seams/clue.ts';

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
      if (move.as !== 'owner' || usesByOldOwner.length === 0 || useByNextOwner === undefined)
        continue;
      const callInProgress = calls.find((call) => call.fromNs <= timeNs && timeNs <= call.toNs);
      const laterCall = calls.findLast(
        (call) => call.fromNs > timeNs && call.fromNs < useByNextOwner.timeNs,
      );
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
      if (movedBack !== undefined && movedBack.timeNs < useByNextOwner.timeNs) continue;
      if (useByNextOwner.partition !== partition) continue;
      const last = lastAt(usesByOldOwner, { node, timeNs: useByNextOwner.timeNs });
      const lateUse =
        last && last.timeNs > timeNs
          ? `; ${node} still accepted work on the key ${offsetText(last.timeNs, timeNs)} that`
          : '';
      yield clue(
        `${node} began to hand over the partition of ${key}${when}${lateUse}; ${useByNextOwner.node} served the key next`,
        [move, `began to hand over ${key}`],
      );
    }
  },
});

export const fixedPartitionsClues = [movedKey];
