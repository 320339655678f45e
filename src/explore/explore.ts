/**
 * The entry point of `dsp explore`, which tries the races of two requests and the failures of
 * single statements. README.md follows an example through this folder.
 *
 * An exploration watches the idle service, and then surveys each request of the workload's actions:
 * it sends the request undisturbed to learn what it does. From that it derives the subjects, each a
 * request or a pair, and runs their trials, each one execution with a failure or a race. It reaches
 * no verdict: it records marks (entries) in the history, which `checkers/explore` judges
 * afterwards.
 */
import type { ExploreMarks, UntestedSubject } from '../core/model/explore.ts';
import type { ServiceTimer } from '../core/seams/statement-scheduler.ts';
import { clockMs } from '../core/time.ts';
import { blindSpotsOf, isLinkToBroker } from './blind-spots.ts';
import type { ExploreContext } from './context.ts';
import { findDelayingActions, untracedWritesIn } from './delayed-work.ts';
import type { DatabaseSchema } from './footprint.ts';
import { RequestPreparer } from './request-preparer.ts';
import { Unexplorable } from './seams.ts';
import { type SharedExploration, SubjectRunner } from './subject-runner.ts';
import { namesAction, type PlannedSubject, planSubjects, selectSubjects } from './subjects.ts';
import { isAcceptedInSurvey, isReadOnly, surveyAction, type SurveyedRequest } from './survey.ts';
import { TimerWatch } from './timers.ts';
import { TrialQueue } from './trial-queue.ts';
import {
  describeMissingWrite,
  methodLimitsOf,
  unscheduledWork,
  untestedSubjects,
  whyNoSubject,
} from './untested.ts';

/** How often the plan is made again, because slow background work has shown itself. */
const replansMax = 2;

/** Also resolves if the run is interrupted, after recording which trials are left. */
export const explore = (context: ExploreContext): Promise<void> => new Explorer(context).run();

class Explorer {
  readonly #context: ExploreContext;
  readonly #preparer: RequestPreparer;
  readonly #startMs: number;
  /** By type and subject. They are recorded last, because a new plan may remove their cause. */
  readonly #inconclusive = new Map<string, ExploreMarks['explore-doubt']>();
  readonly #timers: TimerWatch;
  #replans = 0;
  /** The writes that belong to no known request or timer. */
  #untracedWrites: readonly ServiceTimer[] = [];
  /** The actions that start work after a long delay. Undefined until such writes are seen. */
  #delayingActions: readonly string[] | undefined;
  /** The keys of the differences that need no further confirmation. */
  readonly #reported = new Set<string>();
  /** The background work that trials could not test, by subject and reason. */
  readonly #untestedWork = new Map<string, UntestedSubject>();
  #surveyed: SurveyedRequest[] = [];
  /** The actions that ended without any request in the survey. */
  #silentActions: string[] = [];
  /** The subjects' runners add each action whose result has shown another action's change. */
  readonly #provenReaders = new Set<string>();
  /** The actions that look like writes and change nothing, but are among the proven readers. */
  readonly #takenForReads: string[] = [];
  /** All subjects, including those that the flags leave out. */
  #subjects: readonly PlannedSubject[] = [];
  /** The tables and columns that change while the service is idle. They are not compared. */
  #backgroundWrites: readonly string[] = [];
  /** One queue for each selected subject. */
  #queues: readonly TrialQueue[] = [];

  constructor(context: ExploreContext) {
    this.#context = context;
    this.#preparer = new RequestPreparer(context);
    this.#timers = new TimerWatch(context);
    this.#startMs = clockMs(context.clock);
  }

