/**
 * Finds clues about what nodes found on their disks when they restarted. A clue is a sentence that
 * explains a finding from the nodes' traces.
 */
import { offsetText } from '../../../src/core/text/duration.ts';
import {
  aboutRestart,
  clue,
  clueFinder,
  lastAt,
  only,
  type TracedClue,
} from '../../../src/core/seams/clue.ts';
import { logChanges, TracedLogs } from './traced-logs.ts';
import type { Traced } from '../../../src/core/model/trace.ts';

/**
 * Reports a node that restarted without entries that it had reported as on disk. `TracedLogs`
 * reconstructs the nodes' logs from the events in `logChanges`.
 */
const shortenedLog = clueFinder({
  name: 'shortened-log',
  reads: [...logChanges, 'segment-begun'],
  *find(events) {
    const logs = new TracedLogs();
    const segments = only(events, 'segment-begun');
    for (const event of events) {
      const reportedEnd = logs.endOf(event.node).index;
      logs.note(event);
      if (event.event !== 'log-opened' || event.last >= reportedEnd) continue;
      const { node, last, timeNs } = event;
      const log = last === 0 ? 'an empty log' : `a log that ends at entry ${last}`;
      const beginsAtSegment =
        last > 0 &&
        segments.some(
          (each) => each.node === node && each.first === last + 1 && each.timeNs < timeNs,
        );
      yield aboutRestart(
        clue(
          [
            `${node} restarted with ${log}, though it had reported entries up to ${reportedEnd} as on disk`,
            ...(beginsAtSegment ? ['the loss begins exactly with a new segment file'] : []),
          ].join('; '),
          [event, `restarted without entries ${last + 1} to ${reportedEnd}`],
        ),
      );
    }
  },
});

/** Reports a node that removed its whole log right after a restart. */
const emptiedLog = clueFinder({
  name: 'emptied-log',
  reads: ['log-opened', 'leader-followed', 'vote-granted'],
  *find(events, { evidence }) {
    const [cut] = only(evidence, 'suffix-cut');
    const opened = cut && lastAt(events, cut);
    // Only a cut of all entries, with no leader followed and no vote since the log was opened.
    if (cut === undefined || opened?.event !== 'log-opened' || cut.index > opened.first) return;
    const next = events.find(({ node, timeNs }) => node === cut.node && timeNs > cut.timeNs);
    const rejoined =
      next && next.event !== 'log-opened' ? ', and then took part as an ordinary member' : '';
    yield aboutRestart(
      clue(
        `${cut.node} restarted, dropped its whole log (entries ${opened.first} to ${opened.last}) before it heard from any leader${rejoined}`,
        [opened, 'restarted'],
      ),
    );
  },
});

/** For an unexpected exit: reports why the node refused to start or to continue. */
const refusal = clueFinder({
  name: 'refusal',
  reads: ['refused', 'started', 'entry-appended'],
  *find(events, { type, summary }) {
    if (type !== 'unexpected-exit') return;
    const starts = only(events, 'started');
    const appends = only(events, 'entry-appended');
    for (const event of only(events, 'refused')) {
      if (!summary.includes(` ${event.node} `)) continue;
      const start = lastAt(starts, event);
      const append = lastAt(appends, event);
      const when = start
        ? ` ${offsetText(event.timeNs, start.timeNs)} its start number ${start.incarnation}`
        : '';
      const reported = append ? `; it had reported entries up to ${append.index} as on disk` : '';
      yield clue(
        `${event.node} gave up${when}: ${event.reason}${reported}`,
        ...(append ? [[append, `reported entry ${append.index} as on disk`] as const] : []),
        [event, 'gave up'],
      );
    }
  },
});

/**
 * Reports that a node of the evidence had restarted before its event. `incarnation` counts starts.
 */
const restart = clueFinder({
  name: 'restart',
  acceptsObserved: true,
  reads: ['started'],
  *find(events, { evidence }) {
    const restarts = events.filter(({ incarnation }) => incarnation > 1);
    for (const event of evidence.toReversed()) {
      if (event.seen) {
        yield* observedRestart(event, evidence, events);
        continue;
      }
      const start = lastAt(restarts, event);
      if (start === undefined) continue;
      const when =
        start.timeNs > evidence[0]!.timeNs ? 'in between' : offsetText(start.timeNs, event.timeNs);
      yield clue(`${start.node} had restarted ${when}`, [start, 'restarted']);
    }
  },
});

/** Compares the numbers of starts, because a line may be read after its node has restarted. */
function observedRestart(
  { node, seen }: Traced,
  evidence: readonly Traced[],
  starts: readonly Traced[],
): TracedClue[] {
  const start = starts.find((each) => each.node === node && each.seen?.start === seen!.start);
  const hasEarlierEvent = evidence.some(
    (each) => each.node === node && each.seen !== undefined && each.seen.start < seen!.start,
  );
  return start && hasEarlierEvent
    ? [clue(`${node} had restarted in between`, [start, 'restarted'])]
    : [];
}

export const writeAheadLogClues = [shortenedLog, emptiedLog, refusal, restart];
