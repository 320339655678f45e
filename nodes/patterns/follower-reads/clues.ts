/**
 * Finds clues about how far the node that served a read had applied its log. A clue is a sentence
 * that explains a finding from the nodes' traces.
 *
 * `find` gets the whole run's events of the types in `reads`, and the finding (a violation that a
 * checker reported). Its `calls` are client operations, each with its function `f`. `only` filters
 * events by type. `lastAt(events, x)` is the last event at the node of `x`, up to the time of `x`.
 * A clue's `[event, text]` pairs are drawn in the report.
 */
import { clue, clueFinder, lastAt, only } from '../../../src/core/seams/clue.ts';

/**
 * For each read of the finding, reports how far its node had applied the log, whether the node held
 * entries that were never committed, and whether it was behind the client's previous call.
 */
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
      // The later cut removed entries that, at the read, were in the log but not yet applied.
      if (lastAppended && cut && cut.index > lastApplied.index && cut.index <= lastAppended.index)
        yield clue(
          `${state}, and held the uncommitted entries ${cut.index} to ${lastAppended.index}, which it later removed`,
          [lastAppended, `logged entry ${lastAppended.index}, later removed`],
        );
      const previousCall = calls
        .filter((call) => call.client === client && call.toNs <= fromNs)
        .toSorted((a, b) => b.toNs - a.toNs)[0];
      // How far the node of the client's previous call had applied the log at that call.
      const seen =
        previousCall && lastAt(applied, { node: previousCall.node, timeNs: previousCall.toNs });
      if (previousCall === undefined || seen === undefined) continue;
      const earlier = `the client's earlier ${previousCall.f} at ${seen.node} (entry ${seen.index})`;
      if (seen.index > lastApplied.index)
        yield clue(`${state}, so it was behind ${earlier}`, [seen, `applied entry ${seen.index}`]);
      // The first call is the one that showed the violation.
      else if (read === calls[0]) yield clue(`${state}, so it was not behind ${earlier}`);
    }
  },
});

export const followerReadsClues = [stateOfReader];
