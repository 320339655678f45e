/** The one type of a sweep's steps, and of the definitions that derive them from a system. */
import type { StepControls } from './controls.ts';
import type { StepEnvironment } from './environment.ts';
import type { SweptSystem } from './planner/system.ts';
import type { Obstacle, StepSpec, UntriedSteps } from './step-spec.ts';

export interface Step extends StepSpec {
  /** Injects its faults, observes its condition and heals. A timeout throws `Unreached`. */
  run(controls: StepControls): Promise<void>;
  /** Why it is left out after all, for what earlier steps have shown. */
  readonly lateObstacle?: ((controls: StepControls) => Obstacle | undefined) | undefined;
  /** Present if it stands for steps that are known only when its turn has come. */
  readonly expand?: ((environment: StepEnvironment) => Promise<SelectedSteps>) | undefined;
}

export interface SelectedSteps {
  readonly steps: readonly Step[];
  readonly notTried: UntriedSteps;
}

/** What `dsp explain` and the reference say about a kind of step, in Markdown. */
export interface StepManual {
  /** Its table in the manual [plain]. */
  readonly table?: 'elections' | 'patterns' | 'membership' | 'services' | 'holders' | 'events';
  /**
   * One id for each kind of step that it describes. A part in capitals stands for a name from the
   * user's system, and `what` may refer to it. A part in small letters is one of several targets.
   */
  readonly ids: readonly string[];
  readonly what: string;
  /** A bug that it finds. */
  readonly finds?: string;
  /** What dsp must observe, besides an accepted write, for the step to count. */
  readonly condition?: string;
  /** The declared patterns that bring it. */
  readonly patterns?: readonly string[];
  /** Replaces the page of its table. */
  readonly page?: string;
}

export interface StepDefinition {
  readonly name: string;
  readonly manuals: readonly StepManual[];
  readonly family: string;
  /** The built-in nemeses of its steps. The cluster is started with what these need. */
  readonly nemeses: readonly string[];
  /** The harshest first. `earlier` are those of the definitions before it in the catalogue. */
  steps(system: SweptSystem, earlier: readonly Step[]): readonly Step[];
  /** A step that a user may name before the sweep has seen its target, such as a file. */
  named?(id: string, system: SweptSystem, all: readonly Step[]): Step | undefined;
}

/** What the planner needs to know about clusters, or about services. */
export interface Catalogue {
  readonly definitions: readonly StepDefinition[];
  /** The system with each traffic that it may turn out to have, the likeliest first. */
  possibleSystems(system: SweptSystem): readonly SweptSystem[];
  /** What a whole sweep does not test, although no step was left out for it. */
  blindSpots(system: SweptSystem): UntriedSteps;
  /** Whether the sweep learns points on the nodes' disks. */
  readonly hasPoints: boolean;
}
