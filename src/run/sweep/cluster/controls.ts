/** Implements `StepControls` on a running cluster. One instance serves all steps of a sweep. */
import { isRead, operationKindOf } from '../../../../checkers/availability/kinds.ts';
import { findLeader } from '../../../../nemeses/leader.ts';
import { restrictToRole } from '../../../../nemeses/roles.ts';
import { evidenceOf } from '../../../core/faults/evidence.ts';
import { type Entry, isClient } from '../../../core/history/entry.ts';
import type { NodeId } from '../../../core/model/ids.ts';
import { faultNodes, type RoleNodes } from '../../../core/model/topology.ts';
import { type Random, seededRandom } from '../../../core/random.ts';
import { nsPerMs, nsPerSecond, sleep } from '../../../core/time.ts';
import type { ActiveRun } from '../../phases/active-run.ts';
import { faultTargets, workloadContext } from '../../phases/generators.ts';
import type { SweepDriver } from './driver.ts';
import type { RoleMembers, StepControls } from './step.ts';

const pollNs = 50 * nsPerMs;
/** Operations per second in a surge. In a simulation they cost CPU time, while seconds are free. */
const surgeRate = { real: 2000, virtual: 300 };
const lullRate = 20;
/** How long to wait for a new leader of a role that has once failed to elect one. */
const briefFailoverSeconds = 2;
const lateWriteSeconds = 2;

export class LiveControls implements StepControls {
  readonly faultNodes: readonly NodeId[];
  readonly recoveryBoundSeconds: number;
  readonly outageSecondsMin: number;
  readonly stallSecondsMax: number | undefined;
  /** Why the current step has not tested what it is meant to. */
  missed: string | undefined;
  readonly #run: ActiveRun;
  readonly #driver: SweepDriver;
  readonly #signal: AbortSignal;
  /** Rejects when `#signal` aborts. */
  readonly #interrupted: Promise<never>;
  #random: Random;
  #writes = 0;
  #writesBeforeStep = 0;
  #pace: 'lull' | 'usual' | 'surge' = 'usual';
  readonly #activeFamilies = new Set<string>();
  readonly #startSeconds = new Map<string, number>();
  /** The nemeses whose last undisturbed `start` was not confirmed. */
  readonly #failingFamilies = new Set<string>();
  readonly #rolesWithoutFailover = new Set<string>();

