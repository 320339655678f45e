/**
 * The first phase of an exploration. It sends each request of each action undisturbed, to learn
 * what the request needs, what it writes and when it is done.
 *
 * An action is a function of the user's workload that sends requests. The service handles a request
 * with statements to its databases. Some may follow the response; see `trailing.ts`.
 */
import type { Observation, Reply, Statement } from '../../core/model/explore.ts';
import { isSql } from '../../wire/protocols/registry.ts';
import type { ServiceTimer } from '../../core/seams/statement-scheduler.ts';
import {
  type BackgroundWork,
  describeWork,
  patientGapMs,
  surveyGapMs,
  surveyQuietMs,
} from './background-work.ts';
import type { ExploreContext } from './context.ts';
import { commonStatements } from './disturbances.ts';
import {
  changedNames,
  type DatabaseSchema,
  isComparedWrite,
  statementAccess,
} from './footprint.ts';
import type { PreparedRequests } from './prepared-requests.ts';
import { type RequestPath, type RequestPreparer, requestsMax } from './request-preparer.ts';
import { isTrailing, quietMsByTrailing, slowStatementsOf } from './trailing.ts';

export interface SurveyedRequest extends RequestPath {
  /** `buy`, or `checkout.3` for the third request of several. */
  readonly id: string;
  /** `POST /orders`. */
  readonly line: string;
  /** It is a read by its method, as a GraphQL query or by `readOnly`. It may still write. */
  readonly isRead: boolean;
  readonly observed: Observation;
  readonly changesRows: boolean;
  /** The request changes rows, or writes to Redis or another role. */
  readonly writes: boolean;
  /** The request has slow trailing writes, and the workload has no `settled` to wait for. */
  readonly isOpenEnded: boolean;
  /** Those writes did not stop within the bound. */
  readonly isEndless?: boolean;
  readonly work?: BackgroundWork;
  /** The service counts as done with the request after this long without a statement. */
  readonly quietMs: number;
  /** The links that the request used, and whose traffic dsp cannot decode. */
  readonly unreadLinks: readonly string[];
  /** The exits of nodes during the survey, although nothing was disturbed. */
  readonly crashes: readonly string[];
}

/** What the survey knows about the service. */
export interface SurveyBasis {
  readonly schema: DatabaseSchema;
  readonly timers: readonly ServiceTimer[];
  /** The action is known to start work after a long delay. */
  readonly isDelaying: boolean;
  /** Whether a request that has got this far is worth a long wait for more work [yes]. */
  readonly deservesPatience?: (soFar: Pick<Observation, 'statements' | 'rows'>) => boolean;
}

/** Surveys the requests of one action, after the other actions that it needs. */
export async function surveyAction(
  action: string,
  context: ExploreContext,
  preparer: RequestPreparer,
  basis: SurveyBasis,
): Promise<SurveyedRequest[]> {
  const crashes: string[] = [];
  const chosen = await findPrerequisites(action, context.requests, async (after) => {
    const surveyed = await surveyActionAfter({ after, action }, context, preparer, basis);
    crashes.push(...surveyed.flatMap((request) => request.crashes));
    return surveyed;
  });
  // The first request carries all crashes, so that those of discarded attempts are reported too.
  return chosen.map((request, index) =>
    Object.assign(request, { crashes: index === 0 ? crashes : [] }),
  );
}

/**
 * Finds the actions that must run first. By itself, an action such as `cancel` may
 *
 * - be refused, or have no effect. It is then tried after the others. If nothing helps, the result
 *   is the first attempt that was accepted, or else the one without prerequisites;
 * - list the orders, and stop because there are none. So an action counts as a reader only if it
 *   still sends nothing but reads after all the others.
 */
async function findPrerequisites(
  action: string,
  { actions, readOnly }: ExploreContext['requests'],
  surveyAfter: (after: readonly string[]) => Promise<SurveyedRequest[]>,
): Promise<SurveyedRequest[]> {
  const others = actions.filter((name) => name !== action);
  const allEarlier = actions.slice(0, actions.indexOf(action));
  /** Tries the action after each other one, and then after all that are defined before it. */
  async function attemptUntil(isGoal: typeof takesEffect): Promise<SurveyedRequest[][]> {
    const candidates = others.map((name) => [name]);
    if (allEarlier.length > 1) candidates.push(allEarlier);
    const attempts: SurveyedRequest[][] = [];
    for (const after of candidates) {
      attempts.push(await surveyAfter(after));
      if (isGoal(attempts.at(-1)!)) break;
    }
    return attempts;
  }

  const alone = await surveyAfter([]);
  if (takesEffect(alone) || others.length === 0) return alone;
  if (!isSuccessfulRead(alone)) {
    const works: typeof takesEffect = (each) => takesEffect(each) || isSuccessfulRead(each);
    const attempts = [alone, ...(await attemptUntil(works))];
    return attempts.find(works) ?? attempts.find(isAccepted) ?? alone;
  }

  if (readOnly.includes(action)) return alone;
  const afterAll = await surveyAfter(others);
  if (afterAll.every(({ isRead }) => isRead)) return alone;
  return (await attemptUntil(takesEffect)).find(takesEffect) ?? afterAll;
}

const isAccepted = (requests: readonly SurveyedRequest[]): boolean =>
  requests.every(isAcceptedInSurvey);

const takesEffect = (requests: readonly SurveyedRequest[]): boolean =>
  isAccepted(requests) && requests.some(({ writes, isRead }) => writes && !isRead);

const isSuccessfulRead = (requests: readonly SurveyedRequest[]): boolean =>
  isAccepted(requests) && requests.every(({ isRead }) => isRead);

