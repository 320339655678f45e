/**
 * Collects the references of a subject, the one or two requests that `dsp explore` is testing.
 * References are undisturbed executions, which define how a trial (an execution with a race or a
 * failure) may end. Each is repeated, so that the oracle, which compares them with the trials, can
 * tell which values vary by themselves.
 */
import type { Oracle } from '../../checkers/explore/oracle.ts';
import type { Actor, Observation, References } from '../core/model/explore.ts';
import { hasWholeSecondTime } from '../core/text/time-forms.ts';
import { clockMs, nsPerMs, sleep } from '../core/time.ts';
import type { ExploreContext } from './context.ts';
import { changedNames, type DatabaseSchema } from './footprint.ts';
import type { PreparedRequests } from './prepared-requests.ts';
import { Unexplorable } from './seams.ts';
import type { PlannedSubject } from './subjects.ts';

export const outsideStateHint =
  'it depends on state that dsp cannot reset, such as a cache in the service';

/** Two executions that are this far apart see different seconds on the clock. */
const clockTickMs = 1000;

/**
 * Executes no request, each request alone, and each serial order, all twice. An actor is a
 * request's index.
 *
 * All orders run before any is repeated. A list that the service keeps in memory then has the other
 * request's item in the repetition, which reveals it.
 */
export async function collectReferences(
  { clock, signal }: ExploreContext,
  prepared: PreparedRequests,
  { requests }: PlannedSubject,
  schema: DatabaseSchema,
): Promise<References> {
  const run = async (order: readonly Actor[]) => (await prepared.execute(order)).observed;
  const actors = [...prepared.participants.actors.keys()];
  const nothing = [await run([])];
  const firstRound: { order: Actor[]; observed: Observation; endedMs: number }[] = [];
  for (const order of ordersOf(actors))
    firstRound.push({ order, observed: await run(order), endedMs: clockMs(clock) });

  const repetitions: Observation[][] = [];
  // For a pair, the replies to sending both again after each order: how a retry normally ends.
  const later: Observation['replies'][] = [];
  for (const { order, observed, endedMs } of firstRound) {
    const waitMs = endedMs + clockTickMs - clockMs(clock);
    if (waitMs > 0 && mayFollowClock(observed)) await sleep(clock, waitMs * nsPerMs, signal);
    repetitions.push([observed, await run(order)]);
    if (new Set(order).size === 1) continue;
    const retry = await prepared.execute(actors, { skipsReset: true, skipsChecks: true });
    later.push(retry.observed.replies);
  }
  // If this differs from the first one, a read depends on state that the reset does not restore.
  nothing.push(await run([]));
  const isOpenEnded = requests.some((request) => request.isOpenEnded);
  const tableRoles = prepared.participants.work?.tableRoles;
  const facts = { ...schema, isOpenEnded, isSpaced: true, ...(tableRoles && { tableRoles }) };
  return { nothing, ...splitByOrder(repetitions), later, ...facts };
}

/** Returns the references with one more repetition of each order. */
export async function repeatReferences(
  prepared: PreparedRequests,
  references: References,
): Promise<References> {
  const repetitions = [...references.alone, ...references.serial];
  for (const [index, order] of ordersOf([...references.alone.keys()]).entries())
    repetitions[index] = repetitions[index]!.concat((await prepared.execute(order)).observed);
  return { ...references, ...splitByOrder(repetitions) };
}

/** Each request alone, then each serial order. That of a single request is the request twice. */
const ordersOf = (actors: readonly Actor[]): Actor[][] => [
  ...actors.map((actor) => [actor]),
  ...actors.map((first) => [first, actors.length - 1 - first]),
];

const splitByOrder = (repetitions: References['alone']): Pick<References, 'alone' | 'serial'> => ({
  alone: repetitions.slice(0, repetitions.length / 2),
  serial: repetitions.slice(repetitions.length / 2),
});

/** The signature of a JWT or of a Django session, both of which encode the current second. */
const signature = /[\w=-][.:][\w-]{27}/;

/** Whether a value may depend on the clock, and yet be equal in two executions of one second. */
function mayFollowClock({ rows, reads }: Observation): boolean {
  const written = rows.flatMap(({ before = {}, after = {} }) =>
    Object.entries(after).filter(([column, value]) => before[column] !== value),
  );
  const text = JSON.stringify([written, reads]);
  return hasWholeSecondTime(text) || signature.test(text);
}

/** Throws an `Unexplorable` if a comparison with these references would prove nothing. */
export function requireUsableReferences(
  references: References,
  { instability }: Oracle,
  { requests }: PlannedSubject,
  wallMs: number,
): void {
  const runs = [...references.alone, ...references.serial].flat();
  if (runs.some(({ isUnsettled }) => isUnsettled))
    throw new Unexplorable('unsettled', 'explore.settled does not come true, even without a fault');
  if (instability !== undefined) throw new Unexplorable('unstable', instability);
  // Some request must succeed. If all are refused, as under a rate limit, every trial would agree
  // with its references.
  const replies = references.alone.map(([run], actor) => run!.replies[actor]!);
  if (replies.every(({ outcome }) => outcome !== 'accepted'))
    throw new Unexplorable('never-succeeds', `it gets ${replies[0]!.status} even undisturbed`);
  // Requests that changed rows in the survey, the first phase of the exploration, must still do so.
  const changedRowsInSurvey = requests.every(({ changesRows, isRead }) => changesRows && !isRead);
  const changesRowsNow = runs.some(({ rows }) => changedNames(rows, references, wallMs).length > 0);
  if (changedRowsInSurvey && !changesRowsNow)
    throw new Unexplorable('unstable', `it changed rows only the first time: ${outsideStateHint}`);
}
