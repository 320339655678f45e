/** Adds steps for what a cluster shows only while it runs: points, and traffic after a failure. */
import type { Link } from '../../core/model/ids.ts';
import type { ActiveRun } from '../../run/phases/active-run.ts';
import { followsTraffic, noteUsedLinks, usedLinksOf } from '../../run/phases/used-links.ts';
import type { StepControls } from '../controls.ts';
import { LeaderSurvey } from '../leaders.ts';
import { memoryOf } from '../memory.ts';
import { learnsCrashPoints } from '../planner/obstacles.ts';
import { firstRoundOf } from '../planner/order.ts';
import { plannedSteps } from '../planner/plan-steps.ts';
import { shareOf } from '../planner/share.ts';
import { assumedSystem, type SweptSystem } from '../planner/system.ts';
import type { SweepState } from '../state.ts';
import { isClosing } from '../step-spec.ts';
import type { SelectedSteps, Step } from '../step.ts';
import { LearnedPoints } from '../steps/points/learned-points.ts';
import { clusterCatalogue } from './catalogue.ts';
import { noteSmallWrites } from './large-writes.ts';

const nothingNew: SelectedSteps = { steps: [], notTried: [] };

export class Discovery {
  system: SweptSystem;
  /** Absent if points cannot be tried, or `sweep.only` has selected the steps. */
  readonly points: LearnedPoints | undefined;
  readonly #run: ActiveRun;
  readonly #controls: StepControls;
  readonly #state: SweepState;
  readonly #leaders: LeaderSurvey;
  #planned = nothingNew;

  constructor(run: ActiveRun, controls: StepControls, state: SweepState) {
    const { plan, resolved, cluster, memoryKey } = run;
    const { topology, unavailable = {} } = cluster;
    this.#run = run;
    this.#controls = controls;
    this.#state = state;
    this.#leaders = new LeaderSurvey(controls);
    this.system = { ...assumedSystem(plan, resolved), topology, unavailable };
    const share = shareOf(clusterCatalogue, plan, resolved);
    this.points = learnsCrashPoints(this.system)
      ? new LearnedPoints(cluster, controls, share, memoryOf(memoryKey).points)
      : undefined;
  }

  /** Updates `system`, and resolves with its steps. */
  async look(seenEarlier?: readonly Link[]): Promise<SelectedSteps> {
    const run = this.#run;
    const used = followsTraffic(run) ? await usedLinksOf(run.cluster, seenEarlier) : undefined;
    const callersOf = this.system.callersOf ?? (await this.#controls.environment.naming?.callers());
    this.system = { ...(await this.#leaders.systemOf(run, used)), callersOf };
    this.#planned = plannedSteps(clusterCatalogue, this.system);
    return this.#planned;
  }

  async furtherSteps(last: Step | undefined, left: readonly Step[]): Promise<SelectedSteps> {
    const atPoint = last && isClosing(last) ? undefined : await this.#stepAtPoint(left);
    if (atPoint) return { steps: [atPoint], notTried: [] };
    const isLastFault =
      last && last.kind !== 'upgrade' && left.every(({ kind }) => kind === 'upgrade');
    return isLastFault && this.system.used ? this.#stepsForNewTraffic() : nothingNew;
  }

  async handOver(): Promise<readonly Link[] | undefined> {
    memoryOf(this.#run.memoryKey).points = await this.points?.handOver();
    await noteSmallWrites(this.#run, this.#controls.environment);
    if (this.system.used === undefined) return undefined;
    await noteUsedLinks(this.#run);
    return usedLinksOf(this.#run.cluster, this.#state.turn!.earlier.used);
  }

  async finish(): Promise<void> {
    if (this.system.used && this.#state.mayContinue()) await noteUsedLinks(this.#run);
    if (this.points) {
      const { totals, notTried } = await this.points.summary(this.system);
      this.#state.note('sweep-extended', { steps: [], notTried });
      this.#state.note('sweep-points', totals);
    }
    await noteSmallWrites(this.#run, this.#controls.environment);
  }

  /**
   * A crash, a failed call and a hung call end the first round. The other points follow all steps
   * but the closing ones, when most calls are known.
   */
  async #stepAtPoint(left: readonly Step[]): Promise<Step | undefined> {
    const open = left.filter((step) => !isClosing(step));
    const firstRound = new Set(firstRoundOf(this.#planned.steps).map(({ name }) => name.id));
    if (open.some(({ name, point }) => point !== undefined || firstRound.has(name.id)))
      return undefined;
    return this.points?.nextStep(this.system, {
      isFirstRound: open.length > 0 || this.#controls.environment.depth === 'first',
      isForFreshCluster: this.#state.needsFreshCluster(),
    });
  }

  /**
   * Some nodes talk only after a failure, such as a witness that is asked before a failover. A
   * shard runs all new steps, since their owner may not have had the failure that shows them.
   */
  async #stepsForNewTraffic(): Promise<SelectedSteps> {
    const { done = [], used } = this.#state.turn?.earlier ?? {};
    const earlier = this.#planned;
    const known = new Set([...done, ...earlier.steps.map(({ name }) => name.id)]);
    const listed = new Set(earlier.notTried.map(({ why }) => why));
    const { steps, notTried } = await this.look(used);
    return {
      steps: steps.filter(({ name }) => !known.has(name.id)),
      notTried: notTried.filter(({ why }) => !listed.has(why)),
    };
  }
}
