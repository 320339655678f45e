/** The one type of a sweep's steps, and of the definitions that derive them from a system. */
import type { StepControls } from './controls.ts';
import type { StepEnvironment } from './environment.ts';
import type { SweptSystem } from './planner/system.ts';
import type { StepSpec, UntriedSteps } from './step-spec.ts';

export interface Step extends StepSpec {
  /** Injects its faults, observes its condition and heals. A wait in vain throws `Unreached`. */
  run(controls: StepControls): Promise<void>;
  /** Present if it stands for steps that are known only when its turn has come. */
  readonly expand?: ((environment: StepEnvironment) => Promise<SelectedSteps>) | undefined;
}

export interface SelectedSteps {
  readonly steps: readonly Step[];
  readonly notTried: UntriedSteps;
}

export interface StepDefinition {
  readonly name: string;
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
