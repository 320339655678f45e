/**
 * Takes a cluster through the steps of a sweep (ADR 35), while the workload runs throughout. After
 * a calm step, each one provokes a situation, observes that it happened, waits until the nodes
 * agree and the clients work, and audits the data.
 *
 * The sweep stops at the first violation that is seen live, and at a step without recovery. The
 * ordinary phases follow in any case, so they judge liveness and read everything once more. If it
 * is to keep going, it hands the remaining steps over to a fresh cluster (ADR 44).
 */
import { isReplicated } from '../../../nemeses/roles.ts';
import { present } from '../../core/data/present.ts';
import { keysRetried } from '../../core/model/key-retries.ts';
import {
  calmStep,
  type StepAudit,
  type SweepMarks,
  type SweepStep,
} from '../../core/model/sweep.ts';
import { snapshotInstalled } from '../../core/model/system-events.ts';
import { clientNodes, type RoleNodes } from '../../core/model/topology.ts';
import { nsPerSecond } from '../../core/time.ts';
import type { ActiveRun } from '../../run/phases/active-run.ts';
import type { StatusWatch } from '../../run/status-events/status-watch.ts';
import { recordEarlyLeak } from '../../run/phases/held.ts';
import { type Problem, problemIn } from '../../run/sweeps/violations.ts';
import { Auditor } from '../audit/audit.ts';
import { WriteProbe } from '../audit/write-probe.ts';
import type { StepControls } from '../controls.ts';
import { damagesDisk, standsForFiles } from '../steps/damage/file-steps.ts';
import { stepsForEachFile } from '../steps/damage/learn-files.ts';
import { LearnedPoints } from '../steps/points/learned-points.ts';
import { RecoveryWatch } from './recovery.ts';
import { performStep, requireCondition } from '../perform.ts';
import { needsSteadyLinks, withSteadyLinks } from './steady-links.ts';
import { blindSpots } from './blind-spots.ts';
import { stepNameOf } from '../planner/names.ts';
import { learnsCrashPoints, plannedSteps, type SweptCluster } from '../planner/plan-steps.ts';
import { type ClusterStep, showsCrashPoints } from '../planner/step.ts';
import { adviceWithoutPartition } from './needed-partition.ts';
import { followsTraffic, noteUsedLinks, usedLinksOf } from '../../run/phases/used-links.ts';
import { jointRoleOf } from '../../core/model/seen-traffic.ts';
import { runInnerStep } from '../steps/user/inner-step.ts';
import { type ClusterShare, clusterShareOf } from '../planner/share.ts';
import type { Link } from '../../core/model/ids.ts';
import { type ClusterTurn, turnOf } from '../../run/clusters/cluster-turn.ts';
import { memoryOf } from '../memory.ts';

/** The calm step has a steady load and then a surge, which may get to a snapshot. */
const calmSeconds = { steady: 2, surge: 1.5 };
/** Without an audit, the load gets this long to show a loss, so the next step is not blamed. */
const afterRecoverySeconds = 0.2;
/** The calm step may end during an election. */
const electionSecondsMax = 3;
const auditThreadsPerNode = 4;

/** Only steps that leave damage, a new address or a new version come after the storm. */
const rankOf = (step: ClusterStep): number =>
  ['storm', 'damage', 'new-address', 'upgrade'].indexOf(damagesDisk(step) ? 'damage' : step.fault);

/** The sweep has inferred what leads to such a point, so a miss does not call for a warning. */
const isGuess = (step: ClusterStep | undefined): boolean =>
  step?.fault === 'crash-point' && step.statesMax !== undefined;

