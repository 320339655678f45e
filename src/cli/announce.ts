/**
 * Tells the user which hosts runs will touch, and with which commands. When the command ends, it
 * says which external faults of these or earlier runs are not undone. `--quiet` hides neither.
 */
import type { Plan } from '../core/model/plan.ts';
import type { Definitions } from '../run/plan/definitions.ts';
import { previewsOf } from '../run/external/previews.ts';
import { undoLines, unfinishedRecords } from '../runtimes/leftovers/undo-record.ts';
import { say, sayAtOnce } from './output.ts';

export function announce(plans: readonly Plan[], definitions: Definitions): void {
  const lines = previewsOf(plans, definitions);
  if (lines.length > 0) say(lines);
  process.off('exit', sayUnfinished).on('exit', sayUnfinished);
}

function sayUnfinished(): void {
  const lines = undoLines(unfinishedRecords(true));
  if (lines.length > 0) sayAtOnce(lines);
}
