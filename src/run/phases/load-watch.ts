/**
 * Reports violations during the load, and optionally stops the load at the first one. Such a run is
 * healed and judged like any other, and its plan stays the same.
 */
import { setImmediate as nextTurn } from 'node:timers/promises';
import type { Plan } from '../../core/model/plan.ts';
import { type Clock, nsPerSecond } from '../../core/time.ts';
import type { CheckerSpec } from '../../core/seams/checker.ts';
import { type LiveJudge, openLiveJudge } from '../../judge/live/live-judge.ts';
import type { Violation } from '../../judge/live/messages.ts';
import type { Interpreter } from '../interpreter/interpreter.ts';
import { modeNameOf } from '../../core/model/mode-traits.ts';

export interface LoadWatchOptions {
  /** Called within a second or two after a violation has happened. */
  readonly onViolation?: (violation: LiveViolation) => void;
  /** End the load at the first violation. */
  readonly stopOnViolation?: boolean;
  /** The load continues after a violation for which this returns true. */
  readonly isExcused?: ((violation: Violation) => boolean) | undefined;
}

export interface LiveViolation extends Violation {
  /** Since the run's origin. */
  readonly seconds: number;
  readonly isExcused: boolean;
  readonly endsLoad: boolean;
}

export interface LoadWatch extends AsyncDisposable {
  /** Starts the checker process early, while the nodes elect a leader. */
  prepare(): void;
  /** Called when the load begins. The signal aborts to end it. */
  begin(interpreter: Pick<Interpreter, 'note'>, clock: Clock, originNs: number): AbortSignal;
  /** Reports a violation found by the run, not by the checker process. Ignored outside the load. */
  report(violation: Violation): void;
  /**
   * Judges the history so far, and marks its violations before it resolves. Never rejects, and does
   * nothing outside the load.
   */
  judgeNow(): Promise<void>;
  /** Called when the load has ended. */
  end(): Promise<void>;
}

/** The mark of a reported violation in the history. */
export const violationSeen = 'violation-seen';

/**
 * A shorter load is watched only if it must stop at a violation. Its verdict comes soon enough, and
 * judging it early would only cost time.
 */
const loadSecondsMin = 10;

/** Undefined if nothing is to be reported. */
export function watchLoad(
  plan: Plan,
  checks: readonly CheckerSpec[],
  folder: string,
  { onViolation, stopOnViolation = false, isExcused }: LoadWatchOptions,
): LoadWatch | undefined {
  const isShort = plan.timeLimitSeconds < loadSecondsMin;
  const mustKnow = stopOnViolation || modeNameOf(plan) === 'sweep';
  if (!mustKnow && (onViolation === undefined || isShort)) return undefined;
  let judge: LiveJudge | undefined;
  const started = () => (judge ??= openLiveJudge());
  // Set only while the load lasts.
  let report: LoadWatch['report'] | undefined;
  const end = async () => {
    report = undefined;
    await judge?.[Symbol.asyncDispose]();
  };
  return {
    prepare: () => void started(),
    begin(interpreter, clock, originNs) {
      const ending = new AbortController();
      const request = {
        folder,
        nodes: plan.nodes,
        roles: plan.roles,
        ...(plan.firstNode === 0 && { firstNode: plan.firstNode }),
        checks,
        everyKind: stopOnViolation && isExcused !== undefined,
      };
      report = (violation) => {
        if (ending.signal.aborted) return;
        interpreter.note(violationSeen, violation);
        const seconds = (clock.now() - originNs) / nsPerSecond;
        const excused = isExcused?.(violation) === true;
        const endsLoad = stopOnViolation && !excused;
        onViolation?.({ ...violation, seconds, isExcused: excused, endsLoad });
        if (endsLoad) ending.abort();
      };
      started().follow(request, report);
      return ending.signal;
    },
    report: (violation) => report?.(violation),
    async judgeNow() {
      // The history's writer collects entries for one turn of the event loop.
      await nextTurn();
      if (report !== undefined) await judge?.judgeNow();
    },
    end,
    [Symbol.asyncDispose]: end,
  };
}
