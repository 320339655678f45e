/** Sends each request of each action undisturbed, to learn what it does. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Observation, Statement } from '../core/model/explore.ts';
import { isSql } from '../core/protocols/registry.ts';
import { nsPerMs } from '../core/time.ts';
import type { ExploreContext } from './context.ts';
import { regularStatements } from './disturbances.ts';
import { accessBy, bareName, changedPlaces, type DatabaseSchema } from './footprint.ts';
import { type PreparedRequests, settle } from './prepared-requests.ts';
import { requestsMax, type RequestPath, type RequestPreparer } from './request-preparer.ts';

export interface SurveyedRequest extends RequestPath {
  readonly id: string;
  readonly line: string;
  readonly isRead: boolean;
  readonly observed: Observation;
  readonly changesRows: boolean;
  /** It changes rows, or writes to Redis or another role. */
  readonly writes: boolean;
  /** Work continues after its response, and the workload has no `settled`. */
  readonly isOpenEnded: boolean;
  readonly quietMs: number;
  readonly unreadLinks: readonly string[];
}

const idleMs = 700;
/** The silence that ends a request, by what may follow its response. */
const quietMs = { nothing: 2, promptWrites: 25, backgroundWork: 300 };

/** Resolves to the tables and columns that keep changing without any request. */
export async function watchIdle(context: ExploreContext): Promise<string[]> {
  const { state, scheduler, requests, signal } = context;
  await settle(context, 0);
  await sleep(quietMs.backgroundWork, undefined, { signal });
  const watch = async (): Promise<string[]> => {
    await state.checkpoint();
    await scheduler.learnBackground(idleMs);
    return changedPlaces(await state.changes(), { tables: state.tables, ignore: requests.ignore });
  };
  const first = await watch();
  return first.length === 0 ? [] : (await watch()).filter((place) => first.includes(place));
}

/**
 * An action that has no effect by itself is tried after each other one, and after all before it.
 */
export async function surveyAction(
  action: string,
  context: ExploreContext,
  stage: RequestPreparer,
  schema: DatabaseSchema,
): Promise<SurveyedRequest[]> {
  const { actions } = context.requests;
  const before = actions.slice(0, actions.indexOf(action));
  const others = actions.filter((each) => each !== action).map((each) => [each]);
  let best: SurveyedRequest[] | undefined;
  for (const after of [[], ...others, ...(before.length > 1 ? [before] : [])]) {
    const found: Omit<SurveyedRequest, 'id'>[] = [];
    for (let index = 0; index < requestsMax; index++) {
      const route = { after, action, index };
      const setting = { routes: [route], readers: [], fillsCaches: false, quietMs: 0 };
      const request = await stage.withPreparedRequests(setting, (scene) =>
        surveyRequest(scene, context, schema),
      );
      if (request === undefined) break;
      stage.quietMs = Math.max(stage.quietMs, request.quietMs);
      found.push({ ...route, ...request });
      if (!isAccepted(request)) break;
    }
    const named = found.map((each) =>
      Object.assign(each, { id: found.length === 1 ? action : `${action}.${each.index + 1}` }),
    );
    const works = named.every(isAccepted);
    if (works && named.some(({ writes, isRead }) => writes && !isRead)) return named;
    if (works && named.every(({ isRead }) => isRead)) return named;
    if (best === undefined || (works && !best.every(isAccepted))) best = named;
  }
  return best!;
}

export const isAccepted = ({ observed }: Pick<SurveyedRequest, 'observed'>): boolean =>
  observed.replies[0]!.outcome === 'accepted' || observed.replies[0]!.assertion !== undefined;

/** JSON-RPC reads with POST. A write that happens to change nothing still sends its statement. */
export const isReading = (request: SurveyedRequest): boolean =>
  request.isRead ||
  (isAccepted(request) &&
    !request.writes &&
    request.observed.statements.every((each) => accessBy(each).kind !== 'write'));

async function surveyRequest(
  scene: PreparedRequests,
  { requests }: ExploreContext,
  schema: DatabaseSchema,
): Promise<Omit<SurveyedRequest, 'id' | keyof RequestPath>> {
  const { line, isRead } = scene.participants.actors[0]!.action;
  const manner = { isBrief: true, quietMs: quietMs.backgroundWork } as const;
  const ignored = new Set(schema.ignore.map(bareName));
  const isWrite = (each: Statement): boolean => {
    const { kind, writes } = accessBy(each);
    const isIgnored = isSql(each.protocol) && writes.every((name) => ignored.has(bareName(name)));
    return kind === 'write' && !isIgnored;
  };
  const { observed } = await scene.execute([0], manner);
  const runs = [observed];
  const trails = (each: Statement): boolean => each.isLate === true || each.actor === undefined;
  // A timer of the service may have fired by chance.
  if (observed.statements.some(trails)) runs.push((await scene.execute([0], manner)).observed);
  const regular = regularStatements(runs);
  const unawaited =
    requests.isSettled === undefined
      ? regularStatements(runs.map(({ statements }) => ({ statements: deferred(statements) })))
      : [];
  const changesRows = changedPlaces(observed.rows, schema).length > 0;
  const usualMs = regular.some(trails) ? quietMs.promptWrites : quietMs.nothing;
  return {
    line: line!,
    isRead,
    observed,
    changesRows,
    writes:
      changesRows || observed.statements.some((each) => isWrite(each) && !isSql(each.protocol)),
    isOpenEnded: unawaited.some(isWrite),
    // A job that only reads here may write for another client, and must not reach the next trial.
    quietMs: unawaited.length > 0 ? quietMs.backgroundWork : usualMs,
    unreadLinks: [...scene.unread],
  };
}

/** The statements of workers, and those that come well after the response, or after a silence. */
function deferred(statements: readonly Statement[]): Statement[] {
  const respondedNs = statements.findLast(({ isLate }) => !isLate)?.endedNs ?? 0;
  const promptNs = quietMs.promptWrites * nsPerMs;
  const resumed = statements.findIndex(
    ({ isLate, arrivedNs }, at) =>
      isLate &&
      arrivedNs >
        Math.min((statements[at - 1]?.endedNs ?? 0) + promptNs, respondedNs + 3 * promptNs),
  );
  return statements.filter(
    ({ actor }, at) => actor === undefined || (resumed >= 0 && at >= resumed),
  );
}
