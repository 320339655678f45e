/**
 * Keeps a fault, such as a wrong clock, active during the steps after its own. A system need not
 * work under it, so it ends early for a late recovery and before another attempt.
 */
import { crashImages } from '../../core/model/sweep.ts';
import type { StepControls } from '../controls.ts';
import { isClosing, nemesesOf } from '../step-spec.ts';
import type { Step } from '../step.ts';

const laterStepsMax = 3;

export class LastingFault {
  readonly #controls: StepControls;
  readonly #mayLast: boolean;
  #owner: Step | undefined;
  #laterSteps = 0;

  constructor(controls: StepControls, mayLast: boolean) {
    this.#controls = controls;
    this.#mayLast = mayLast;
  }

  /** The step whose fault is active, if any. */
  get stepId(): string | undefined {
    const isActive = this.#controls.faults.active.some(
      (family) => family === this.#owner?.leavesActive,
    );
    return isActive ? this.#owner?.name.id : undefined;
  }

  /** Ends the fault unless `next` may run under it. Scenarios build their own situation. */
  async afterScript(step: Step, next: Step | undefined): Promise<void> {
    if (step.leavesActive === undefined) this.#laterSteps += 1;
    else {
      this.#owner = step;
      this.#laterSteps = 0;
    }
    const suitsNext =
      next !== undefined &&
      !next.name.isScenario &&
      !isClosing(next) &&
      next.kind !== crashImages &&
      nemesesOf(next).every((family) => family !== this.#owner?.leavesActive);
    if (!this.#mayLast || !suitsNext || this.#laterSteps >= laterStepsMax) await this.end();
  }

  async end(): Promise<void> {
    const family = this.stepId === undefined ? undefined : this.#owner!.leavesActive!;
    this.#owner = undefined;
    if (family !== undefined) await this.#controls.faults.stop(family);
  }
}
