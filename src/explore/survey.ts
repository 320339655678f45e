/**
 * The first phase of an exploration. It watches the idle service, and then sends each request of
 * each action undisturbed, to learn what the request needs, what it writes and when it is done.
 *
 * An action is a function of the user's workload that sends requests. The service handles a request
 * with statements to its databases. A statement is late if it follows the response, and has no
 * `actor` if a background worker sent it.
 */
import type { Observation, Statement } from '../core/model/explore.ts';
import { isSql } from '../core/protocols/registry.ts';
import { nsPerMs, sleep } from '../core/time.ts';
import type { ExploreContext } from './context.ts';
import { commonStatements } from './disturbances.ts';
import { bareName, changedNames, type DatabaseSchema, statementAccess } from './footprint.ts';
import type { PreparedRequests } from './prepared-requests.ts';
import { type RequestPath, type RequestPreparer, requestsMax } from './request-preparer.ts';
import { awaitSettled } from './settle.ts';

export interface SurveyedRequest extends RequestPath {
  /** `buy`, or `checkout.3` for the third request of several. */
  readonly id: string;
  /** `POST /orders`. */
  readonly line: string;
  /** The request is a read by its method, or a GraphQL query. It may still write. */
  readonly isRead: boolean;
  readonly observed: Observation;
  readonly changesRows: boolean;
  /** The request changes rows, or writes to Redis or another role. */
  readonly writes: boolean;
  /** Writes continue long after the response, and the workload has no `settled` to wait for. */
  readonly isOpenEnded: boolean;
  /** The service counts as done with the request after this long without a statement. */
  readonly quietMs: number;
  /** The links that the request used, and whose traffic dsp cannot decode. */
  readonly unreadLinks: readonly string[];
}

const idleWatchMs = 700;
/** How many milliseconds without a statement end a request, by what follows its response. */
const quietMsAfter = { nothing: 2, promptWrites: 25, backgroundWork: 300 };

/**
 * Lets the scheduler learn the background traffic. Resolves to the background writes: the tables
 * and columns that change without any request, in two periods in a row.
 */
export async function watchIdleService(context: ExploreContext): Promise<string[]> {
  const { clock, state, scheduler, requests, signal } = context;
  await awaitSettled(context, 0);
  await sleep(clock, quietMsAfter.backgroundWork * nsPerMs, signal);
  const watch = async (): Promise<string[]> => {
    await state.checkpoint();
    await scheduler.learnBackground(idleWatchMs);
    return changedNames(await state.changes(), { tables: state.tables, ignore: requests.ignore });
  };
  const first = await watch();
  return first.length === 0 ? [] : (await watch()).filter((name) => first.includes(name));
}

/**
 * Surveys the requests of one action. An action such as `cancel` is refused, or has no effect, by
 * itself. It is then tried after each other action, and after all those that are defined before it.
 * If nothing helps, the result is the first attempt that was accepted, or else the first of all.
 */
export async function surveyAction(
  action: string,
  context: ExploreContext,
  preparer: RequestPreparer,
  schema: DatabaseSchema,
): Promise<SurveyedRequest[]> {
  const { actions } = context.requests;
  const eachOther = actions.filter((name) => name !== action).map((name) => [name]);
  const allEarlier = actions.slice(0, actions.indexOf(action));
  const prerequisites = [[], ...eachOther, ...(allEarlier.length > 1 ? [allEarlier] : [])];
  let best: SurveyedRequest[] | undefined;
  for (const after of prerequisites) {
    const requests = await surveyActionAfter({ after, action }, context, preparer, schema);
    const isAccepted = requests.every(isAcceptedInSurvey);
    const hasEffect = requests.some(({ writes, isRead }) => writes && !isRead);
    if (isAccepted && (hasEffect || requests.every(({ isRead }) => isRead))) return requests;
    if (best === undefined || (isAccepted && !best.every(isAcceptedInSurvey))) best = requests;
  }
  return best!;
}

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
    request.observed.statements.every((each) => statementAccess(each).kind !== 'write'));