  async run(): Promise<void> {
    const { note, settings, signal } = this.#context;
    let isInterrupted = false;
    try {
      while ((await this.#runSubjects(await this.#plan())) === 'replan') this.#discardPlan();
      this.#markMissingWrites();
    } catch (error) {
      if (!signal.aborted) throw error;
      isInterrupted = true;
    } finally {
      for (const cause of this.#inconclusive.values()) note('explore-doubt', cause);
    }
    if (isInterrupted)
      note('explore-doubt', { type: 'interrupted', why: 'the exploration was interrupted' });
    note('explore-ended', {
      coverage: this.#queues.map(({ coverage }) => coverage),
      seconds: Number(this.#elapsedSeconds().toFixed(1)),
      hasWritten: this.#hasWritten,
      restless: this.#backgroundWrites,
      untested: [
        ...untestedSubjects(this.#subjects, this.#queues, settings),
        ...this.#requestsWithoutSubject(),
        ...unscheduledWork(
          this.#context,
          this.#selected,
          this.#timers.unscheduled,
          this.#untracedWrites,
        ),
        ...this.#untestedWork.values(),
      ],
      limits: [
        ...methodLimitsOf(
          this.#context,
          this.#surveyed,
          this.#preparer.keepsWarmUp,
          this.#backgroundWrites,
        ),
        `timers that run less often than every ${this.#timers.knownPeriodSecondsMax} s`,
        ...this.#takenForReads.map((action) => `writes of ${action}, which only read in this run`),
      ],
    });
  }

  /** A read such as a GET counts as writing only if it changed rows. */
  get #hasWritten(): boolean {
    return this.#surveyed.some((each) => (each.isRead ? each.changesRows : each.writes));
  }

  get #selected(): SurveyedRequest[] {
    return this.#surveyed.filter(({ action }) => this.#isSelected(action));
  }

  /** Work that no execution waited for may be why a subject is inconclusive, unless it crashed. */
  #discardPlan(): void {
    this.#replans += 1;
    this.#untestedWork.clear();
    for (const [key, { type }] of this.#inconclusive)
      if (type !== 'crash') this.#inconclusive.delete(key);
  }

  /** Looks for slow timers and delayed work, which the present plan does not wait for. */
  async #needsNewPlan(schema: DatabaseSchema): Promise<boolean> {
    const context = this.#context;
    const mayReplan = this.#replans < replansMax && !this.#isOutOfTime();
    if (mayReplan && (await this.#timers.findSlowTimer(this.#surveyed, schema))) return true;
    const writes = untracedWritesIn(await context.scheduler.timers(), this.#surveyed, schema);
    this.#untracedWrites = writes;
    if (!mayReplan || writes.length === 0 || this.#delayingActions !== undefined) return false;
    this.#delayingActions = [];
    try {
      this.#delayingActions = await findDelayingActions(
        writes,
        this.#selected,
        context,
        this.#preparer,
      );
    } catch (error) {
      this.#giveUp(this.#selected[0]!.id, error);
    }
    return this.#delayingActions.length > 0;
  }

  /** Surveys the service, and fills a trial queue for each selected subject. */
  async #plan(): Promise<SharedExploration> {
    const context = this.#context;
    const { requests, state, settings } = context;
    this.#backgroundWrites = await this.#timers.watchIdleService();
    const schema = {
      tables: state.tables,
      ignore: [...requests.ignore, ...this.#backgroundWrites],
    };
    await this.#surveyAll(schema);

    const byAction = Map.groupBy(this.#surveyed, ({ action }) => action);
    // The read-only actions run after each execution, to show what clients would see.
    const readers = requests.actions.filter((name) => byAction.get(name)?.every(isReadOnly));
    for (const request of this.#selected) {
      const unreadLinks = request.unreadLinks.filter(
        (link) => !isLinkToBroker(link, this.#surveyed),
      );
      const spots = blindSpotsOf(
        { ...request, unreadLinks },
        this.#backgroundWrites,
        readers.length > 0,
        schema,
      );
      for (const [type, why] of spots) this.#markInconclusive(request.id, type, why);
    }

    const { idempotent } = requests;
    this.#subjects = planSubjects(this.#surveyed, { idempotent, readers }, schema, settings.only);
    this.#queues = selectSubjects(this.#subjects, settings, this.#inconclusive.size > 0).map(
      (subject) => new TrialQueue(subject, schema, settings.preemptions, context.killable),
    );
    return {
      context,
      preparer: this.#preparer,
      schema,
      readers,
      provenReaders: this.#provenReaders,
      reported: this.#reported,
      markUntested: (subject, why) =>
        this.#untestedWork.set(subject + why, { subject: `work of ${subject}`, why }),
      isLinkToBroker: (link) => isLinkToBroker(link, this.#surveyed),
      markInconclusive: (subject, type, why) => this.#markInconclusive(subject, type, why),
      onTrial: (subject) => this.#showProgress(subject),
      isOutOfTime: () => this.#isOutOfTime(),
    };
  }

  /**
   * A service may create a row on first use, and remember its id. Undoing the warm-up has removed
   * that row, so its requests do not succeed. The warm-up is then repeated and kept.
   */
  async #surveyAll(schema: DatabaseSchema): Promise<void> {
    let errors = await this.#survey(schema);
    const refused = this.#surveyed.filter((each) => !isAcceptedInSurvey(each));
    const failedActions = [...errors.keys(), ...refused.map(({ action }) => action)];
    const mayRetry =
      !this.#preparer.keepsWarmUp &&
      !this.#isOutOfTime() &&
      errors.values().every(({ type }) => type === 'workload-failed');
    if (mayRetry && failedActions.some((action) => this.#isSelected(action)))
      try {
        await this.#preparer.warmUpAgain();
        errors = await this.#survey(schema);
      } catch (error) {
        // The warm-up has no subject, so any of the actions that needed it gets the error.
        this.#giveUp(failedActions[0]!, error);
      }
    for (const [action, error] of errors) this.#giveUp(action, error);
  }

  /** A POST without an effect may be a search. Only the trials of other actions can prove that. */
  #markMissingWrites(): void {
    for (const [action, requests] of Map.groupBy(this.#surveyed, (each) => each.action)) {
      const why = describeMissingWrite(requests, this.#context);
      if (why === undefined || !this.#isSelected(action)) continue;
      if (this.#provenReaders.has(action)) this.#takenForReads.push(action);
      else this.#markInconclusive(action, 'writes-nothing', why);
    }
    for (const action of this.#silentActions) {
      if (!this.#isSelected(action) || this.#context.requests.readOnly.includes(action)) continue;
      const why = `${action} was not tested: it sends no request, alone or after the other actions`;
      this.#markInconclusive(action, 'writes-nothing', why);
    }
  }

  #requestsWithoutSubject(): UntestedSubject[] {
    const covered = new Set(this.#subjects.flatMap(({ requests }) => requests));
    const surveyedActions = new Set(this.#surveyed.map(({ action }) => action));
    return [
      ...this.#surveyed
        .filter((request) => !covered.has(request))
        .map((request) => ({ subject: request.id, why: whyNoSubject(request) })),
      ...this.#context.requests.actions
        .filter((action) => !surveyedActions.has(action))
        .map((subject) => ({ subject, why: 'no request of it was sent' })),
    ];
  }

  /** Surveys all actions afresh. Resolves to the errors of those that could not be surveyed. */
  async #survey(schema: DatabaseSchema): Promise<Map<string, Unexplorable>> {
    const errors = new Map<string, Unexplorable>();
    this.#surveyed = [];
    this.#silentActions = [];
    for (const action of this.#context.requests.actions) {
      this.#showProgress(action);
      try {
        if (this.#isOutOfTime()) throw new Unexplorable('not-begun', 'the time limit came first');
        const isDelaying = this.#delayingActions?.includes(action) === true;
        const basis = { schema, timers: this.#timers.periodic, isDelaying };
        const requests = await surveyAction(action, this.#context, this.#preparer, basis);
        this.#surveyed.push(...requests);
        if (requests.length === 0) this.#silentActions.push(action);
      } catch (error) {
        if (!(error instanceof Unexplorable) || this.#context.signal.aborted) throw error;
        errors.set(action, error);
      }
    }
    return errors;
  }

  /**
   * Runs the subjects in two rounds. The first has only the trials that are likeliest to find a
   * bug, so that a time limit does not leave the later subjects untried. It stops for a new plan if
   * slow work shows itself, because the trials have not waited for that.
   */
  async #runSubjects(shared: SharedExploration): Promise<'done' | 'replan'> {
    const unfinished = new Set(this.#queues);
    for (const isFirstRound of [true, false])
      for (const queue of unfinished) {
        const { id } = queue.subject;
        if (await this.#needsNewPlan(shared.schema)) return 'replan';
        if (this.#isOutOfTime()) return 'done';
        this.#showProgress(id);
        try {
          await new SubjectRunner(shared, queue, isFirstRound).run();
          if (queue.isEmpty) unfinished.delete(queue);
        } catch (error) {
          this.#giveUp(id, error);
          unfinished.delete(queue);
        }
      }
    if (this.#hasWritten && !this.#isOutOfTime())
      await this.#timers.completeLookout(this.#surveyed);
    return (await this.#needsNewPlan(shared.schema)) ? 'replan' : 'done';
  }

  /** An `Unexplorable` ends only its subject. Any other error ends the exploration. */
  #giveUp(subject: string, error: unknown): void {
    if (!(error instanceof Unexplorable) || this.#context.signal.aborted) throw error;
    this.#markInconclusive(subject, error.type, error.message);
  }

  /** Records why a subject cannot pass, once for each type of cause. */
  #markInconclusive(subject: string, type: string, why: string): void {
    const key = `${type} ${subject}`;
    if (!this.#inconclusive.has(key)) this.#inconclusive.set(key, { subject, type, why });
  }

  #showProgress(subject: string): void {
    const all = this.#queues.map(({ coverage }) => coverage);
    const total = (count: 'tried' | 'planned') => all.reduce((sum, each) => sum + each[count], 0);
    this.#context.onProgress({ subject, tried: total('tried'), planned: total('planned') });
  }

  #isSelected(action: string): boolean {
    return this.#context.settings.only?.some((pattern) => namesAction(pattern, action)) ?? true;
  }

  #isOutOfTime(): boolean {
    return this.#elapsedSeconds() >= (this.#context.settings.timeLimitSeconds ?? Infinity);
  }

  #elapsedSeconds(): number {
    return (clockMs(this.#context.clock) - this.#startMs) / 1000;
  }
}
