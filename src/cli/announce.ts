/**
 * Prints the hosts that runs will touch, and the commands that they may execute. On exit, lists the
 * external faults of these or earlier runs that were not undone. `--quiet` hides neither.
 */
import type { Plan } from '../core/model/plan.ts';
import type { Definitions } from '../run/plan/definitions.ts';
import { previewsOf } from '../run/external/previews.ts';
import { undoLines, unfinishedRecords } from '../runtimes/leftovers/undo-record.ts';
import { say, sayAtOnce } from './output.ts';

export function announce(plans: readonly Plan[], definitions: Definitions): void {
  const lines = previewsOf(plans, definitions);
  if (lines.length > 0) say(lines);
  process.off('exit', warnOfActiveFaults).on('exit', warnOfActiveFaults);
}

function warnOfActiveFaults(): void {
  const lines = undoLines(unfinishedRecords(true));
  if (lines.length > 0) sayAtOnce(lines);
}
