/**
 * Tells the user which external hosts the runs will touch and which commands they may execute. On
 * exit, it lists the faults on external clusters that were not undone, from these or earlier runs.
 * `--quiet` hides neither.
 */
import type { Plan } from '../core/model/plan.ts';
import type { Definitions } from '../run/plan/definitions.ts';
import { previewsOf } from '../run/external/previews.ts';
import { undoLines, unfinishedRecords } from '../runtimes/leftovers/undo-record.ts';
import { printMessage, printMessageSync } from './output.ts';

/** Prints the notice for these plans, and registers the exit handler once. */
export function announce(plans: readonly Plan[], definitions: Definitions): void {
  const lines = previewsOf(plans, definitions);
  if (lines.length > 0) printMessage(lines);
  process.off('exit', warnOfActiveFaults).on('exit', warnOfActiveFaults);
}

function warnOfActiveFaults(): void {
  const lines = undoLines(unfinishedRecords(true));
  if (lines.length > 0) printMessageSync(lines);
}
