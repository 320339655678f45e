/**
 * Finds clues about how entries were committed, kept and removed. A clue is a sentence that
 * explains a finding from the nodes' traces.
 */
import { offsetText } from '../../../src/core/text/duration.ts';
import { clue, clueFinder, lastAt, only } from '../../../src/core/seams/clue.ts';
import { logChanges, TracedLogs } from '../write-ahead-log/traced-logs.ts';

/**
 * Reports a leader that committed an entry of an older generation directly, which is unsafe.
 * `TracedLogs` reconstructs the nodes' logs from the events in `logChanges`.
 */
const olderEntryCommitted = clueFinder({
  name: 'older-entry-committed',
  reads: [...logChanges, 'high-water-mark-moved'],
  *find(events) {
    const logs = new TracedLogs();
    let highestMark = 0;
    for (const event of events) {
      logs.note(event);
      if (event.event !== 'high-water-mark-moved' || event.mark <= highestMark) continue;
      const { node, mark, generation } = event;
      highestMark = mark;
      const entryGeneration = logs.generationAt(node, mark) ?? generation;
      if (entryGeneration < generation)
        yield clue(
          `In generation ${generation}, ${node} committed entry ${mark} of the older generation ${entryGeneration}, before any entry of its own generation`,
          [event, `committed entry ${mark} of generation ${entryGeneration}`],
        );
    }
  },
});

/**
 * When two nodes applied different entries at one index: reports how the node with the entry of the
 * older generation came to have it.
 */
const differentEntries = clueFinder({
  name: 'different-entries',
  reads: ['leader-followed', 'leader-elected', 'entry-appended', 'generation-entered'],
  *find(events, { evidence }) {
    const [older, newer] = only(evidence, 'entry-applied').toSorted(
      (a, b) => a.generation - b.generation,
    );
    if (older === undefined || newer === undefined) return;
    // For that node: its role when it applied the entry, when it wrote the entry, and the
    // generation that it was in then.
    const role = lastAt(only(events, 'leader-followed', 'leader-elected'), older);
    const written = lastAt(
      only(events, 'entry-appended').filter(({ index }) => index === older.index),
      older,
    );
    const entered = written && lastAt(only(events, 'generation-entered'), written);
    if (older.generation === newer.generation)
      yield clue('Both entries have the same index and generation, but their contents differ');
    else if (written && entered && entered.generation >= newer.generation)
      yield clue(
        `${older.node} wrote its entry of generation ${older.generation} only ${offsetText(written.timeNs, entered.timeNs)} it had entered generation ${entered.generation}`,
        [written, `wrote entry ${older.index} of generation ${older.generation}`],
      );
    else if (role?.event === 'leader-followed' && role.generation >= newer.generation)
      yield clue(
        `${older.node} still had its entry of generation ${older.generation}, and applied it as a follower of ${role.leader}, the leader of generation ${role.generation}`,
        [role, `began to follow ${role.leader}`],
      );
  },
});

/** Reports a follower that removed an entry although its leader had the same one. */
const needlessCut = clueFinder({
  name: 'needless-cut',
  reads: [...logChanges, 'leader-followed', 'high-water-mark-moved'],
  *find(events, { evidence }) {
    const [cut] = only(evidence, 'suffix-cut');
    const followed = cut && lastAt(only(events, 'leader-followed'), cut);
    if (cut === undefined || followed === undefined) return;
    const logs = new TracedLogs();
    for (const event of events) if (event.timeNs < cut.timeNs) logs.note(event);
    const generation = logs.generationAt(cut.node, cut.index);
    if (generation === undefined || generation !== logs.generationAt(followed.leader, cut.index))
      return;
    const mark = lastAt(only(events, 'high-water-mark-moved'), cut)?.mark;
    const where = mark === cut.index - 1 ? ' back to its own high-water mark' : '';
    yield clue(
      `${cut.node} cut its log${where} ${offsetText(cut.timeNs, followed.timeNs)} it began to follow ${followed.leader}, which had the same entry`,
      [followed, `began to follow ${followed.leader}`],
    );
  },
});

export const highWaterMarkClues = [olderEntryCommitted, differentEntries, needlessCut];
