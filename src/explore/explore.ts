/** `dsp explore`: every race of two requests, and every failure of one statement. See ADR 32. */
import { TrialQueue } from './trial-queue.ts';
import { blindSpotsOf } from './blind-spots.ts';
import type { ExploreContext } from './context.ts';
import type { DatabaseSchema } from './footprint.ts';
import { Unexplorable } from './seams.ts';
import { RequestPreparer } from './request-preparer.ts';
import { namesAction, selectSubjects, planSubjects } from './subjects.ts';
import { isReading, surveyAction, type SurveyedRequest, watchIdle } from './survey.ts';
import { type SharedExploration, SubjectRunner } from './subject-runner.ts';

/** Resolves also when it is interrupted, after recording what is left. */
export const explore = (context: ExploreContext): Promise<void> => new Explorer(context).run();

class Explorer {
  readonly #context: ExploreContext;
  readonly #stage: RequestPreparer;
  readonly #startMs = performance.now();
  readonly #doubts = new Set<string>();
  readonly #surveyed: SurveyedRequest[] = [];
  #restless: readonly string[] = [];
  #agendas: readonly TrialQueue[] = [];

  constructor(context: ExploreContext) {
    this.#context = context;
    this.#stage = new RequestPreparer(context);
  }

  async run(): Promise<void> {
    const { note, signal } = this.#context;
    try {
      await this.#visitAll(await this.#plan());
    } catch (error) {
      if (!signal.aborted) throw error;
      note('explore-doubt', { type: 'interrupted', why: 'the exploration was interrupted' });
    }
    note('explore-ended', {
      coverage: this.#agendas.map(({ coverage }) => coverage),
      seconds: Number(this.#seconds().toFixed(1)),
      hasWritten: this.#surveyed.some((each) => (each.isRead ? each.changesRows : each.writes)),
      restless: this.#restless,
    });
  }

  async #plan(): Promise<SharedExploration> {
    const context = this.#context;
    const stage = this.#stage;
    const { requests, state, settings } = context;
    this.#restless = await watchIdle(context);
    const schema = { tables: state.tables, ignore: [...requests.ignore, ...this.#restless] };
    for (const action of requests.actions) await this.#survey(action, schema);
    const byAction = Map.groupBy(this.#surveyed, ({ action }) => action);
    const readers = requests.actions.filter((name) => byAction.get(name)?.every(isReading));
    for (const request of this.#surveyed.filter(({ action }) => this.#isSelected(action)))
      for (const [type, why] of blindSpotsOf(request, this.#restless, readers.length > 0))
        this.#doubt(request.id, type, why);
    const all = planSubjects(this.#surveyed, requests.idempotent, schema, settings.only);
    this.#agendas = selectSubjects(all, settings, this.#doubts.size > 0).map(
      (subject) => new TrialQueue(subject, schema, settings.preemptions),
    );
    return {
      context,
      stage,
      schema,
      readers,
      known: new Set(),
      markInconclusive: (...doubt) => this.#doubt(...doubt),
      onTrial: (subject) => this.#showProgress(subject),
      isOverdue: () => this.#isOverdue(),
    };
  }

  async #survey(action: string, schema: DatabaseSchema): Promise<void> {
    this.#showProgress(action);
    if (this.#isOverdue()) return this.#doubt(action, 'not-begun', 'the time limit came first');
    try {
      this.#surveyed.push(...(await surveyAction(action, this.#context, this.#stage, schema)));
    } catch (error) {
      this.#giveUp(action, error);
    }
  }

  /** The first round makes the likeliest trials of every subject. */
  async #visitAll(shared: SharedExploration): Promise<void> {
    const open = new Set(this.#agendas);
    for (const isFirst of [true, false])
      for (const agenda of open) {
        const { id } = agenda.subject;
        if (this.#isOverdue()) return;
        this.#showProgress(id);
        try {
          await new SubjectRunner(shared, agenda, isFirst).run();
          if (agenda.peek(false) === undefined) open.delete(agenda);
        } catch (error) {
          this.#giveUp(id, error);
          open.delete(agenda);
        }
      }
  }

  #giveUp(subject: string, error: unknown): void {
    if (!(error instanceof Unexplorable) || this.#context.signal.aborted) throw error;
    this.#doubt(subject, error.type, error.message);
  }

  #doubt(subject: string, type: string, why: string): void {
    if (this.#doubts.has(`${type} ${subject}`)) return;
    this.#doubts.add(`${type} ${subject}`);
    this.#context.note('explore-doubt', { subject, type, why });
  }

  #showProgress(subject: string): void {
    const all = this.#agendas.map(({ coverage }) => coverage);
    const total = (count: 'tried' | 'planned') => all.reduce((sum, each) => sum + each[count], 0);
    this.#context.onProgress({ subject, tried: total('tried'), planned: total('planned') });
  }

  #isSelected(action: string): boolean {
    return this.#context.settings.only?.some((pattern) => namesAction(pattern, action)) ?? true;
  }

  #isOverdue(): boolean {
    return this.#seconds() >= (this.#context.settings.timeLimitSeconds ?? Infinity);
  }

  #seconds(): number {
    return (performance.now() - this.#startMs) / 1000;
  }
}
