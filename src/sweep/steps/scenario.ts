/**
 * A scenario is a step of a cluster's sweep that builds one situation from several faults. It
 * states what it needs, so that the sweep can say beforehand why it cannot run.
 */
import type { Plan } from '../../core/model/plan.ts';
import type { RoleNodes } from '../../core/model/topology.ts';
import type { ResolvedPlan } from '../../run/plan/resolved-plan.ts';
import type { ScenarioDefinition } from '../../core/seams/scenario.ts';

/** What the plan of a sweep needs to know. `script.ts` adds the script. */
export interface ScenarioSpec {
  /** The step's id is `NAME:TARGET`, with the role between them if the system has roles. */
  readonly name: string;
  /** With `leader`, the step runs only if the nodes name one. */
  readonly target: string;
  /** It needs a leader although its target is another. */
  readonly needsLeader?: boolean;
  /** It races with the nodes' timers, so it works best while logs are short and restarts quick. */
  readonly isTimed?: boolean;
  /** Present if a user has written it. */
  readonly definition?: ScenarioDefinition;
  /** Its table in the results. */
  readonly group: string;
  /** What it must observe, as a clause: `a voter restarts between two candidates`. */
  readonly condition: string;
  /** The nemeses that it uses. If the user skips one with this target, the scenario is skipped. */
  readonly faults: readonly { readonly family: string; readonly target: string }[];
  /** False if it means nothing for the role. It is then neither run nor listed. */
  appliesTo(role: RoleNodes, run: SweptRun): boolean;
  /** What the user must ask for before it runs. This reason comes before any other. */
  whyUnwanted?(role: RoleNodes, run: SweptRun): string | undefined;
  /** Why it cannot run although it applies, such as `it needs 5 nodes`. The run prints that. */
  whyNot?(role: RoleNodes, run: SweptRun): string | undefined;
}

export interface SweptRun {
  readonly plan: Plan;
  readonly resolved: ResolvedPlan;
  /** Whether a status has reported a generation; absent before the cluster runs. */
  readonly hasGenerations?: (role: RoleNodes) => boolean;
}