export class ClusterSweep {
  readonly #run: ActiveRun;
  readonly #controls: StepControls;
  readonly #auditor: Auditor;
  readonly #writeProbe: WriteProbe;
  readonly #recovery: RecoveryWatch;
  readonly #problems = new Set<Problem | undefined>();
  /** Whether a node of the role named a leader in the calm step, by the role's name. */
  readonly #hasLeader = new Map<string, boolean>();
  readonly #withGenerations = new Set<string>();
  #swept: SweptCluster;
  /** Absent if crash points cannot be tried, or `sweep.only` has selected the steps. */
  readonly #points: LearnedPoints | undefined;
  /** The steps after the calm one. It grows when a step shows new crash points or traffic. */
  readonly #steps: ClusterStep[] = [];
  /** Absent unless the run is a shard. */
  readonly #share: ClusterShare | undefined;
  /** Absent unless a fresh cluster may take over. */
  readonly #turn: ClusterTurn | undefined;
  #hasRecovered = true;

  constructor(run: ActiveRun, controls: StepControls) {
    const { plan, resolved, cluster } = run;
    this.#run = run;
    this.#controls = controls;
    this.#recovery = new RecoveryWatch(run, controls);
    this.#swept = {
      plan,
      resolved,
      topology: cluster.topology,
      unavailable: cluster.unavailable ?? {},
      hasLeader: ({ name }) => this.#hasLeader.get(name) === true,
      hasGenerations: ({ nodes }) => nodes.some((node) => this.#withGenerations.has(node)),
    };
    controls.mustStop = () => this.#mustStop();
    this.#share = clusterShareOf(plan, resolved);
    this.#turn = turnOf(plan);
    const { timings, points } = memoryOf(run.memoryKey);
    if (timings) controls.timings.inherit(timings);
    this.#points = learnsCrashPoints(this.#swept)
      ? new LearnedPoints(cluster, controls, this.#share, points)
      : undefined;
    const { withoutClients } = controls.environment;
    this.#auditor = new Auditor(controls, {
      nodes: clientNodes(cluster.topology).filter((node) => !withoutClients.includes(node)),
      // A burst of reads could break a bound on latency that is meant for the plan's rate.
      threadsPerNode: Object.keys(run.calm).length > 0 ? 1 : auditThreadsPerNode,
      mustConverge: run.checks.some(({ checker }) => checker === 'converged'),
      awaitRecovery: async () => {
        this.#hasRecovered = (await this.#awaitRecovery()) !== undefined;
        return this.#hasRecovered;
      },
      onDamage: (damage) => {
        this.#note('sweep-damage', damage);
        this.#noteDamage(damage.type);
      },
    });
    this.#writeProbe = new WriteProbe(controls, {
      nodes: clientNodes(cluster.topology),
      outcomes: run.observations.outcomes,
      noteRound: (round) => run.interpreter.note(keysRetried, round),
    });
    run.listeners.add((entry) => this.#problems.add(problemIn(entry)));
    if (this.#turn) run.listeners.add((entry) => this.#turn!.note(entry));
  }

  async runSteps(): Promise<void> {
    const { resolved, cluster } = this.#run;
    const { timeLimitSeconds = Infinity } = resolved.sweep!;
    const deadlineNs = cluster.clock.now() + timeLimitSeconds * nsPerSecond;
    await this.#runStep(undefined);
    this.#turn?.endCalm();
    if (this.#points) await this.#addStepAtPoint(0);
    for (const [index, step] of this.#steps.entries()) {
      if (this.#run.endSteps?.aborted) {
        this.#note('sweep-stopped', null);
        return this.#notePoints();
      }
      if (this.#needsFreshCluster() && cluster.clock.now() < deadlineNs)
        return this.#handOver(index);
      if (!this.#hasRecovered || this.#mustStop() || cluster.clock.now() >= deadlineNs)
        return this.#notePoints();
      const before = this.#turn?.earlier.done.length ?? 0;
      const position = ` (${before + index + 2}/${before + this.#steps.length + 1})`;
      if (standsForFiles(step)) await this.#addStepsForFiles(step, index + 1);
      else await this.#runStep(step, position);
      this.#turn?.endStep(this.#stepNameOf(step).id);
      if (this.#points) await this.#addStepAtPoint(index + 1);
      const next = this.#steps[index + 1];
      const isLastFault = step.fault !== 'upgrade' && (next?.fault ?? 'upgrade') === 'upgrade';
      if (isLastFault && this.#swept.used) await this.#addStepsForNewTraffic(index + 1);
    }
    if (this.#swept.used) await noteUsedLinks(this.#run);
    return this.#notePoints();
  }

  #needsFreshCluster(): boolean {
    return (
      this.#turn !== undefined && (!this.#hasRecovered || this.#mustStop() || this.#turn.isSpoiled)
    );
  }

  /** Leaves the steps from this index on to a fresh cluster. */
  async #handOver(index: number): Promise<void> {
    const memory = memoryOf(this.#run.memoryKey);
    memory.steps = this.#steps.slice(index);
    memory.timings = this.#controls.timings;
    memory.points = await this.#points?.handOver();
    if (this.#swept.used) await noteUsedLinks(this.#run);
    const used =
      this.#swept.used && (await usedLinksOf(this.#run.cluster, this.#turn!.earlier.used));
    this.#note('sweep-handover', this.#turn!.handover(used));
  }

  /** The planned steps that no earlier cluster has run, and any others that the last has left. */
  #dueSteps(planned: readonly ClusterStep[]): ClusterStep[] {
    const left = memoryOf(this.#run.memoryKey).steps ?? [];
    const idOf = (step: ClusterStep): string => this.#stepNameOf(step).id;
    const covered = new Set([...(this.#turn?.earlier.done ?? []), ...left.map(idOf)]);
    return [...planned.filter((step) => !covered.has(idOf(step))), ...left];
  }

  #noteDamage(kind: string): void {
    this.#problems.add('violation');
    this.#turn?.noteDamage(kind);
  }

  async #notePoints(): Promise<void> {
    if (this.#points === undefined) return;
    const { totals, notTried } = await this.#points.summary(this.#swept);
    this.#note('sweep-extended', { steps: [], notTried });
    this.#note('sweep-points', totals);
  }

  /** `step` is undefined for the calm one. */
  async #runStep(step: ClusterStep | undefined, position = ''): Promise<void> {
    const controls = this.#controls;
    const name = step ? this.#stepNameOf(step) : calmStep;
    const condition = step?.observes ?? 'write-accepted';
    this.#note('sweep-step', name);
    this.#run.interpreter.showStep(`${name.id}${position}`);
    controls.beginStep(name.id);
    controls.checkpoint = (upTo, inner) => this.#checkpoint(upTo, name.id, inner ?? step);
    controls.runStep = (id, options) => runInnerStep(controls, this.#swept, id, options);
    this.#auditor.beginStep();
    await (step ? this.#runFaults(step) : this.#runCalm());
    controls.calmDown();
    const seconds = this.#hasRecovered ? await this.#awaitRecovery() : undefined;
    this.#hasRecovered = seconds !== undefined;
    if (this.#hasRecovered) {
      if (!this.#auditor.canRead) await controls.wait(afterRecoverySeconds);
      await requireCondition(controls, step);
    }
    // Taken before the audit, whose faults neither prove nor spoil the step.
    const { missed, states } = controls.record;
    const isUnreached = controls.record.isUnreached ?? (missed && isGuess(step) ? true : undefined);
    if (step && this.#points) await this.#points.afterStep(step);
    const { provesSteps } = controls.environment;
    const observed = provesSteps ? controls.record.observed.get(condition) : undefined;
    if (this.#run.statuses) await this.#compareReplicas(this.#run.statuses);
    const audit = await this.#audit(name.id, step);
    if (this.#hasRecovered && step && this.#endsSingleFaults(step)) await this.#lookForLeaks();
    const recoverySeconds = this.#hasRecovered ? seconds : undefined;
    const results = present({ recoverySeconds, missed, isUnreached, observed, audit, states });
    this.#note('sweep-step-ended', { id: name.id, ...results, isInspected: true });
  }

  async #checkpoint(upTo: 'recovery' | 'audit', id: string, step?: ClusterStep): Promise<boolean> {
    this.#controls.calmDown();
    this.#hasRecovered &&= (await this.#awaitRecovery()) !== undefined;
    const { statuses, resolved } = this.#run;
    if (this.#hasRecovered && upTo === 'audit' && statuses && resolved.sweep!.isOneScenario)
      await this.#compareReplicas(statuses);
    if (this.#hasRecovered && upTo === 'audit')
      await (this.#auditor.canRead
        ? this.#auditor.audit(id, step)
        : this.#controls.wait(afterRecoverySeconds));
    this.#controls.isAudited = this.#hasRecovered && upTo === 'audit';
    return this.#hasRecovered && !this.#mustStop();
  }

  /** Steps at points follow all others but the closing ones, so that most calls are known. */
  async #addStepAtPoint(position: number): Promise<void> {
    const [previous, next] = [this.#steps[position - 1], this.#steps[position]];
    if ((previous && rankOf(previous) >= 0) || (next && rankOf(next) < 0)) return;
    const step = await this.#points?.nextStep(this.#swept, this.#needsFreshCluster());
    if (step === undefined) return;
    this.#steps.splice(position, 0, step);
    this.#note('sweep-extended', { steps: [this.#stepNameOf(step)], notTried: [] });
  }

  /** The scenarios and the storm restart nodes, and so clear what earlier steps have leaked. */
  #endsSingleFaults(step: ClusterStep): boolean {
    const next = this.#steps[this.#steps.indexOf(step) + 1]?.fault;
    return next === 'storm' || (next === 'scenario' && step.fault !== 'scenario');
  }

  async #lookForLeaks(): Promise<void> {
    const { driver, environment } = this.#controls;
    driver.isHeld = true;
    // These limits are meant for after the final reads, which drain a queue but not a keyed store.
    const counts = this.#auditor.canRead ? this.#run.resolved.system.held : undefined;
    if (await recordEarlyLeak(this.#run, counts, environment.signal)) this.#noteDamage('leak');
    driver.isHeld = false;
  }

  /** Comes before the audit, whose restarts may repair a replica. */
  async #compareReplicas(statuses: StatusWatch): Promise<void> {
    const { driver } = this.#controls;
    driver.isHeld = true;
    if (await statuses.compareIdle()) this.#noteDamage('replicas-differ');
    driver.isHeld = false;
  }

  async #audit(id: string, step: ClusterStep | undefined): Promise<StepAudit | undefined> {
    if (!this.#hasRecovered || !this.#auditor.canRead) return undefined;
    this.#note('sweep-audit', null);
    this.#writeProbe.beforeAudit();
    const audit = await this.#auditor.audit(id, step);
    if (this.#hasRecovered && (await this.#writeProbe.findsStuckKey()))
      this.#noteDamage('unwritable-key');
    return audit;
  }

  #stepNameOf(step: ClusterStep): SweepStep {
    return stepNameOf(step, this.#run.plan);
  }

  /** Runs the load without a fault, and plans the other steps from what it shows. */
  async #runCalm(): Promise<void> {
    const { plan, cluster, events } = this.#run;
    const controls = this.#controls;
    const load = async (): Promise<void> => {
      await this.#recovery.watchCalm(calmSeconds.steady);
      controls.surge();
      await controls.wait(calmSeconds.surge);
    };
    const hasDiskCalls = await (this.#points?.watchCalm(load, calmSeconds.surge) ??
      load().then(() => false));
    if (followsTraffic(this.#run)) await this.#lookAtTraffic();
    for (const role of cluster.topology.roles.filter(isReplicated))
      this.#hasLeader.set(role.name, await this.#namesLeader(role));
    const { naming } = controls.environment;
    if (naming) this.#swept = { ...this.#swept, callersOf: await naming.callers() };
    const planned = plannedSteps(this.#swept);
    this.#steps.push(...this.#dueSteps(this.#share?.stepsToRun(planned.steps) ?? planned.steps));
    if (this.#points) this.#steps.sort((a, b) => rankOf(a) - rankOf(b));
    const mayLag = this.#steps.some(({ fault }) => fault === 'catch-up');
    const spots = blindSpots(this.#swept, {
      hasDiskCalls,
      mayMissSnapshots: mayLag && events?.isObserved(snapshotInstalled) !== true,
      canAudit: this.#auditor.canRead,
    });
    this.#note('sweep-planned', {
      clients: plan.concurrency,
      rateOpsPerSec: plan.rateOpsPerSec,
      timeoutMs: plan.operationTimeoutMs,
      steps: this.#steps
        .filter((step) => !standsForFiles(step))
        .map((step) => this.#stepNameOf(step)),
      notTried: [...planned.notTried, ...spots],
      ...present({ withoutPartition: adviceWithoutPartition(this.#swept) }),
      ...present({ shard: this.#share?.divided(planned.steps) }),
    });
  }

  async #lookAtTraffic(seenEarlier?: readonly Link[]): Promise<void> {
    const { cluster } = this.#run;
    const used = await usedLinksOf(cluster, seenEarlier);
    this.#swept = { ...this.#swept, used };
    const joint = jointRoleOf(cluster.topology, used);
    if (joint && !this.#hasLeader.has(joint.name))
      this.#hasLeader.set(joint.name, await this.#namesLeader(joint));
  }

  /** Some nodes talk only after a failure, such as a witness that is asked before a failover. */
  async #addStepsForNewTraffic(position: number): Promise<void> {
    const idOf = (step: ClusterStep): string => this.#stepNameOf(step).id;
    // A shard runs all new steps, since their owner may not have had the failure that shows them.
    const earlier = plannedSteps(this.#swept);
    const known = new Set([...this.#steps, ...earlier.steps].map(idOf));
    const listed = new Set(earlier.notTried.map(({ why }) => why));
    for (const id of this.#turn?.earlier.done ?? []) known.add(id);
    await this.#lookAtTraffic(this.#turn?.earlier.used);
    const planned = plannedSteps(this.#swept);
    const steps = planned.steps.filter((step) => !known.has(idOf(step)));
    const notTried = planned.notTried.filter(({ why }) => !listed.has(why));
    if (steps.length + notTried.length === 0) return;
    this.#steps.splice(position, 0, ...steps);
    this.#note('sweep-extended', { steps: steps.map((each) => this.#stepNameOf(each)), notTried });
  }

  async #addStepsForFiles(general: ClusterStep, position: number): Promise<void> {
    const { environment } = this.#controls;
    const { steps, notTried } = await stepsForEachFile(general, this.#swept, environment);
    this.#steps.splice(position, 0, ...steps);
    this.#note('sweep-extended', { steps: steps.map((each) => this.#stepNameOf(each)), notTried });
  }

  async #namesLeader(role: RoleNodes): Promise<boolean> {
    if (this.#run.resolved.system.leaderless === true) return false;
    const controls = this.#controls;
    const isKnown = async (): Promise<boolean> =>
      (await controls.membersOf(role)).leader !== undefined;
    const hasLeader = await controls.waitFor(isKnown, electionSecondsMax);
    if (!hasLeader || !this.#run.rules.patternScenarios) return hasLeader;
    for (const status of await Promise.all(role.nodes.map(controls.environment.statusOf)))
      if (status !== undefined && status.generation > 0) this.#withGenerations.add(status.node);
    return true;
  }

  async #runFaults(step: ClusterStep): Promise<void> {
    if (needsSteadyLinks(this.#run, step))
      return withSteadyLinks(this.#run, this.#controls, () => performStep(this.#controls, step));
    if (this.#points && showsCrashPoints(step)) return this.#points.watchTrigger(step);
    return performStep(this.#controls, step);
  }

  #awaitRecovery(): Promise<number | undefined> {
    return this.#problems.has('crash')
      ? Promise.resolve(undefined)
      : this.#recovery.untilRecovered();
  }

  /** The user can ask to continue after a violation. After a crash, this cluster cannot. */
  #mustStop(): boolean {
    const { keepsGoing } = this.#run.resolved.sweep!;
    return this.#problems.has('crash') || (this.#problems.has('violation') && !keepsGoing);
  }

  /** Throws once the load has ended, so that no mark of a step follows it. */
  #note<Name extends keyof SweepMarks>(name: Name, value: SweepMarks[Name]): void {
    this.#controls.environment.signal.throwIfAborted();
    this.#run.interpreter.note(name, value);
  }
}
