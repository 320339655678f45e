/**
 * Finds quotas, and plans a race at each. Two requests that start from an empty state both fit into
 * a quota of three, however it is checked. So each writing request is repeated a few times. If one
 * repetition is refused, it races the last one that was allowed.
 *
 * The search follows all other trials, because its logins and its requests may use up something
 * that no reset restores. A workload need not provide for it, so whatever prevents it is a gap of
 * the run, and makes the verdict `unknown` only if `--only` names the subject.
 */
import {
  afterFirst,
  type ExploreSettings,
  isQuotaSubject,
  type QuotaSuffix,
  type Statement,
} from '../../../core/model/explore.ts';
import { commandLine } from '../../../core/text/shell-quoting.ts';
import { nsPerMs, sleep } from '../../../core/time.ts';
import {
  hasSubjectSuffix,
  splitSubjectSuffix,
  subjectName,
} from '../../../core/model/subject-name.ts';
import { combineWork } from '../background-work.ts';
import { describeStrayCrash } from '../blind-spots.ts';
import type { SharedExploration } from '../pass.ts';
import type { PreparedRequests } from '../prepared-requests.ts';
import type { RequestSource } from '../request-source.ts';
import { Unexplorable } from '../seams.ts';
import { isInShard, type PlannedSubject } from '../subjects.ts';
import { isAcceptedInSurvey, type SurveyedRequest } from '../survey.ts';
import { type QuotaBasis, type QuotaCount, QuotaPreparer } from './quota-preparer.ts';
import { isAtQuota, unsteadyQuota } from './refusal.ts';
import type { RequestSeries } from './series.ts';
import { statementAccess } from '../footprint.ts';

/** The largest quota that is found. */
export const quotaMaxOf = ({ depth }: ExploreSettings): number => (depth === 'all' ? 20 : 5);

/** A refusal must outlast this. A shorter cooldown could end while a race holds a request. */
const cooldownMs = 1000;
const tooManyRequests = '429';

export class QuotaSearch {
  /** By reason, the requests whose quotas could not be tested. */
  readonly #gaps = new Map<string, Set<string>>();
  readonly #shared: SharedExploration;
  readonly #source: RequestSource;

  constructor(shared: SharedExploration, source: RequestSource) {
    this.#shared = shared;
    this.#source = source;
  }

  get gaps(): string[] {
    return Array.from(this.#gaps, ([why, ids]) => `quotas of ${[...ids].join(', ')}: ${why}`);
  }

  addGap(id: string, why: string): void {
    this.#gaps.set(why, (this.#gaps.get(why) ?? new Set<string>()).add(id));
  }

  async plan(): Promise<PlannedSubject[]> {
    const { context, budget, showProgress } = this.#shared;
    const writers = this.#source.selected.filter(
      (each) => each.changesRows && !each.isEndless && isAcceptedInSurvey(each),
    );
    // One shard has all quotas of a request, so that no other repeats the search.
    const isOwn = ({ id }: SurveyedRequest) =>
      isInShard(subjectName([id, 'at-quota']), context.settings);
    const subjects: PlannedSubject[] = [];
    for (const request of writers) {
      const isNamed = context.settings.only?.some((pattern) => namesQuota(pattern, request));
      if (isNamed === false) this.addGap(request.id, 'left out by --only');
      else if (!isOwn(request)) this.addGap(request.id, 'in another shard');
      else if (budget.isSpent) this.addGap(request.id, 'the time limit came first');
      else {
        showProgress(request.id, `looking for a quota of ${request.id}`);
        subjects.push(...(await this.#subjectsOf(request)));
      }
    }
    this.#requireNamed(
      subjects,
      writers.filter((each) => !isOwn(each)),
    );
    return subjects;
  }

  /** A regression test names its subject, and must not pass without it. */
  #requireNamed(subjects: readonly PlannedSubject[], elsewhere: readonly SurveyedRequest[]): void {
    const { context, markInconclusive } = this.#shared;
    for (const pattern of context.settings.only?.filter(isQuotaSubject) ?? []) {
      const [, suffix] = splitSubjectSuffix(pattern);
      const raced = subjects
        .filter(({ id }) => hasSubjectSuffix(id, suffix))
        .map(({ requests }) => requests[0]!);
      if ([...raced, ...elsewhere].some((request) => namesQuota(pattern, request))) continue;
      const why = `no such quota of up to ${quotaMaxOf(context.settings)} could be raced`;
      markInconclusive(pattern, 'not-tested', why);
    }
  }

