/**
 * Handles a gap in histories of Maelstrom, Jepsen's workbench for toy systems. It writes the final
 * polls of its Kafka workload to `history.edn` as `[[:poll]]`, without the records that they
 * returned. These must not be taken for polls that found nothing, which are `[[:poll {}]]`.
 */
import { typeNumbers, valueAt } from '../../core/history/entry-columns.ts';
import { errorAtLine } from './foreign.ts';
import type { HistoryInProgress } from './in-progress.ts';
import type { ProblemLog } from './problems.ts';

/** Makes the outcome of such polls unknown, and notes them. */
export function weakenPollsWithoutRecords(
  { columns, lines }: HistoryInProgress,
  source: string,
  log: ProblemLog,
): void {
  const pollNumber = columns.functions.indexOf('poll');
  if (pollNumber < 0) return;
  for (let row = 0; row < columns.length; row++) {
    if (columns.f[row] !== pollNumber || columns.type[row] !== typeNumbers.ok) continue;
    const value = valueAt(columns, row);
    if (!Array.isArray(value) || !value.some(lacksRecords)) continue;
    columns.type[row] = typeNumbers.info;
    const problem = "a poll lacks its records; check the test's folder, whose history.txt has them";
    log.note(errorAtLine(source, lines.lineOf(row), problem), 'weakens');
  }
}

const lacksRecords = (call: unknown): boolean =>
  Array.isArray(call) && call.length === 1 && call[0] === 'poll';

/** Whether the beginning of a `history.edn` looks like Maelstrom's Kafka workload. */
export const isOfKafkaWorkload = (head: string): boolean =>
  /:value \[\[:(?:poll|send)\b/.test(head);
