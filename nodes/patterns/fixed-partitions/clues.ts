/** Clues about a key whose partition moved. */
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
      const own = uses.filter((use) => use.node === node && use.partition === partition);
      const next = uses.find((use) => use.timeNs > timeNs && use.node !== node);
      if (move.as !== 'owner' || own.length === 0 || next === undefined) continue;
      const open = calls.find((call) => call.fromNs <= timeNs && timeNs <= call.toNs);
      const later = calls.findLast((call) => call.fromNs > timeNs && call.fromNs < next.timeNs);
      const when = open
        ? `, while client ${open.client}'s ${open.f} was in progress`
        : later
          ? `, ${offsetText(timeNs, later.fromNs)} client ${later.client}'s ${later.f} began`
          : ` ${offsetText(timeNs, toNs)}`;
      const back = moves.find(
        (each) =>
          each.node === node &&
          each.partition === partition &&
          each.as === 'receiver' &&
          each.timeNs > timeNs,
      );
      if (back !== undefined && back.timeNs < next.timeNs) continue;
      if (next.partition !== partition) continue;
      const last = lastAt(own, { node, timeNs: next.timeNs });
      const still =
        last && last.timeNs > timeNs
          ? `; ${node} still accepted work on the key ${offsetText(last.timeNs, timeNs)} that`
          : '';
      yield clue(
        `${node} began to hand over the partition of ${key}${when}${still}; ${next.node} served the key next`,
        [move, `began to hand over ${key}`],
      );
    }
  },
});

export const fixedPartitionsClues = [movedKey];
