/**
 * Runs a workload's inspections: before the load, where a failure is a workload error; during the
 * load; and after healing, where missing effects may arrive until the recovery bound.
 */
import type { Ending, NoteMark } from '../../core/model/action-marks.ts';
import { rootCauseOf } from '../../core/errors.ts';
import type { PerformedAction } from '../../core/history/performed-actions.ts';
import { originOf } from '../../core/host/origin.ts';
import type { Plan } from '../../core/model/plan.ts';
import type {
  Inspection,
  InspectionContext,
  InspectionResult,
} from '../../core/seams/inspection.ts';
import { rulesOf } from '../../core/model/rules.ts';
import type { Cluster } from '../../core/seams/runtime.ts';
import { nsPerSecond, sleep } from '../../core/time.ts';
import { clientNodes } from '../../core/model/topology.ts';
import { asUserCode, type ErrorSink } from '../../core/host/user-code.ts';

export interface InspectorOptions {
  readonly plan: Plan;
  readonly cluster: Cluster;
  readonly inspections: readonly Inspection[];
  readonly operations: readonly PerformedAction[];
  readonly note: NoteMark;
  readonly sink: ErrorSink | undefined;
  readonly signal: AbortSignal;
}

/** `unread`: the inspection threw an error that may be transient. */
type Result = InspectionResult | { readonly state: 'unread'; readonly problem: string };

const pauseSeconds = 0.25;
/** Timeout of one call, unless the operation timeout is longer. A query may scan a whole table. */
const callSeconds = 10;
/** No fault is active before the load, so an error that lasts this long is permanent. */
const unreadSecondsMax = 3;

const cutShort: Ending = { unfinished: 'cut-short' };

export class Inspector {
  readonly #options: InspectorOptions;
  readonly #lastHeld = new Map<Inspection, Extract<InspectionResult, { state: 'holds' }>>();
  /** They are not reported a second time after healing. */
  readonly #brokenUnderLoad = new Set<Inspection>();

  constructor(options: InspectorOptions) {
    this.#options = options;
  }

