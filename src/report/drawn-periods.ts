/**
 * Converts the periods that a finding compares for drawing, such as those of two clients that held
 * one lock.
 */
import type { Period } from '../core/findings/period.ts';
import type { Finding } from '../core/findings/verdict.ts';
import { periodsIn } from './details-schema.ts';
import type { DrawnPeriod, DrawnPeriods } from './evidence-model.ts';
import { toUs } from './micros.ts';
import type { ShownOperations } from './shown-operations.ts';
import { textOfLine } from './text-table.ts';

const periodsMax = 30;

/** Returns undefined if the finding's details have no periods. */
export function drawnPeriods(
  { details }: Finding,
  shown: ShownOperations,
): DrawnPeriods | undefined {
  const periods = periodsIn((details as { periods?: unknown } | undefined)?.periods);
  if (periods === undefined) return undefined;
  const drawn = periods.slice(0, periodsMax).map((period) => drawnPeriod(period, shown));
  return { periods: drawn, periodsLeftOut: periods.length - drawn.length };
}

/**
 * Converts one period. If the history file had no times, the report has made some up, which differ
 * from the checker's. A period begins when its operation completes, so the ratio of those two times
 * converts between the scales.
 */
function drawnPeriod(
  { invokeIndex, process, description, fromNs, untilNs }: Period,
  { shown, indexOfEntry }: ShownOperations,
): DrawnPeriod {
  // The operation's index in `shown`, the report's operations; -1 if it is not among them.
  const operation = indexOfEntry(invokeIndex) ?? -1;
  const scale = fromNs > 0 ? (shown[operation]?.endNs ?? fromNs) / fromNs : 1;
  return {
    operation,
    process: textOfLine(String(process), 40),
    description: textOfLine(description, 160),
    fromUs: toUs(fromNs * scale),
    untilUs: untilNs === undefined ? undefined : toUs(untilNs * scale),
  };
}
