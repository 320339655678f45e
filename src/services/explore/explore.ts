/**
 * The entry point of `dsp explore`, which tries the races of two requests and the failures of
 * single statements. README.md follows an example through this folder.
 *
 * An exploration watches the idle service. Its source, actions or recorded traffic, then surveys
 * each request: it sends the request undisturbed to learn what it does. From that follow the
 * subjects, each a request or a pair, and their trials, each one execution with a failure or a
 * race. An exploration reaches no verdict: it records marks (entries) in the history, which
 * `checkers/explore` judges afterwards.
 */
import { present } from '../../core/data/present.ts';
import {
  type Coverage,
  type ExploreMarks,
  isQuotaSubject,
  type UntestedSubject,
} from '../../core/model/explore.ts';
import type { ServiceTimer } from '../../core/seams/statement-scheduler.ts';
import { TimeLimitReached } from '../../core/model/time-limit.ts';
import { clockMs } from '../../core/time.ts';
import { splitSubjectSuffix } from '../../core/model/subject-name.ts';
import { ActionSource } from './action-source.ts';
import { isLinkToBroker } from './blind-spots.ts';
import type { ExploreContext } from './context.ts';
import { untracedWritesIn } from './delayed-work.ts';
import type { DatabaseSchema } from './footprint.ts';
import type { SharedExploration } from './pass.ts';
import { isQuotaGap, quotaMaxOf, QuotaSearch } from './quotas/quota-search.ts';
import { RepairWatch } from './repair-watch.ts';
import { ServiceRestarts } from './service-restarts.ts';
import type { RequestSource, SourceHost, TrialResults } from './request-source.ts';
import { Rounds } from './rounds.ts';
import { Unexplorable } from './seams.ts';
import { type PlannedSubject, selectSubjects, withSubstitutes } from './subjects.ts';
import { Suspicions } from './suspicions.ts';
import { TimeBudget } from './time-budget.ts';
import { TimerWatch } from './timers.ts';
import { TrialQueue } from './trial-queue.ts';
import {
  depthLimitsOf,
  gapsOf,
  methodLimitsOf,
  unscheduledWork,
  untestedSubjects,
} from './untested.ts';
import { unusedIntentsOf } from './unused-intents.ts';

/** How often the plan is made again, because slow background work has shown itself. */
const replansMax = 2;

export type OpenSource = (context: ExploreContext, host: SourceHost) => RequestSource;

const openActions: OpenSource = (context, host) => new ActionSource(context, host);

/** Also resolves if the run is interrupted, after recording which trials are left. */
export const explore = (context: ExploreContext, openSource = openActions): Promise<void> =>
  new Explorer(context, openSource).run();

class Explorer {
  readonly #context: ExploreContext;
  readonly #source: RequestSource;
  readonly #startMs: number;
  /** By type and subject. They are recorded last, because a new plan may remove their cause. */
  readonly #inconclusive = new Map<string, ExploreMarks['explore-doubt']>();
  /** By subject, a cause that the source excuses. It leaves the subject untested. */
  readonly #excused = new Map<string, string>();
  readonly #timers: TimerWatch;
  #replans = 0;
  /** The writes that belong to no known request or timer. */
  #untracedWrites: readonly ServiceTimer[] = [];
  readonly #suspicions: Suspicions;
  readonly #restarts: ServiceRestarts;
  readonly #repairs: RepairWatch;
  readonly #budget: TimeBudget;
  /** The rounds of the present plan. */
  #rounds: Rounds | undefined;
  #quotas: QuotaSearch | undefined;
  /** The background work that trials could not test, by subject and reason. */
  readonly #untestedWork = new Map<string, UntestedSubject>();
  /** The subjects' runners add each action whose result has shown another action's change. */
  readonly #provenReaders = new Set<string>();
  /** All subjects, including those that the flags leave out. */
  #subjects: readonly PlannedSubject[] = [];
  /** The tables and columns that change while the service is idle. They are not compared. */
  #backgroundWrites: readonly string[] = [];
  /** One queue for each selected subject. */
  #queues: readonly TrialQueue[] = [];

