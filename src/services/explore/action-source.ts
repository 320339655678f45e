/** A workload's actions as the source of an exploration's requests. */
import type { ServiceTimer } from '../../core/seams/statement-scheduler.ts';
import { blindSpotsOf, isLinkToBroker } from './blind-spots.ts';
import type { ExploreContext } from './context.ts';
import { findDelayingActions } from './delayed-work.ts';
import { seriesOfAction } from './quotas/action-series.ts';
import type { SeriesChoice } from './quotas/series.ts';
import { RequestPreparer } from './request-preparer.ts';
import type {
  IdleService,
  RequestSource,
  SourceHost,
  SourcePlan,
  SourceSummary,
  TrialResults,
} from './request-source.ts';
import { Unexplorable } from './seams.ts';
import { namesAction, type PlannedSubject, planSubjects } from './subjects.ts';
import { isAcceptedInSurvey, isReadOnly, surveyAction, type SurveyedRequest } from './survey.ts';
import { describeMissingWrite, whyNoSubject } from './untested.ts';

export class ActionSource implements RequestSource {
  readonly preparer: RequestPreparer;
  surveyed: SurveyedRequest[] = [];
  readonly #context: ExploreContext;
  readonly #host: SourceHost;
  /** The actions that start work after a long delay. Undefined until such writes are seen. */
  #delayingActions: readonly string[] | undefined;
  /** The actions that ended without any request in the survey. */
  #silentActions: string[] = [];
  /** The actions that look like writes and change nothing, but are among the proven readers. */
  readonly #takenForReads: string[] = [];
  #subjects: readonly PlannedSubject[] = [];

  constructor(context: ExploreContext, host: SourceHost) {
    this.#context = context;
    this.#host = host;
    this.preparer = new RequestPreparer(context);
  }

  get selected(): SurveyedRequest[] {
    return this.surveyed.filter(({ action }) => this.#isSelected(action));
  }

  get keepsWarmUp(): boolean {
    return this.preparer.keepsWarmUp;
  }

  async plan(idle: IdleService): Promise<SourcePlan> {
    const { requests, settings } = this.#context;
    const { schema, timers, backgroundWrites } = idle;
    this.preparer.learnTimers(timers, schema);
    await this.#surveyAll(idle);

    const byAction = Map.groupBy(this.surveyed, ({ action }) => action);
    const readers = requests.actions.filter((name) => byAction.get(name)?.every(isReadOnly));
    for (const request of this.selected) {
      const unreadLinks = request.unreadLinks.filter(
        (link) => !isLinkToBroker(link, this.surveyed),
      );
      const hasReaders = readers.length > 0;
      const spots = blindSpotsOf({ ...request, unreadLinks }, backgroundWrites, hasReaders, schema);
      for (const [type, why] of spots) this.#host.markInconclusive(request.id, type, why);
    }

    const { idempotent } = requests;
    this.#subjects = planSubjects(this.surveyed, { idempotent, readers }, schema, settings.only);
    return { subjects: this.#subjects, readers, schema };
  }

  seriesOf(request: SurveyedRequest): SeriesChoice {
    return seriesOfAction(request, this.#context, this.preparer);
  }

  async traceDelayedWrites(writes: readonly ServiceTimer[]): Promise<boolean> {
    if (this.#delayingActions !== undefined) return false;
    this.#delayingActions = [];
    const { selected, preparer } = this;
    try {
      this.#delayingActions = await findDelayingActions(writes, selected, this.#context, preparer);
    } catch (error) {
      this.#host.giveUp(selected[0]!.id, error);
    }
    return this.#delayingActions.length > 0;
  }

  /** The user wrote each action in order to have it tested, so none may be left out. */
  excuses(): boolean {
    return false;
  }

  /** A POST without an effect may be a search. Only the trials of other actions can prove that. */
  conclude({ provenReaders }: TrialResults): void {
    for (const [action, requests] of Map.groupBy(this.surveyed, (each) => each.action)) {
      const why = describeMissingWrite(requests, this.#context);
      if (why === undefined || !this.#isSelected(action)) continue;
      if (provenReaders.has(action)) this.#takenForReads.push(action);
      else this.#host.markInconclusive(action, 'writes-nothing', why);
    }
    for (const action of this.#silentActions) {
      if (!this.#isSelected(action) || this.#context.requests.readOnly.includes(action)) continue;
      const why = `${action} was not tested: it sends no request, alone or after the other actions`;
      this.#host.markInconclusive(action, 'writes-nothing', why);
    }
  }

  summarize(): SourceSummary {
    const covered = new Set(this.#subjects.flatMap(({ requests }) => requests));
    const surveyedActions = new Set(this.surveyed.map(({ action }) => action));
    return {
      untested: [
        ...this.surveyed
          .filter((request) => !covered.has(request))
          .map((request) => ({ subject: request.id, why: whyNoSubject(request) })),
        ...this.#context.requests.actions
          .filter((action) => !surveyedActions.has(action))
          .map((subject) => ({ subject, why: 'no request of it was sent' })),
      ],
      limits: this.#takenForReads.map(
        (action) => `writes of ${action}, which only read in this run`,
      ),
    };
  }

  /**
   * A service may create a row on first use, and remember its id. Undoing the warm-up has removed
   * that row, so its requests do not succeed. The warm-up is then repeated and kept.
   */
  async #surveyAll(idle: IdleService): Promise<void> {
    let errors = await this.#survey(idle);
    const refused = this.surveyed.filter((each) => !isAcceptedInSurvey(each));
    const failedActions = [...errors.keys(), ...refused.map(({ action }) => action)];
    const mayRetry =
      !this.keepsWarmUp &&
      !this.#host.isOutOfTime() &&
      errors.values().every(({ type }) => type === 'workload-failed');
    if (mayRetry && failedActions.some((action) => this.#isSelected(action)))
      try {
        await this.preparer.warmUpAgain();
        errors = await this.#survey(idle);
      } catch (error) {
        // The warm-up has no subject, so any of the actions that needed it gets the error.
        this.#host.giveUp(failedActions[0]!, error);
      }
    for (const [action, error] of errors) this.#host.giveUp(action, error);
  }

  /** Surveys all actions afresh. Resolves to the errors of those that could not be surveyed. */
  async #survey({ schema, timers }: IdleService): Promise<Map<string, Unexplorable>> {
    const errors = new Map<string, Unexplorable>();
    this.surveyed = [];
    this.#silentActions = [];
    for (const action of this.#context.requests.actions) {
      this.#host.showProgress(action);
      try {
        if (this.#host.isOutOfTime())
          throw new Unexplorable('not-begun', 'the time limit came first');
        const isDelaying = this.#delayingActions?.includes(action) === true;
        const basis = { schema, timers, isDelaying };
        const requests = await surveyAction(action, this.#context, this.preparer, basis);
        this.surveyed.push(...requests);
        if (requests.length === 0) this.#silentActions.push(action);
      } catch (error) {
        if (!(error instanceof Unexplorable) || this.#context.signal.aborted) throw error;
        errors.set(action, error);
      }
    }
    return errors;
  }

  #isSelected(action: string): boolean {
    return this.#context.settings.only?.some((pattern) => namesAction(pattern, action)) ?? true;
  }
}
