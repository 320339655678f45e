/** Clues about the state of the node that served a read. */
import { clue, clueFinder, lastAt, only } from '../../../src/core/seams/clue.ts';

const stateOfReader = clueFinder({
  name: 'state-of-reader',
  reads: ['entry-appended', 'suffix-cut', 'snapshot-installed', 'entry-applied'],
  *find(events, { type, calls }) {
    // These reads are served by a leader, whose role says more.
    if (/^(not-linearizable|counter|lost)/.test(type)) return;
    const applied = only(events, 'entry-applied', 'snapshot-installed');
    const appended = only(events, 'entry-appended');
    for (const read of calls.filter(({ f }) => f === 'read')) {
      const { client, node, fromNs, toNs } = read;
      const own = lastAt(applied, { node, timeNs: toNs });
      if (own === undefined) continue;
      const open = lastAt(appended, { node, timeNs: toNs });
      const cut = only(events, 'suffix-cut').find(
        (each) => each.node === node && each.timeNs > toNs,
      );
      const state = `At client ${client}'s read, ${node} had applied the log up to entry ${own.index}`;
      if (open && cut && cut.index > own.index && cut.index <= open.index)
        yield clue(
          `${state}, and held the uncommitted entries ${cut.index} to ${open.index}, which it later removed`,
          [open, `logged entry ${open.index}, later removed`],
        );
      const before = calls
        .filter((call) => call.client === client && call.toNs <= fromNs)
        .toSorted((a, b) => b.toNs - a.toNs)[0];
      const seen = before && lastAt(applied, { node: before.node, timeNs: before.toNs });
      if (before === undefined || seen === undefined) continue;
      const earlier = `the client's earlier ${before.f} at ${seen.node} (entry ${seen.index})`;
      if (seen.index > own.index)
        yield clue(`${state}, so it was behind ${earlier}`, [seen, `applied entry ${seen.index}`]);
      else if (read === calls[0]) yield clue(`${state}, so it was not behind ${earlier}`);
    }
  },
});

export const followerReadsClues = [stateOfReader];