  /** Called before the first operation. Errors are ignored, because `beforeLoad` reports them. */
  async begin(): Promise<void> {
    for (const inspection of this.#options.inspections)
      await this.#call(async (context) => inspection.begin?.(context), callSeconds).catch(() => {});
  }

  /** Called after the warm-up. Records a `workload-error` for each inspection that never passes. */
  async beforeLoad(): Promise<void> {
    const { plan, inspections, note, signal } = this.#options;
    const startSeconds = this.#seconds();
    for (const inspection of inspections) {
      const limits = { late: plan.recoveryBoundSeconds, unread: unreadSecondsMax };
      let result = await this.#inspect(inspection, callSeconds);
      while (result.state === 'late' || result.state === 'unread') {
        if (this.#seconds() - startSeconds >= limits[result.state] || !(await this.#pause())) break;
        result = await this.#inspect(inspection, callSeconds);
      }
      if (result.state === 'holds' || signal.aborted) continue;
      const when = result.state === 'mistaken' ? '' : 'before any load or fault, ';
      note('workload-error', { message: `${when}${inspection.name} ${result.problem}` });
    }
  }

  /** Resolves soon after `until` aborts. */
  async underLoad(until: AbortSignal): Promise<void> {
    const { plan, inspections, note } = this.#options;
    const watch = async (inspection: Inspection): Promise<void> => {
      let times = 0;
      // It passed before the load, so there is a result to record even if every call fails now.
      let held = this.#lastHeld.get(inspection);
      while (await this.#pause(pauseSeconds, until)) {
        const result = await this.#inspect(inspection, plan.operationTimeoutMs / 1000, until);
        if (result.state === 'broken') {
          this.#brokenUnderLoad.add(inspection);
          return result.record(note, { underLoad: true });
        }
        if (result.state === 'mistaken') return this.#noteError(inspection, result.problem);
        if (result.state === 'holds') [held, times] = [result, times + 1];
      }
      held?.record(note, { underLoad: true, times });
    };
    await Promise.all(inspections.filter(({ underLoad }) => underLoad).map(watch));
  }

  /**
   * Polls until a violation is certain, or until everything passes twice with the quiet period in
   * between, to catch late duplicates. A backlog that keeps shrinking gets up to twice the bound.
   * It may drain even after a duplicate is found, or its actions would count as lost.
   */
  async afterHealing(): Promise<void> {
    const { plan, inspections, signal } = this.#options;
    const bound = plan.recoveryBoundSeconds;
    const startSeconds = this.#seconds();
    let progress = { missing: Infinity, at: -Infinity };
    let hasHeld = false;
    let withBacklog: readonly Result[] | undefined;
    for (let round = 1; inspections.length > 0; round++) {
      const waited = this.#seconds() - startSeconds;
      const results: Result[] = [];
      for (const inspection of inspections)
        results.push(await this.#inspect(inspection, callSeconds));
      const holds = results.every(({ state }) => state === 'holds');
      const missing = results.reduce(
        (sum, each) => sum + (('missing' in each && each.missing) || 0),
        0,
      );
      const isRead = results.every(({ state }) => state !== 'unread');
      if (isRead && missing < progress.missing) progress = { missing, at: waited };
      const isCatchingUp = progress.at > 0 && waited - progress.at < bound / 4;
      const isBroken = results.some(({ state }) => state === 'broken');
      // A duplicate counts even if it is no longer visible.
      if (withBacklog !== undefined && !isBroken) return this.#record(withBacklog, cutShort);
      if (signal.aborted || results.some((result) => this.#endsWaiting(result)))
        return this.#record(results, cutShort);
      if (isBroken) withBacklog = results;
      if (holds ? hasHeld : waited >= bound && !isCatchingUp) return this.#record(results, {});
      if (!holds && waited >= 2 * bound)
        return this.#record(results, { unfinished: 'catching-up' });
      hasHeld = holds;
      await this.#pause(holds ? plan.quietSeconds : Math.min(1, round * pauseSeconds));
    }
  }

  #hasBacklog(result: Result): boolean {
    const missing = ('missing' in result && result.missing) || 0;
    return (
      result.state === 'late' || (missing > 0 && rulesOf(this.#options.plan).awaitsMissingActions)
    );
  }

  #endsWaiting(result: Result): boolean {
    return result.state === 'mistaken' || (result.state === 'broken' && !this.#hasBacklog(result));
  }

  #record(results: readonly Result[], ending: Ending): void {
    const { inspections, note, signal } = this.#options;
    for (const [at, result] of results.entries()) {
      if (this.#brokenUnderLoad.has(inspections[at]!)) continue;
      if ('record' in result) result.record(note, this.#hasBacklog(result) ? ending : {});
      else if (!signal.aborted) this.#noteError(inspections[at]!, result.problem);
    }
  }

  #noteError({ name }: Inspection, problem: string): void {
    this.#options.note('workload-error', { message: `${name} ${problem}` });
  }

  async #inspect(inspection: Inspection, seconds: number, until?: AbortSignal): Promise<Result> {
    try {
      const inspected = await this.#call((context) => inspection.inspect(context), seconds, until);
      if (inspected.state === 'holds') this.#lastHeld.set(inspection, inspected);
      return inspected;
    } catch (thrown) {
      const origin = originOf(thrown);
      const problem = `threw: ${rootCauseOf(thrown)}${origin === undefined ? '' : ` (${origin})`}`;
      return {
        state: 'unread',
        problem: thrown instanceof InspectionTimeout ? thrown.message : problem,
      };
    }
  }

  /** Stops waiting at the timeout, also for a function that ignores its signal. */
  #call<T>(
    work: (context: InspectionContext) => Promise<T>,
    secondsMin: number,
    until = this.#options.signal,
  ): Promise<T> {
    const { plan, cluster, operations, sink } = this.#options;
    const seconds = Math.max(secondsMin, plan.operationTimeoutMs / 1000);
    const abandoned = new AbortController();
    const context: InspectionContext = {
      nodes: cluster.clientAddresses ?? {},
      node: clientNodes(cluster.topology)[0]!,
      options: plan.options,
      operations,
      signal: abandoned.signal,
    };
    return new Promise<T>((resolve, reject) => {
      const abandon = (): void => {
        end();
        reject(new InspectionTimeout(`did not end within ${seconds} s`));
        abandoned.abort();
      };
      const cancel = cluster.clock.after(seconds * nsPerSecond, abandon);
      const end = (): void => (cancel(), until.removeEventListener('abort', abandon));
      if (until.aborted) return abandon();
      until.addEventListener('abort', abandon);
      const working = sink === undefined ? work(context) : asUserCode(sink, () => work(context));
      working.finally(end).then(resolve, reject);
    });
  }

  #seconds(): number {
    return this.#options.cluster.clock.now() / nsPerSecond;
  }

  /** False if the signal has aborted. */
  #pause(seconds = pauseSeconds, until = this.#options.signal): Promise<boolean> {
    return sleep(this.#options.cluster.clock, seconds * nsPerSecond, until).then(
      () => true,
      () => false,
    );
  }
}

class InspectionTimeout extends Error {}
