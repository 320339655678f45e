/** Observes whether a cluster recovers from a step. The checkers judge it if it does not. */
import { RecoveryBaseline } from '../../../checkers/availability/baseline.ts';
import { isResponse, isWorkloadRefusal } from '../../../checkers/availability/error-classes.ts';
import { operationKindOf } from '../../../checkers/availability/kinds.ts';
import { RecoveryProgress } from '../../../checkers/availability/recovery-progress.ts';
import { loadCompared, loadNotCompared } from '../../../checkers/availability/retry-storms.ts';
import { type Entry, isClient } from '../../core/history/entry.ts';
import { nsPerMs } from '../../core/time.ts';
import type { ActiveRun } from '../../run/phases/active-run.ts';
import { settle } from '../../run/phases/settle.ts';
import { untilRestarted } from '../../run/phases/slow-starts.ts';
import type { StepControls } from '../controls.ts';
import { ServedLoad } from './served-load.ts';

/** Clients first have to connect, and to find the leader. */
const warmUpSeconds = 0.5;

export class RecoveryWatch {
  readonly #run: ActiveRun;
  readonly #controls: StepControls;
  readonly #baseline: RecoveryBaseline;
  readonly #load = new ServedLoad();
  /** Present while a step waits for recovery. */
  #progress: RecoveryProgress | undefined;
  /** The client threads that have ever had a response. Only these must recover. */
  readonly #servedThreads = new Set<number>();

  constructor(run: ActiveRun, controls: StepControls) {
    this.#run = run;
    this.#controls = controls;
    this.#baseline = new RecoveryBaseline(run.rules);
    run.listeners.add((entry) => this.#observe(entry));
  }

  /** Lets the load run without a fault, to see whether it must be served after one. */
  async watchCalm(seconds: number): Promise<void> {
    const controls = this.#controls;
    if (!controls.environment.provesSteps) return controls.wait(seconds);
    await controls.wait(warmUpSeconds);
    this.#load.beginPeriod();
    await controls.wait(seconds - warmUpSeconds);
    this.#load.endBaseline();
    if (this.#load.baseline === undefined)
      this.#run.interpreter.note(loadNotCompared, {
        why: 'too few requests were served without a fault',
      });
  }

  /** Resolves with the seconds until the nodes agreed and every client worked, if that happened. */
  async untilRecovered(): Promise<number | undefined> {
    const { plan, resolved, cluster } = this.#run;
    const { clock, signal } = this.#controls.environment;
    const healedNs = clock.now();
    await untilRestarted(cluster.nodes, clock, signal);
    const boundSeconds = plan.recoveryBoundSeconds;
    if (await settle(cluster, resolved.system, boundSeconds, signal)) return undefined;
    const progress = new RecoveryProgress(this.#baseline, plan.concurrency);
    this.#progress = progress;
    this.#load.beginPeriod();
    const isHarmless = (failure: Entry): boolean => this.#isHarmless(failure, progress);
    const works = (thread: number): boolean =>
      progress.gotResponse(thread) && progress.failuresOf(thread).every(isHarmless);
    const doAllWork = (): boolean =>
      progress.anyGotResponse &&
      this.#load.isServedAgain &&
      this.#servedThreads.values().every(works);
    const hasRecovered = await this.#controls.waitFor(doAllWork, boundSeconds);
    this.#progress = undefined;
    const { baseline: before, period: after } = this.#load;
    if (!hasRecovered && before !== undefined)
      this.#run.interpreter.note(loadCompared, { before, after, clients: plan.concurrency });
    const tookMs = Math.round((clock.now() - healedNs) / nsPerMs);
    return hasRecovered ? tookMs / 1000 : undefined;
  }

  /** Whether a client has recovered although this is its latest result of a kind. */
  #isHarmless(failure: Entry, progress: RecoveryProgress): boolean {
    const { rules, cluster, originNs, plan } = this.#run;
    // A lock whose holder has crashed may stay taken. The phase `recover` uses fresh ones.
    if (isWorkloadRefusal(failure)) return true;
    if (!rules.provesSteps) return false;
    // A snapshot that a client took before the step may be too old by now.
    if (failure.error === 'snapshot-discarded') return true;
    // The load may never give the client that kind again: if every fourth operation writes and
    // twelve clients take turns, the same three write.
    const ageMs = (cluster.clock.now() - originNs - failure.timeNs) / nsPerMs;
    return ageMs > 3 * plan.operationTimeoutMs && progress.hasSucceeded(operationKindOf(failure));
  }

  #observe(entry: Entry): void {
    this.#baseline.note(entry);
    this.#progress?.note(entry);
    this.#load.note(entry);
    if (isClient(entry.process) && isResponse(entry))
      this.#servedThreads.add(entry.process % this.#run.plan.concurrency);
  }
}