  async #subjectsOf(request: SurveyedRequest): Promise<PlannedSubject[]> {
    const { context, schema, budget } = this.#shared;
    const { only } = context.settings;
    const { plain, varied } = this.#source.seriesOf(request);
    const basis = { context, schema, request, quotaMax: quotaMaxOf(context.settings) };
    const first = await this.#attempt(request, () => new QuotaPreparer(plain, basis).count());
    if (request.work?.pace) this.addGap(request.id, 'those that only its background work enforces');
    if (first?.reusesRow) return this.#raceAfterFirst(plain, basis);
    if (first?.stop === undefined || this.#isRateLimited(request, first, plain.suffix)) return [];

    const subjects = new Map<QuotaSuffix, PlannedSubject>();
    /** A varied series races the quota that stopped the plain one, and with less in common. */
    let isCovered = false;
    let hasRepeated = first.allowed > 1;
    for (const series of [...varied, plain]) {
      const { suffix, quotaMin, isOneClient } = series;
      const isNamed = only?.some((each) => namesQuota(each, request) && each.endsWith(suffix));
      if (subjects.has(suffix) || !(isNamed ?? (series !== plain || !isCovered))) continue;
      if (budget.isSpent) {
        this.addGap(request.id, 'the time limit came first');
        break;
      }
      const preparer = new QuotaPreparer(series, basis);
      const count =
        series === plain
          ? first
          : await this.#attempt(request, () => preparer.count(first.allowed));
      if (count === undefined) continue;
      hasRepeated ||= count.allowed > 1;
      if (count.shortage !== undefined) {
        const scope = isOneClient ? 'for each user' : 'for each key';
        this.addGap(request.id, `${count.allowed} or more ${scope}, because ${count.shortage}`);
      }
      if (!mayBeQuota(count) || this.#isRateLimited(request, count, suffix)) continue;
      if (count.allowed >= quotaMin) {
        const subject = await this.#attempt(request, () => this.#verify(request, preparer, count));
        if (subject === undefined) continue;
        subjects.set(suffix, subject);
      }
      isCovered ||= count.allowed === first.allowed;
    }
    if (!hasRepeated && subjects.size === 0 && request.observed.rows.some(({ before }) => !before))
      this.addGap(request.id, 'dsp found no way to make it succeed twice');
    return [...subjects.values()];
  }

  /**
   * From an empty state, both requests insert the row, and its unique index makes one wait for the
   * other. That hides a lost update, which needs the row to exist and the request to read it.
   */
  async #raceAfterFirst(series: RequestSeries, basis: QuotaBasis): Promise<PlannedSubject[]> {
    const { request } = basis;
    const isRead = (each: Statement): boolean => statementAccess(each).kind === 'read';
    // A regression test names this subject, and must still run if the fix has removed the read.
    const isNamed = basis.context.settings.only !== undefined;
    if (!isNamed && !request.observed.statements.some(isRead)) return [];
    const quotaPreparer = new QuotaPreparer(series, { ...basis, isAfterFirst: true });
    const knowsSession = async (prepared: PreparedRequests): Promise<boolean> =>
      (await prepared.execute([1])).observed.replies[1]!.outcome === 'accepted';
    if (basis.context.instances.length > 1)
      quotaPreparer.isSticky = !(await this.#attempt(request, () =>
        quotaPreparer.withPreparedRequests(request, knowsSession),
      ));
    const id = subjectName([request.id, afterFirst]);
    return [{ id, requests: [request, request], isDuplicate: false, quotaPreparer }];
  }

  /** Many rate limiters are approximate by design, so only the user can ask for such a race. */
  #isRateLimited({ id }: SurveyedRequest, { allowed, stop }: QuotaCount, suffix: string): boolean {
    if (typeof stop !== 'object' || stop.status !== tooManyRequests) return false;
    if (this.#shared.context.settings.only !== undefined) return false;
    const flag = commandLine(['--only', subjectName([id, suffix])]);
    this.addGap(id, `the 429 after ${allowed} is taken for a rate limit; ${flag} races it`);
    return true;
  }

  /** Returns the subject, if each of its requests succeeds alone, and the data stops the second. */
  async #verify(
    request: SurveyedRequest,
    preparer: QuotaPreparer,
    count: QuotaCount,
  ): Promise<PlannedSubject | undefined> {
    const { context, markInconclusive } = this.#shared;
    const { suffix, isOneClient } = preparer.series;
    const id = subjectName([request.id, suffix]);
    const work = combineWork(request.work ? [request.work, request.work] : []);
    const setup = { quietMs: request.quietMs, work };
    const result = await preparer.withPreparedRequests(setup, async (prepared) => {
      const outcome = await this.#testRefusal(prepared);
      for (const crash of prepared.unreportedCrashes)
        markInconclusive(id, 'crash', describeStrayCrash(crash));
      return outcome;
    });
    if (result === 'steady')
      return { id, requests: [request, request], isDuplicate: false, quotaPreparer: preparer };
    const maySessionBeLocal = isOneClient && !preparer.isSticky && context.instances.length > 1;
    if (result === 'refused-alone' && maySessionBeLocal) {
      preparer.isSticky = true;
      return this.#verify(request, preparer, count);
    }
    // An action that ends early has met the quota of an earlier request, or its own condition.
    if (count.stop !== 'unreached' && result !== undefined) this.addGap(request.id, unsteadyQuota);
    return undefined;
  }

  async #testRefusal(prepared: PreparedRequests): Promise<'steady' | 'unsteady' | 'refused-alone'> {
    const { context, schema } = this.#shared;
    const { observed: second } = await prepared.execute([1]);
    if (second.replies[1]!.outcome !== 'accepted') return 'refused-alone';
    const { observed: alone } = await prepared.execute([0]);
    await sleep(context.clock, cooldownMs * nsPerMs, context.signal);
    const { observed: serial } = await prepared.execute([1], { skipsReset: true });
    return isAtQuota(alone, serial, schema) ? 'steady' : 'unsteady';
  }

  /** Resolves to undefined if the work must be given up. */
  async #attempt<T>(request: SurveyedRequest, work: () => Promise<T>): Promise<T | undefined> {
    const { context, restarts, markInconclusive } = this.#shared;
    try {
      return await work();
    } catch (error) {
      if (!(error instanceof Unexplorable) || context.signal.aborted) throw error;
      if (error.type === 'never-succeeds' && restarts.mayHaveEndedSessions) {
        restarts.renewSessions();
        return this.#attempt(request, work);
      }
      if (isQuotaGap(error.type)) this.addGap(request.id, error.message);
      else markInconclusive(request.id, error.type, error.message);
      return undefined;
    }
  }
}

/** Whether this type of `Unexplorable` only keeps a quota from being tested. */
export const isQuotaGap = (type: string): boolean =>
  ['never-succeeds', 'unstable', 'unreached', 'not-fired', 'unsettled', 'workload-failed'].includes(
    type,
  );

/** An action's name stands for all its requests. */
const namesQuota = (pattern: string, { id, action }: SurveyedRequest): boolean =>
  isQuotaSubject(pattern) && [id, action].includes(splitSubjectSuffix(pattern)[0]);

/** A second request that is ignored or gets a 500 has met an upsert or a unique index. */
function mayBeQuota({ allowed, stop }: QuotaCount): boolean {
  if (typeof stop !== 'object') return stop !== undefined;
  return stop.outcome === 'refused' || (allowed > 1 && stop.outcome !== 'timeout');
}
