/** Notices a run with random faults that has done far less than its rate and time limit ask for. */
import type { Entry } from '../../core/history/entry.ts';
import { modeTraitsOf } from '../../core/model/mode-traits.ts';
import type { Plan } from '../../core/model/plan.ts';
import { traitsOf } from '../../core/model/runtime-traits.ts';
import { fields } from '../../core/data/fields.ts';
import { grouped } from '../../core/text/numbers.ts';

/** Clients wait during faults, so a healthy host often gets only half of the planned load done. */
const shareMin = { idleHost: 0.2, busyHost: 0.5 };
/** The host was busy if dsp's timers were late for this share of the time limit. */
const lateShareMin = 0.1;

/** A clause for the headline. The value of each of `lateMarks` is a `Lateness`. */
export function loadShortfall(
  plan: Plan,
  operations: number,
  lateMarks: readonly Pick<Entry, 'value'>[],
): string | undefined {
  const hasRate = modeTraitsOf(plan).hasPlannedLoad && plan.schedule === undefined;
  if (!hasRate || traitsOf(plan.runtime).isVirtual) return undefined;
  const planned = Math.floor(plan.rateOpsPerSec * plan.timeLimitSeconds);
  const lateMs = lateMarks.reduce((sum, { value }) => sum + Number(fields(value)['lateMs']), 0);
  const isBusy = lateMs / 1000 >= lateShareMin * plan.timeLimitSeconds;
  if (operations >= planned * (isBusy ? shareMin.busyHost : shareMin.idleHost)) return undefined;
  const done = `only ${grouped(operations)} of ${grouped(planned)} planned operations ran`;
  return isBusy ? `${done} (dsp's timers were ${(lateMs / 1000).toFixed(1)} s late)` : done;
}
