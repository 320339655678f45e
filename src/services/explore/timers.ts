/**
 * Finds the periodic work of a service: its polls and cron jobs, and how often they run.
 *
 * A short watch at the start finds the fast timers. Waiting for slow ones would delay every
 * exploration, so the scheduler looks out for them during the trials. Only if it sees a candidate
 * is the idle service watched for longer.
 */
import type { Observation, Statement } from '../../core/model/explore.ts';
import { isKeyValue, isServiceCall } from '../../wire/protocols/registry.ts';
import type { ServiceTimer } from '../../core/seams/statement-scheduler.ts';
import { clockMs, nsPerMs, sleep } from '../../core/time.ts';
import { templateOf } from '../../wire/scheduler/templates.ts';
import type { ExploreContext } from './context.ts';
import {
  canConflict,
  changedNames,
  type DatabaseSchema,
  type Footprint,
  footprintOf,
} from './footprint.ts';
import { awaitSettled } from './settle.ts';
import { quietMsByTrailing } from './trailing.ts';

interface Surveyed {
  readonly observed: Observation;
  readonly work?: Pick<Observation, 'statements'>;
}

/** The first watch is just long enough for a timer that fires each second. */
const firstWatchMs = 1100;
/** Each execution waits for the timers that matter to it, so slower ones are not scheduled. */
export const periodMsMax = 11_000;
/** The least time in which a slow timer can show itself, before a short exploration ends. */
export const lookoutMsMin = 5500;

/** A long poll of another service is not periodic: it returns as soon as there is work. */
const lacksPeriod = ({ isPoll, periodMs, protocol }: ServiceTimer): boolean =>
  isPoll && periodMs === undefined && !isServiceCall(protocol);

/** Whether the timer may find work in what a request with this footprint writes. */
export function mayFindWorkOf(
  timer: Pick<Statement, 'protocol' | 'text' | 'to'> & { readonly isPoll?: boolean },
  { writes }: Footprint,
  schema: DatabaseSchema,
): boolean {
  const { reads } = footprintOf({ statements: [timer], rows: [] }, schema);
  // A command that takes a job from Redis is a write, and looks for work too.
  const used = isKeyValue(timer.protocol) ? new Set([`@${timer.to}`]) : reads;
  const none = new Set<string>();
  return (
    timer.isPoll === true && canConflict({ reads: none, writes }, { reads: used, writes: none })
  );
}

export class TimerWatch {
  /** The timers that the idle service has repeated. */
  periodic: readonly ServiceTimer[] = [];
  /** The candidates that it has not repeated in time, and that may find a request's work. */
  unscheduled: readonly ServiceTimer[] = [];
  readonly #context: ExploreContext;
  /** The keys of the candidates that have had their watch. */
  readonly #awaited = new Set<string>();
  /** A long watch has found nothing, and later candidates are probably no timers either. */
  #hasWatchedInVain = false;
  #startMs = 0;
  #shortestWatchMs = firstWatchMs;

  constructor(context: ExploreContext) {
    this.#context = context;
  }

  /** A timer with a longer period may have been missed, or was not scheduled. */
  get knownPeriodSecondsMax(): number {
    const watchedMs = clockMs(this.#context.clock) - this.#startMs;
    return Math.floor(Math.min(watchedMs, periodMsMax) / 1000);
  }

  /**
   * Lets the scheduler learn the background traffic. Resolves to the background writes: the tables
   * and columns that change without any request, in two periods in a row.
   */
  async watchIdleService(): Promise<string[]> {
    const { clock, state, requests: workload, signal } = this.#context;
    await awaitSettled(this.#context, 0);
    await sleep(clock, quietMsByTrailing.slow * nsPerMs, signal);
    this.#startMs ||= clockMs(clock);
    const watch = async (): Promise<string[]> => {
      await state.checkpoint();
      await this.#learn(this.#shortestWatchMs, periodMsMax, (timers) => this.#newIn(timers));
      return changedNames(await state.changes(), { tables: state.tables, ignore: workload.ignore });
    };
    const first = await watch();
    if (first.length === 0) return [];
    this.#shortestWatchMs = Math.max(firstWatchMs, ...this.periodic.map((each) => each.periodMs!));
    return (await watch()).filter((name) => first.includes(name));
  }

  /** Idles until a slow timer has had its chance. A worker that has sent nothing gets longer. */
  async completeLookout(surveyed: readonly Surveyed[], msMax: number): Promise<void> {
    const { clock, workers, signal } = this.#context;
    const statements = surveyed.flatMap(({ observed }) => observed.statements);
    const senders = new Set([...this.periodic, ...statements].map(({ from }) => from));
    const isWorkerSilent = workers.length > 0 && !workers.some((node) => senders.has(node));
    const leftMs = this.#startMs + (isWorkerSilent ? periodMsMax : lookoutMsMin) - clockMs(clock);
    if (leftMs > 0) await sleep(clock, Math.min(leftMs, msMax) * nsPerMs, signal);
  }

  /**
   * Watches the candidates that may find the work of these requests. Resolves to whether one has
   * proved periodic. The requests must then be surveyed again.
   */
  async findSlowTimer(surveyed: readonly Surveyed[], schema: DatabaseSchema): Promise<boolean> {
    const { scheduler } = this.#context;
    const footprints = surveyed.map(({ observed }) => footprintOf(observed, schema));
    const usual = new Set(
      surveyed
        .flatMap(({ observed }) => observed.statements)
        .filter(({ actor, isLate }) => actor !== undefined && !isLate)
        .map(templateOf),
    );
    const matters = (timer: ServiceTimer): boolean =>
      !usual.has(templateOf(timer)) &&
      footprints.some((each) => mayFindWorkOf(timer, each, schema));
    const all = await scheduler.timers();
    const candidates = this.#newIn(all).filter(matters);
    const isCandidate = ({ key }: ServiceTimer): boolean =>
      candidates.some((each) => each.key === key);
    if (candidates.length > 0 && !this.#hasWatchedInVain) {
      const pending = (timers: readonly ServiceTimer[]) =>
        timers.filter(isCandidate).filter(lacksPeriod);
      await this.#learn(0, 2 * periodMsMax, pending);
      if (this.periodic.some(isCandidate)) return true;
      this.#hasWatchedInVain = true;
    }
    const ofWork = new Set(surveyed.flatMap(({ work }) => work?.statements ?? []).map(templateOf));
    const isSlow = (timer: ServiceTimer) =>
      lacksPeriod(timer) || (timer.periodMs ?? 0) > periodMsMax;
    this.unscheduled = all
      .filter((timer) => isSlow(timer) && matters(timer))
      .filter((timer) => !ofWork.has(templateOf(timer)));
    return false;
  }

  #newIn(timers: readonly ServiceTimer[]): ServiceTimer[] {
    return timers.filter((timer) => lacksPeriod(timer) && !this.#awaited.has(timer.key));
  }

  /** Watches for at least `msMin`, and then until `pending` is empty or `msMax` has passed. */
  async #learn(
    msMin: number,
    msMax: number,
    pending: (timers: readonly ServiceTimer[]) => readonly ServiceTimer[],
  ): Promise<void> {
    const isEnough = (timers: readonly ServiceTimer[]): boolean => pending(timers).length === 0;
    const timers = await this.#context.scheduler.learnBackground(msMin, { msMax, isEnough });
    for (const { key } of pending(timers)) this.#awaited.add(key);
    this.periodic = timers.filter(({ periodMs = Infinity }) => periodMs <= periodMsMax);
  }
}
