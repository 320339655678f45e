/**
 * The `revisions` checker, for a store that gives each write the next revision. The revisions are
 * the order of the writes, so linearizability needs no search: that order must respect real time,
 * and reads and watches must agree with it.
 */
import type { Operation } from '../../src/core/history/operation.ts';
import type { Claim, ClaimJudgement } from '../claims/definition.ts';
import { note } from '../claims/findings.ts';
import { counted } from '../claims/shown.ts';
import type { Meter } from '../meter.ts';
import { judgeWatches } from '../watch/watch.ts';
import {
  possibleWrites,
  revisionsGoingBack,
  sharedRevisions,
  writesWithTwoRevisions,
} from './order.ts';
import { wrongProgress } from './progress.ts';
import { wrongReads } from './reads.ts';
import { acknowledged, progressOf } from './responses.ts';

export const revisionsClaim: Claim = {
  name: 'revisions',
  description:
    'each write has its own revision, in the order of real time; reads, watches and their progress agree',
  reads: ['write', 'read', 'watch', 'read-progress'],
  objects: 'together',
  judge,
  held: ({ revisions: count = 0, reads = 0, events = 0, notifications = 0 }) =>
    `${counted(count, 'revision')} in order, with ${counted(reads, 'read')}, ${counted(events, 'event')} and ${counted(notifications, 'progress notification')} that agree`,
  caveats: ({ notifications = 0 }) =>
    notifications > 0 ? [] : [note('no-progress', 'no progress notification was checked', [])],
};

function judge(operations: readonly Operation[], meter: Meter): ClaimJudgement {
  const watches = judgeWatches(operations, meter);
  const events = [...watches.known.values()].flatMap((byKey) => byKey.values().toArray());
  const writes = possibleWrites(operations);
  const reads = acknowledged(operations, 'read');
  const progressRequests = acknowledged(operations, 'read-progress');
  const findings = [
    ...revisionsGoingBack(operations),
    ...sharedRevisions(watches.known),
    ...writesWithTwoRevisions(events, writes),
    ...wrongReads(reads, events, writes),
    ...watches.findings,
    ...progressRequests.flatMap((request) => wrongProgress(request, events)),
  ];
  const figures = {
    ...watches.figures,
    revisions: watches.known.size,
    reads: reads.length,
    notifications: progressRequests.filter((each) => progressOf(each).progress !== null).length,
  };
  const vacuous = watches.vacuous ?? (reads.length === 0 ? 'no read succeeded' : undefined);
  // Once nodes have diverged, every rule fails. The first violation is the nearest to the cause.
  findings.sort((a, b) => a.entries[0]! - b.entries[0]!);
  return { findings, figures, ...(vacuous !== undefined && { vacuous }) };
}
