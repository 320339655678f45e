/**
 * Collects the references of a subject, the one or two requests that `dsp explore` is testing.
 * References are undisturbed executions, which define how a trial (an execution with a race or a
 * failure) may end. Each runs twice, so that the oracle, which compares them with the trials, can
 * tell which values vary by themselves.
 */
import type { Oracle } from '../../checkers/explore/oracle.ts';
import type { Actor, Observation, References } from '../core/model/explore.ts';
import { changedNames, type DatabaseSchema } from './footprint.ts';
import type { ExecuteOptions, PreparedRequests } from './prepared-requests.ts';
import { Unexplorable } from './seams.ts';
import type { PlannedSubject } from './subjects.ts';

export const outsideStateHint =
  'it depends on state that dsp cannot reset, such as a cache in the service';

/**
 * Executes no request, each request alone, and each serial order. An actor is a request's index.
 */
export async function collectReferences(
  prepared: PreparedRequests,
  { requests }: PlannedSubject,
  schema: DatabaseSchema,
): Promise<References> {
  const run = async (order: readonly Actor[], options?: ExecuteOptions): Promise<Observation> =>
    (await prepared.execute(order, options)).observed;
  const actors = [...prepared.participants.actors.keys()];
  const nothing = [await run([])];
  const alone: Observation[][] = [];
  const serial: Observation[][] = [];
  // For a pair, the replies to sending both again after each order: how a retry normally ends.
  const later: Observation['replies'][] = [];
  for (const actor of actors) alone.push([await run([actor]), await run([actor])]);
  for (const first of actors) {
    // The serial order of a single request is that request twice.
    const order = [first, actors.length - 1 - first];
    serial.push([await run(order), await run(order)]);
    if (actors.length > 1)
      later.push((await run(actors, { skipsReset: true, skipsChecks: true })).replies);
  }
  // If this differs from the first one, a read depends on state that the reset does not restore.
  nothing.push(await run([]));
  const isOpenEnded = requests.some((request) => request.isOpenEnded);
  return { nothing, alone, serial, later, ...schema, isOpenEnded };
}

/** Throws an `Unexplorable` if a comparison with these references would prove nothing. */
export function requireUsableReferences(
  references: References,
  { instability }: Oracle,
  { requests }: PlannedSubject,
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
  const changesRowsNow = runs.some(({ rows }) => changedNames(rows, references).length > 0);
  if (changedRowsInSurvey && !changesRowsNow)
    throw new Unexplorable('unstable', `it changed rows only the first time: ${outsideStateHint}`);
}
