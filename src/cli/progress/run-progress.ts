/** Follows one run, and describes its progress for a terminal and for a log. */
import { modeNameOf, modeTraitsOf } from '../../core/model/mode-traits.ts';
import type { Plan } from '../../core/model/plan.ts';
import { traitsOf } from '../../core/model/runtime-traits.ts';
import type { ExploreProgress } from '../../core/seams/exploration-watch.ts';
import type { RunSnapshot } from '../../run/watch.ts';
import { barText, timeText } from './bar.ts';
import type { ProgressSnapshot } from './snapshot.ts';
import { explorationLine, loadFigures, statusLine } from './status.ts';
import { WorkShare } from './work-share.ts';

export interface RunProgressSnapshot extends ProgressSnapshot {
  readonly run: RunSnapshot;
}

export class RunProgress {
  /** The latest state of an exploration, which reports apart from the run. */
  explored: ExploreProgress | undefined;
  readonly #plan: Plan;
  readonly #limitSeconds: number;
  readonly #clock: () => number;
  readonly #share = new WorkShare();
  readonly #subjects = new Set<string>();
  #loadStartSeconds: number | undefined;

  /** `clock` has the real seconds since the start. A run's own time may be virtual. */
  constructor(plan: Plan, clock: () => number) {
    this.#plan = plan;
    this.#clock = clock;
    this.#limitSeconds = modeTraitsOf(plan).hasTimeLimit ? plan.timeLimitSeconds : Infinity;
  }

  snapshotOf(run: RunSnapshot): RunProgressSnapshot {
    if (run.step === 'load') this.#loadStartSeconds ??= run.elapsedSeconds;
    const mode = modeNameOf(this.#plan);
    if (mode === 'random') return { step: run.step, elapsedSeconds: run.elapsedSeconds, run };
    const elapsedSeconds = this.#clock();
    this.#share.note(run.progress?.step?.workLeft);
    // An exploration returns to each subject in every round, which is not a new step.
    if (this.explored?.subject) this.#subjects.add(this.explored.subject);
    const subject = run.step === 'load' ? [...this.#subjects].at(-1) : undefined;
    const step = run.progress?.step?.name ?? subject ?? run.step;
    return { step, elapsedSeconds, run, hasSteps: true };
  }

  lineOf(
    earlier: RunProgressSnapshot | undefined,
    now: RunProgressSnapshot,
    isLive: boolean,
  ): string {
    switch (modeNameOf(this.#plan)) {
      case 'exploration':
        return explorationLine(now.run, this.explored, this.#limitSeconds);
      case 'sweep':
        return this.#sweepLine(earlier, now, isLive);
      case 'random':
        return isLive ? this.#loadLine(earlier, now) : statusLine(earlier?.run, now.run);
    }
  }

  /** `65 s · kill:leader`, and on a terminal with a bar and the load. */
  #sweepLine(
    earlier: RunProgressSnapshot | undefined,
    { step, elapsedSeconds, run }: RunProgressSnapshot,
    isLive: boolean,
  ): string {
    // Between steps, it is not known whether the sweep goes on or has stopped at a violation.
    const isInStep = run.progress?.step !== undefined;
    const allowedSeconds = isInStep ? this.#allowedSeconds(run) : Infinity;
    const time = timeText(elapsedSeconds, Infinity, allowedSeconds);
    const detail = run.progress?.step?.detail;
    const name = detail === undefined ? step : `${step}, ${detail}`;
    if (!isLive) return `${time} · ${name}`;
    const bar = barText(this.#share.value);
    const load = run.step === 'load' ? loadFigures(earlier?.run, run) : [];
    return [`${bar} ${time}`, name, ...load].join(' · ');
  }

  #loadLine(earlier: RunProgressSnapshot | undefined, { run }: RunProgressSnapshot): string {
    if (run.progress === undefined) return statusLine(undefined, run);
    const loadSeconds = run.elapsedSeconds - (this.#loadStartSeconds ?? run.elapsedSeconds);
    const left = run.step === 'load' ? this.#allowedSeconds(run) : Infinity;
    const time = `${barText(loadSeconds / this.#limitSeconds)} ${timeText(run.elapsedSeconds, left)}`;
    return [time, run.step, ...loadFigures(earlier?.run, run)].join(' · ');
  }

  /** The real time that the limit of the load leaves. */
  #allowedSeconds({ elapsedSeconds }: RunSnapshot): number {
    if (this.#loadStartSeconds === undefined || traitsOf(this.#plan.runtime).isVirtual)
      return Infinity;
    return this.#limitSeconds - (elapsedSeconds - this.#loadStartSeconds);
  }
}
