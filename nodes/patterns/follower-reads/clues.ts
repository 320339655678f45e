/**
 * Finds clues about how far the node that served a read had applied its log. A clue is a sentence
 * that explains a finding from the nodes' traces.
 */
import { clue, clueFinder, lastAt, only } from '../../../src/core/seams/clue.ts';

const stateOfReader = clueFinder({
  name: 'state-of-reader',
  reads: ['entry-appended', 'suffix-cut', 'snapshot-installed', 'entry-applied'],
  *find(events, { type, calls }) {
    // These findings concern reads from a leader, which the clues about leadership explain better.
    if (/^(not-linearizable|counter|lost)/.test(type)) return;
    const applied = only(events, 'entry-applied', 'snapshot-installed');
    const appended = only(events, 'entry-appended');
    for (const read of calls.filter(({ f }) => f === 'read')) {
      const { client, node, fromNs, toNs } = read;
      const lastApplied = lastAt(applied, { node, timeNs: toNs });
      if (lastApplied === undefined) continue;
      const lastAppended = lastAt(appended, { node, timeNs: toNs });
      const cut = only(events, 'suffix-cut').find(
        (each) => each.node === node && each.timeNs > toNs,
      );
      const state = `At client ${client}'s read, ${node} had applied the log up to entry ${lastApplied.index}`;
      if (lastAppended && cut && cut.index > lastApplied.index && cut.index <= lastAppended.index)
        yield clue(
          `${state}, and held the uncommitted entries ${cut.index} to ${lastAppended.index}, which it later removed`,
          [lastAppended, `logged entry ${lastAppended.index}, later removed`],
        );
      const previousCall = calls
        .filter((call) => call.client === client && call.toNs <= fromNs)
        .toSorted((a, b) => b.toNs - a.toNs)[0];
      const seen =
        previousCall && lastAt(applied, { node: previousCall.node, timeNs: previousCall.toNs });
      if (previousCall === undefined || seen === undefined) continue;
      const earlier = `the client's earlier ${previousCall.f} at ${seen.node} (entry ${seen.index})`;
      if (seen.index > lastApplied.index)
        yield clue(`${state}, so it was behind ${earlier}`, [seen, `applied entry ${seen.index}`]);
      else if (read === calls[0]) yield clue(`${state}, so it was not behind ${earlier}`);
    }
  },
});

export const followerReadsClues = [stateOfReader];