/** A response that fails an assertion counts too, so that the trials report the assertion. */
export function isAcceptedInSurvey({ observed }: Pick<SurveyedRequest, 'observed'>): boolean {
  const { outcome, assertion } = observed.replies[0]!;
  return outcome === 'accepted' || assertion !== undefined;
}

/**
 * Whether a request only reads: by its method, or because it succeeded without any write. The
 * method alone does not decide, because JSON-RPC reads with POST. Nor do the rows, because a write
 * may happen to change nothing.
 */
export const isReadOnly = (request: SurveyedRequest): boolean =>
  request.isRead ||
  (isAcceptedInSurvey(request) &&
    !request.writes &&
    request.observed.statements.every((each) => statementAccess(each).writes.length === 0));

/** Surveys an action's requests in order, until the action ends or a request is not accepted. */
async function surveyActionAfter(
  { after, action }: Omit<RequestPath, 'index'>,
  context: ExploreContext,
  preparer: RequestPreparer,
  basis: SurveyBasis,
): Promise<SurveyedRequest[]> {
  const surveyed: Omit<SurveyedRequest, 'id'>[] = [];
  for (let index = 0; index < requestsMax; index++) {
    const path = { after, action, index };
    const setup = { paths: [path], readers: [], fillsCaches: false, quietMs: 0 };
    const request = await preparer.withPreparedRequests(setup, (prepared) =>
      surveyRequest(prepared, context, basis),
    );
    if (request === undefined) break;
    preparer.learnPace(action, request.quietMs, request.work?.pace);
    const isRead = request.isRead || context.requests.readOnly.includes(action);
    surveyed.push({ ...path, ...request, isRead });
    if (!isAcceptedInSurvey(request)) break;
  }
  return surveyed.map((each) =>
    Object.assign(each, { id: surveyed.length === 1 ? action : `${action}.${each.index + 1}` }),
  );
}

/**
 * Sends one request, and derives what it writes and how long to wait for it in later executions.
 */
export async function surveyRequest(
  prepared: PreparedRequests,
  context: ExploreContext,
  basis: SurveyBasis,
): Promise<Omit<SurveyedRequest, 'id' | keyof RequestPath>> {
  const { requests: workload, wallMs } = context;
  const { schema, isDelaying } = basis;
  const gapMs = isDelaying ? patientGapMs : surveyGapMs;
  const { line, isRead } = prepared.participants.actors[0]!.action;
  let hasFallenSilent = true;
  const survey = {
    pace: { gapMs, quietMs: gapMs },
    awaitWork: async (reply: Reply) => {
      if (!(await awaitUnknownWork(reply, context, basis))) hasFallenSilent = false;
    },
  };
  const run = async () => (await prepared.execute([0], { skipsChecks: true, survey })).observed;
  const observed = await run();
  const runs = [observed];
  // A timer of the service may have fired by chance, so trailing statements must occur twice.
  if (observed.statements.some(isTrailing)) runs.push(await run());

  const slowStatements = commonSlowStatements(runs);
  const isSlow = slowStatements.some((each) => isComparedWrite(each, schema));
  const work = describeWork(
    runs,
    commonStatements(runs),
    isSlow ? gapMs : undefined,
    basis.timers,
    schema,
  );
  // If the workload has an `explore.settled`, that waits for the slow statements.
  const unawaited = workload.isSettled === undefined ? slowStatements : [];
  const isOpenEnded = isSlow && unawaited.length > 0;

  const changesRows = changedNames(observed.rows, schema, wallMs()).length > 0;
  const writesElsewhere = observed.statements.some(
    (each) => !isSql(each.protocol) && isComparedWrite(each, schema),
  );
  return {
    line: line!,
    isRead,
    observed,
    changesRows,
    writes: changesRows || writesElsewhere,
    isOpenEnded,
    isEndless: isOpenEnded && !hasFallenSilent,
    work,
    quietMs: work.pace?.quietMs ?? chooseQuietMs(runs, unawaited),
    unreadLinks: [...prepared.unreadLinks],
    crashes: [...prepared.unreportedCrashes],
  };
}

/**
 * Waits for silence, and for longer whenever what has happened so far may lead to more. Resolves to
 * false if the service never falls silent.
 */
async function awaitUnknownWork(
  { status }: Reply,
  { scheduler, state, boundMs }: ExploreContext,
  { timers, schema, isDelaying, deservesPatience }: SurveyBasis,
): Promise<boolean> {
  for (
    let waitedMs = 0, quietMs = isDelaying ? patientGapMs : quietMsByTrailing.slow;
    quietMs > waitedMs;
  ) {
    if (!(await scheduler.awaitQuiet(quietMs, boundMs + quietMs))) return false;
    waitedMs = quietMs;
    const { statements, unread } = await scheduler.peek();
    // 202 says that the work is yet to be done, and an unread link may lead to a broker.
    const mayHaveDeferred = status.startsWith('202') || unread.length > 0;
    const rows = await state.changes();
    quietMs = surveyQuietMs({ statements, rows }, mayHaveDeferred, timers, schema);
    const isFirstExtension = quietMs > waitedMs && waitedMs === quietMsByTrailing.slow;
    if (isFirstExtension && deservesPatience?.({ statements, rows }) === false) break;
  }
  return true;
}

function chooseQuietMs(runs: readonly Observation[], slowStatements: readonly Statement[]): number {
  // Wait long even for a job that only reads here. It may write for another client, and must not
  // run into the next execution.
  if (slowStatements.length > 0) return quietMsByTrailing.slow;
  if (commonStatements(runs).some(isTrailing)) return quietMsByTrailing.prompt;
  return quietMsByTrailing.none;
}

/** The trailing statements that are slow in every run. */
const commonSlowStatements = (runs: readonly Observation[]): Statement[] =>
  commonStatements(runs.map(({ statements }) => ({ statements: slowStatementsOf(statements) })));
