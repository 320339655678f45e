/** Limits a finding's overview picture (`scene.ts`) to the seconds around the finding. */
import type { TimeRange } from '../time-model.ts';

/** How long before the finding an event may be, and still widen the time axis. */
const leadUsMax = 5_000_000;

interface SceneParts {
  readonly calls: readonly TimeRange[];
  readonly events: readonly TimeRange[];
  readonly clues: readonly TimeRange[];
}

/**
 * The earliest time to draw. Clients' operations are always on the axis, because the cause of a
 * lost write lies between the write and the read. A finding without them is at its last event.
 */
export function focusStartUs({ calls, events, clues }: SceneParts): number {
  const startsOf = (rows: readonly TimeRange[]): number[] => rows.map(({ startUs }) => startUs);
  const findingUs =
    calls.length > 0
      ? Math.min(...startsOf(calls))
      : Math.max(...startsOf(events.length > 0 ? events : clues));
  return findingUs - leadUsMax;
}