  constructor(run: ActiveRun, driver: SweepDriver, signal: AbortSignal) {
    const { plan, resolved, cluster } = run;
    this.#run = run;
    this.#driver = driver;
    this.#signal = signal;
    this.#random = seededRandom(plan.seed);
    this.faultNodes = faultNodes(cluster.topology);
    this.recoveryBoundSeconds = plan.recoveryBoundSeconds;
    const { options } = workloadContext(plan, resolved, 'load');
    this.outageSecondsMin = resolved.workload.outageSecondsMin?.(options) ?? 0;
    this.stallSecondsMax = resolved.system.stallSecondsMax?.(plan.options);
    this.#interrupted = new Promise((_, reject) => {
      signal.addEventListener('abort', () => reject(signal.reason), { once: true });
    });
    this.#interrupted.catch(() => {});
    run.listeners.add((entry) => {
      if (isClient(entry.process) && entry.type === 'ok' && !isRead(operationKindOf(entry)))
        this.#writes += 1;
    });
  }

  /** Each step draws from its own stream, so it picks the same nodes when it runs alone. */
  beginStep(id: string): void {
    this.#random = seededRandom(this.#run.plan.seed).fork(`sweep/${id}`);
    this.missed = undefined;
    this.#writesBeforeStep = this.#writes;
  }

  /** A step has tested nothing if all its writes were refused, as when every lock stays taken. */
  async missWithoutWrites(): Promise<void> {
    if (this.#writesBeforeStep === 0) return;
    const hasWritten = (): boolean => this.#writes > this.#writesBeforeStep;
    if (!(await this.waitFor(hasWritten, lateWriteSeconds))) this.miss('no write succeeded');
  }

  async start(family: string, value: object, mayFail = false): Promise<void> {
    const { clock } = this.#run.cluster;
    const beganNs = clock.now();
    const { type, value: evidence } = await this.#perform(family, 'start', value);
    this.#activeFamilies.add(family);
    this.#setRate();
    if (type === 'ok') {
      this.#startSeconds.set(family, (clock.now() - beganNs) / nsPerSecond);
      this.#failingFamilies.delete(family);
      return;
    }
    if (!mayFail) this.#failingFamilies.add(family);
    // An action that fails without a crash too has not been interrupted by one.
    if (type === 'fail' || this.#failingFamilies.has(family))
      this.miss(evidenceOf(evidence).why ?? `the ${family} could not be confirmed`);
  }

  async stop(family: string): Promise<void> {
    this.#activeFamilies.delete(family);
    this.#setRate();
    await this.#perform(family, 'stop', null);
  }

  secondsOfStart(family: string): number | undefined {
    return this.#startSeconds.get(family);
  }

  canInject(family: string): boolean {
    const { resolved, cluster } = this.#run;
    const nemesis = resolved.nemeses.find((each) => each.family === family);
    if (nemesis === undefined || resolved.sweep!.skip?.includes(family)) return false;
    return nemesis.needs.every((need) => cluster.unavailable?.[need] === undefined);
  }

  miss(why: string): void {
    this.missed ??= why;
  }

  surge(): void {
    this.#pace = 'surge';
    this.#setRate();
  }

  lull(): void {
    this.#pace = 'lull';
    this.#setRate();
  }

  calmDown(): void {
    this.#pace = 'usual';
    this.#setRate();
  }

  wait(seconds: number): Promise<void> {
    return sleep(this.#run.cluster.clock, seconds * nsPerSecond, this.#signal);
  }

  async waitFor(condition: () => boolean | Promise<boolean>, secondsMax: number): Promise<boolean> {
    const { clock } = this.#run.cluster;
    const deadlineNs = clock.now() + secondsMax * nsPerSecond;
    while (!(await condition())) {
      if (clock.now() >= deadlineNs) return false;
      await sleep(clock, pollNs, this.#signal);
    }
    return true;
  }

  waitForWrites(count: number, secondsMax: number): Promise<boolean> {
    const wanted = this.#writes + count;
    return this.waitFor(() => this.#writes >= wanted, secondsMax);
  }

  async waitForNewLeader(role: RoleNodes, old: NodeId): Promise<boolean> {
    const hasNewLeader = async (): Promise<boolean> =>
      ((await this.#leaderOf(role)) ?? old) !== old;
    const secondsMax = this.#rolesWithoutFailover.has(role.name)
      ? briefFailoverSeconds
      : this.recoveryBoundSeconds;
    const isReplaced = await this.waitFor(hasNewLeader, secondsMax);
    if (!isReplaced) this.#rolesWithoutFailover.add(role.name);
    return isReplaced;
  }

  async membersOf(role: RoleNodes): Promise<RoleMembers> {
    const leader = await this.#leaderOf(role);
    const followers = this.#random.shuffle(role.nodes).filter((node) => node !== leader);
    return {
      leader,
      order: leader === undefined ? followers : [...followers, leader],
      scope: this.#run.plan.roles === undefined ? {} : { role: role.name },
    };
  }

  countEvent(name: string, nodes: readonly NodeId[]): number | undefined {
    const { events } = this.#run;
    if (events?.isObserved(name) !== true) return undefined;
    return nodes.reduce((sum, node) => sum + events.countOf(name, node), 0);
  }

  faultOf(family: string): { readonly order: readonly NodeId[] } {
    const { plan, resolved, cluster } = this.#run;
    const nemesis = resolved.nemeses.find((each) => each.family === family)!;
    return nemesis.drawFault!({
      ...faultTargets(plan, cluster.topology),
      random: seededRandom(plan.seed).fork(`nemesis/${family}`),
      stability: plan.stability,
      options: plan.options,
      leaderFirst: false,
    });
  }

  #perform(family: string, f: 'start' | 'stop', value: object | null): Promise<Entry> {
    this.#signal.throwIfAborted();
    return Promise.race([this.#driver.perform(family, f, value), this.#interrupted]);
  }

  async #leaderOf(role: RoleNodes): Promise<NodeId | undefined> {
    const { leader, isKnown } = await findLeader(
      restrictToRole(this.#run.cluster, role.name).nodes,
    );
    return isKnown ? leader : undefined;
  }

  /**
   * A rate that the user has set is never exceeded. A system's bounds for calm times are meant for
   * the plan's rate, so with such bounds a surge lasts only while a fault is active.
   */
  #setRate(): void {
    const { plan, resolved, calm, isVirtual } = this.#run;
    const hasCalmBounds = Object.keys(calm).length > 0;
    const maySurge =
      resolved.sweep!.rateOpsPerSec === undefined &&
      (!hasCalmBounds || this.#activeFamilies.size > 0);
    const usual = plan.rateOpsPerSec;
    this.#driver.rateOpsPerSec = {
      // A rate of 0 is unlimited.
      lull: Math.min(usual || Infinity, lullRate),
      usual,
      surge: maySurge ? surgeRate[isVirtual ? 'virtual' : 'real'] : usual,
    }[this.#pace];
  }
}
