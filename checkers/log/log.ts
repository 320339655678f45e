/**
 * The `log` checker, for a partitioned log like Kafka's. Each offset has one record and each record
 * one offset, no acknowledged record is skipped by all consumers, and every record that is read was
 * sent.
 *
 * Offsets may have gaps. A record that was never polled is lost only if a consumer skipped it: it
 * polled an earlier and a later one, and no lost response to another consumer can have contained
 * it. It is also lost if the final reads reached the end of the log without it.
 */
import { grouped } from '../../src/core/text/numbers.ts';
import type { Operation } from '../../src/core/history/operation.ts';
import type { Claim, ClaimJudgement } from '../claims/definition.ts';
import { type RawCheckerOptions, readCheckerOptions, booleanOption } from '../claims/options.ts';
import type { Meter } from '../meter.ts';
import { counted, share } from '../claims/shown.ts';
import { controlFunctions } from './consumers.ts';
import { skippedRecords } from './skipped-records.ts';
import { offsetOrderFindings } from './order.ts';
import { lostTail } from './lost-tail.ts';
import { offsetConflicts } from './offset-conflicts.ts';
import { logsIn } from './records.ts';
import { resumedTooFar } from './resumed.ts';

/**
 * `consumersAlone`: every process reads each key by itself from the start, and continues from its
 * position or restarts; there is no consumer group that reassigns keys.
 */
export function logFrom(options: RawCheckerOptions): Claim {
  const { consumersAlone = false } = readCheckerOptions('log', options, {
    consumersAlone: booleanOption,
  });
  return {
    name: 'log',
    description: `every offset has one record, every record one offset, and no acknowledged record is skipped${consumersAlone ? '; each consumer continues where it stopped' : ''}`,
    reads: ['send', 'poll', 'txn', ...controlFunctions],
    objects: 'together',
    judge: (operations, meter, { finalReadsFrom }) =>
      judge(operations, consumersAlone, meter, consumersAlone ? finalReadsFrom : undefined),
    held: ({ recordsAcknowledged = 0, recordsPolled = 0 }) =>
      `${counted(recordsAcknowledged, 'acknowledged record')}, ${grouped(recordsPolled)} of them polled, each at its own offset`,
    unread: ({ recordsAcknowledged = 0, recordsPolled = 0 }) => [
      recordsAcknowledged - recordsPolled,
      recordsAcknowledged,
      'acknowledged record',
    ],
    violated: {
      'lost-record': (count, { recordsAcknowledged = 0 }) =>
        `${share(count, recordsAcknowledged, 'acknowledged record')} are lost`,
    },
  };
}

function judge(
  operations: readonly Operation[],
  consumersAlone: boolean,
  meter: Meter,
  finalReadsIndex: number | undefined,
): ClaimJudgement {
  const byKey = logsIn(operations, consumersAlone);
  const polls = [...byKey.values()].flatMap((each) => each.polls);
  const polled = new Set(
    polls.flatMap(({ key, records }) => records.map(({ value }) => JSON.stringify([key, value]))),
  );
  const acknowledged = [...byKey.values()]
    .flatMap(({ sends }) => sends)
    .filter(({ operation }) => operation.outcome === 'ok');
  const figures = {
    recordsAcknowledged: acknowledged.length,
    recordsPolled: acknowledged.filter(({ key, value }) => polled.has(JSON.stringify([key, value])))
      .length,
  };
  const findings = [...byKey].flatMap(([key, log]) => {
    // Four checks for each key: one record per offset, increasing offsets, records lost from the
    // end of the log, and records that consumers skipped.
    const misplaced = offsetConflicts(key, log);
    const unordered = offsetOrderFindings(key, log);
    const truncated =
      finalReadsIndex === undefined ? [] : lostTail(key, log, finalReadsIndex, meter);
    // Both are keyed by offset, so a missing record is reported only once.
    const missing = new Map([...truncated, ...skippedRecords(key, log, meter)]);
    return misplaced.concat(unordered, ...missing.values());
  });
  findings.push(...resumedTooFar(operations, byKey, meter));
  if (acknowledged.length === 0) return { findings, figures, vacuous: 'no send was acknowledged' };
  return polls.some(({ records }) => records.length > 0)
    ? { findings, figures }
    : { findings, figures, vacuous: 'no record was polled' };
}