  constructor(context: ExploreContext, openSource: OpenSource) {
    this.#context = context;
    this.#suspicions = new Suspicions(context.onFinding);
    this.#restarts = new ServiceRestarts(context);
    this.#repairs = new RepairWatch(context);
    this.#budget = new TimeBudget(context);
    this.#source = openSource(context, {
      markInconclusive: (subject, type, why) => this.#markInconclusive(subject, type, why),
      giveUp: (subject, error) => this.#giveUp(subject, error),
      showProgress: (subject, activity) => this.#showProgress(subject, activity),
      isOutOfTime: () => this.#budget.isSpent,
    });
    this.#timers = new TimerWatch(context);
    this.#startMs = clockMs(context.clock);
  }

  async run(): Promise<void> {
    const { note, signal } = this.#context;
    let isInterrupted = false;
    try {
      await this.#source.open?.();
      while ((await this.#runSubjects(await this.#plan())) === 'replan') this.#discardPlan();
      this.#source.conclude(this.#results);
    } catch (error) {
      if (!signal.aborted) throw error;
      if (signal.reason instanceof TimeLimitReached) this.#markOutOfTime(signal.reason);
      else isInterrupted = true;
    } finally {
      for (const cause of this.#inconclusive.values()) note('explore-doubt', cause);
    }
    if (isInterrupted)
      note('explore-doubt', { type: 'interrupted', why: 'the exploration was interrupted' });
    note('explore-ended', this.#summary());
  }

  /** Marks what the time limit has cut short, apart from the trials that are left. */
  #markOutOfTime({ message }: TimeLimitReached): void {
    const type = 'out-of-time';
    const { pending } = this.#suspicions;
    for (const { queue, differences } of pending) {
      const why = `${message} before a restart could confirm this: ${differences[0]!.summary}`;
      this.#markUnexcused(queue.subject.id, type, why);
    }
    const running = this.#rounds?.running;
    const hasTrialsLeft = this.#coverage.some(({ tried, planned }) => tried < planned);
    if (running?.isEmpty)
      this.#markUnexcused(running.subject.id, type, `${message} before its last check`);
    else if (this.#rounds === undefined || (pending.length === 0 && !hasTrialsLeft)) {
      const step = this.#rounds ? 'before the last checks' : 'before the trials were planned';
      this.#inconclusive.set(type, { type, why: `${message} ${step}` });
    }
  }

  #summary(): ExploreMarks['explore-ended'] {
    const context = this.#context;
    const { surveyed, selected, keepsWarmUp } = this.#source;
    const {
      untested,
      limits,
      methodLimits = [],
      ...ofSource
    } = this.#source.summarize(this.#results);
    const gaps = [
      ...gapsOf(context, surveyed, keepsWarmUp, this.#backgroundWrites),
      ...limits,
      ...(this.#quotas?.gaps ?? []),
      ...depthLimitsOf(this.#queues),
    ];
    return {
      coverage: this.#coverage,
      seconds: Number(this.#elapsedSeconds().toFixed(1)),
      hasWritten: this.#hasWritten,
      restless: this.#backgroundWrites,
      unusedIntents: unusedIntentsOf(context, surveyed),
      untested: [
        ...untestedSubjects(this.#subjects, this.#queues, context.settings).filter(
          ({ subject }) => !this.#excused.has(subject),
        ),
        ...Array.from(this.#excused, ([subject, why]) => ({ subject, why })),
        ...untested,
        ...unscheduledWork(context, selected, this.#timers.unscheduled, this.#untracedWrites),
        ...this.#untestedWork.values(),
      ],
      limits: [
        ...methodLimitsOf(context.settings),
        `quotas above ${quotaMaxOf(context.settings)}`,
        `timers that run less often than every ${this.#timers.knownPeriodSecondsMax} s`,
        ...methodLimits,
        ...gaps,
      ],
      gaps,
      ...ofSource,
    };
  }

  /** The trials of an excused subject prove nothing, so they are neither tried nor left. */
  get #coverage(): Coverage[] {
    return this.#queues
      .map(({ coverage }) => coverage)
      .filter(({ subject }) => !this.#excused.has(subject));
  }

  get #results(): TrialResults {
    const tried = this.#coverage.filter((each) => each.tried > 0).map(({ subject }) => subject);
    return { provenReaders: this.#provenReaders, tried: new Set(tried), excused: this.#excused };
  }

  /** A read such as a GET counts as writing only if it changed rows. */
  get #hasWritten(): boolean {
    return this.#source.surveyed.some((each) => (each.isRead ? each.changesRows : each.writes));
  }

  /** Work that no execution waited for may be why a subject is inconclusive, unless it crashed. */
  #discardPlan(): void {
    this.#replans += 1;
    this.#rounds = undefined;
    this.#quotas = undefined;
    this.#untestedWork.clear();
    this.#excused.clear();
    for (const [key, { type }] of this.#inconclusive)
      if (type !== 'crash') this.#inconclusive.delete(key);
  }

  /** Looks for slow timers and delayed work, which the present plan does not wait for. */
  async #needsNewPlan(schema: DatabaseSchema): Promise<boolean> {
    const { surveyed, skipsSlowWork } = this.#source;
    const mayReplan = this.#replans < replansMax && !this.#budget.isSpent;
    const needsTimers = mayReplan && !skipsSlowWork;
    if (needsTimers && (await this.#timers.findSlowTimer(surveyed, schema))) return true;
    const writes = untracedWritesIn(await this.#context.scheduler.timers(), surveyed, schema);
    this.#untracedWrites = writes;
    // A repair follows a failure, so sending the requests undisturbed would not find its cause.
    const delayed = writes.filter(({ key }) => !this.#repairs.repairers.has(key));
    return mayReplan && delayed.length > 0 && (await this.#source.traceDelayedWrites(delayed));
  }

  /** Surveys the service, and fills a trial queue for each selected subject. */
  async #plan(): Promise<SharedExploration> {
    const context = this.#context;
    const { requests, state, settings } = context;
    const backgroundWrites = await this.#timers.watchIdleService();
    this.#backgroundWrites = backgroundWrites;
    const { subjects, readers, schema } = await this.#source.plan({
      schema: { tables: state.tables, ignore: [...requests.ignore, ...backgroundWrites] },
      timers: this.#timers.periodic,
      backgroundWrites,
    });

    this.#subjects = subjects;
    const isSurveyIncomplete = this.#inconclusive.size + this.#excused.size > 0;
    this.#queues = selectSubjects(subjects, settings, isSurveyIncomplete).map(
      (subject) => new TrialQueue(subject, schema, settings, context.killable),
    );
    return {
      context,
      preparer: this.#source.preparer,
      schema,
      readers,
      provenReaders: this.#provenReaders,
      suspicions: this.#suspicions,
      restarts: this.#restarts,
      repairs: this.#repairs,
      budget: this.#budget,
      markUntested: (subject, why) =>
        this.#untestedWork.set(subject + why, { subject: `work of ${subject}`, why }),
      isLinkToBroker: (link) => isLinkToBroker(link, this.#source.surveyed),
      markInconclusive: (subject, type, why) => this.#markInconclusive(subject, type, why),
      markUnconfirmed: (subject, why) => this.#markUnexcused(subject, 'not-repeated', why),
      giveUp: (subject, error) => this.#giveUp(subject, error),
      showProgress: (subject, activity) => this.#showProgress(subject, activity),
    };
  }

  async #raceAtQuotas(shared: SharedExploration): Promise<'done' | 'replan'> {
    const { settings, killable } = this.#context;
    this.#quotas = new QuotaSearch(shared, this.#source);
    const subjects = await this.#quotas.plan();
    const queues = subjects.map((each) => new TrialQueue(each, shared.schema, settings, killable));
    this.#source.addSubjects?.(subjects);
    this.#subjects = [...this.#subjects, ...subjects];
    this.#queues = [...this.#queues, ...queues];
    this.#rounds = new Rounds(shared, queues);
    return this.#rounds.run(() => this.#needsNewPlan(shared.schema));
  }

  /** Stops for a new plan if slow work shows itself, because the trials have not waited for it. */
  async #runSubjects(shared: SharedExploration): Promise<'done' | 'replan'> {
    const needsNewPlan = () => this.#needsNewPlan(shared.schema);
    let queues = this.#queues;
    do {
      this.#rounds = new Rounds(shared, queues);
      if ((await this.#rounds.run(needsNewPlan)) === 'replan') return 'replan';
      queues = await this.#planSubstitutes(queues, shared.schema);
    } while (queues.length > 0);
    if ((await this.#raceAtQuotas(shared)) === 'replan') return 'replan';
    if (this.#hasWritten && !this.#budget.isSpent)
      await this.#timers.completeLookout(this.#source.surveyed, this.#budget.leftMs);
    return (await needsNewPlan()) ? 'replan' : 'done';
  }

  /** Returns new queues for the excused ones of `finished`, where the source has a choice. */
  async #planSubstitutes(
    finished: readonly TrialQueue[],
    schema: DatabaseSchema,
  ): Promise<TrialQueue[]> {
    const { settings, killable } = this.#context;
    // The regression test of a finding needs the requests that have shown it.
    const inconclusive = finished
      .filter((queue) => this.#excused.has(queue.subject.id) && !this.#suspicions.concerns(queue))
      .map(({ subject }) => subject.id);
    const substitutes = (await this.#source.findSubstitutes?.(inconclusive)) ?? [];
    const ids = new Set(substitutes.map(({ id }) => id));
    for (const id of ids) this.#excused.delete(id);
    const queues = substitutes.map((each) => new TrialQueue(each, schema, settings, killable));
    this.#subjects = withSubstitutes(this.#subjects, substitutes);
    this.#queues = [...this.#queues.filter(({ subject }) => !ids.has(subject.id)), ...queues];
    return queues;
  }

  /** An `Unexplorable` ends only its subject. Any other error ends the exploration. */
  #giveUp(subject: string, error: unknown): void {
    if (!(error instanceof Unexplorable) || this.#context.signal.aborted) throw error;
    this.#markInconclusive(subject, error.type, error.message);
  }

  /** Records why a subject cannot pass, once for each type of cause. */
  #markInconclusive(subject: string, type: string, why: string): void {
    const isGap = isQuotaSubject(subject) && isQuotaGap(type) && !this.#context.settings.only;
    if (isGap) this.#quotas?.addGap(splitSubjectSuffix(subject)[0], why);
    if (isGap || this.#source.excuses(type))
      this.#excused.set(subject, this.#excused.get(subject) ?? why);
    else this.#markUnexcused(subject, type, why);
  }

  #markUnexcused(subject: string, type: string, why: string): void {
    const key = `${type} ${subject}`;
    if (!this.#inconclusive.has(key)) this.#inconclusive.set(key, { subject, type, why });
  }

  #showProgress(subject: string, activity?: string): void {
    const all = this.#coverage;
    const total = (count: 'tried' | 'planned') => all.reduce((sum, each) => sum + each[count], 0);
    const secondsLeft = this.#rounds?.estimateSecondsLeft();
    const counts = { tried: total('tried'), planned: total('planned') };
    this.#context.onProgress({ subject, ...counts, ...present({ activity, secondsLeft }) });
  }

  #elapsedSeconds(): number {
    return (clockMs(this.#context.clock) - this.#startMs) / 1000;
  }
}