/** Surveys an action's requests in order, until the action ends or a request is not accepted. */
async function surveyActionAfter(
  { after, action }: Omit<RequestPath, 'index'>,
  context: ExploreContext,
  preparer: RequestPreparer,
  schema: DatabaseSchema,
): Promise<SurveyedRequest[]> {
  const found: Omit<SurveyedRequest, 'id'>[] = [];
  for (let index = 0; index < requestsMax; index++) {
    const path = { after, action, index };
    const setup = { paths: [path], readers: [], fillsCaches: false, quietMs: 0 };
    const request = await preparer.withPreparedRequests(setup, (prepared) =>
      surveyRequest(prepared, context, schema),
    );
    if (request === undefined) break;
    preparer.quietMs = Math.max(preparer.quietMs, request.quietMs);
    found.push({ ...path, ...request });
    if (!isAcceptedInSurvey(request)) break;
  }
  return found.map((each) =>
    Object.assign(each, { id: found.length === 1 ? action : `${action}.${each.index + 1}` }),
  );
}

/**
 * Sends one request, and derives what it writes and how long to wait for it in later executions.
 */
async function surveyRequest(
  prepared: PreparedRequests,
  { requests }: ExploreContext,
  schema: DatabaseSchema,
): Promise<Omit<SurveyedRequest, 'id' | keyof RequestPath>> {
  const { line, isRead } = prepared.participants.actors[0]!.action;
  const options = { skipsChecks: true, quietMs: quietMsAfter.backgroundWork } as const;
  const { observed } = await prepared.execute([0], options);
  const runs = [observed];
  // A timer of the service may have fired by chance, so trailing statements must occur twice.
  if (observed.statements.some(isTrailing))
    runs.push((await prepared.execute([0], options)).observed);

  const deferredByRun = runs.map(({ statements }) => ({ statements: deferredOf(statements) }));
  // Deferred statements that occur in every run, and that no `explore.settled` of the user waits
  // for.
  const unawaited = requests.isSettled === undefined ? commonStatements(deferredByRun) : [];
  let quietMs = quietMsAfter.nothing;
  if (commonStatements(runs).some(isTrailing)) quietMs = quietMsAfter.promptWrites;
  // Wait long even for a job that only reads here. It may write for another client, and must not
  // run into the next execution.
  if (unawaited.length > 0) quietMs = quietMsAfter.backgroundWork;

  const changesRows = changedNames(observed.rows, schema).length > 0;
  const writesElsewhere = observed.statements.some(
    (each) => !isSql(each.protocol) && isWrite(each, schema),
  );
  return {
    line: line!,
    isRead,
    observed,
    changesRows,
    writes: changesRows || writesElsewhere,
    isOpenEnded: unawaited.some((each) => isWrite(each, schema)),
    quietMs,
    unreadLinks: [...prepared.unreadLinks],
  };
}

/** Whether the statement came after the response, or from a worker. */
const isTrailing = ({ isLate, actor }: Statement): boolean =>
  isLate === true || actor === undefined;

/** Whether the statement writes anything other than ignored tables. */
function isWrite(statement: Statement, { ignore }: DatabaseSchema): boolean {
  const { kind, writes } = statementAccess(statement);
  const ignored = new Set(ignore.map(bareName));
  const isIgnored =
    isSql(statement.protocol) && writes.every((table) => ignored.has(bareName(table)));
  return kind === 'write' && !isIgnored;
}

/**
 * The statements that a short wait after the response could miss: those of workers, and those of
 * the request from the first one that follows a silence or comes well after the response.
 */
function deferredOf(statements: readonly Statement[]): Statement[] {
  const promptNs = quietMsAfter.promptWrites * nsPerMs;
  // The end of the last statement before the response approximates the time of the response.
  const respondedNs = statements.findLast(({ isLate }) => !isLate)?.endedNs ?? 0;
  const firstDeferredIndex = statements.findIndex(({ isLate, arrivedNs }, index) => {
    const followsSilence = arrivedNs > (statements[index - 1]?.endedNs ?? 0) + promptNs;
    return isLate && (followsSilence || arrivedNs > respondedNs + 3 * promptNs);
  });
  return statements.filter(
    ({ actor }, index) =>
      actor === undefined || (firstDeferredIndex >= 0 && index >= firstDeferredIndex),
  );
}
