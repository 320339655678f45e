/**
 * A pass prepares the requests of a subject (one request or a pair) with a new key and new ids,
 * collects their references (the undisturbed runs), and then runs trials against those.
 */
import { afterFirst, type Actor, type References } from '../../core/model/explore.ts';
import { combineWork } from './background-work.ts';
import { describeStrayCrash, describeUnreadLink } from './blind-spots.ts';
import type { ExploreContext } from './context.ts';
import type { DatabaseSchema } from './footprint.ts';
import { requireQuota } from './quotas/refusal.ts';
import type { RepairWatch } from './repair-watch.ts';
import type { Preparer, RequestSetup } from './request-preparer.ts';
import { Unexplorable } from './seams.ts';
import type { ServiceRestarts } from './service-restarts.ts';
import type { PlannedSubject } from './subjects.ts';
import type { Suspicions } from './suspicions.ts';
import type { TimeBudget } from './time-budget.ts';
import { TrialRunner } from './trial-runner.ts';

/** What the passes of all subjects share. */
export interface SharedExploration {
  readonly context: ExploreContext;
  readonly preparer: Preparer;
  readonly schema: DatabaseSchema;
  /** The names of the read-only actions. */
  readonly readers: readonly string[];
  /** Collects the readers whose results have shown the effect of a subject. */
  readonly provenReaders: Set<string>;
  readonly suspicions: Suspicions;
  readonly restarts: ServiceRestarts;
  readonly repairs: RepairWatch;
  readonly budget: TimeBudget;
  /** Records why a subject cannot pass. Its trials may continue. */
  readonly markInconclusive: (subject: string, type: string, why: string) => void;
  /** Does the same for a suspicion that was not confirmed, which no source can excuse. */
  readonly markUnconfirmed: (subject: string, why: string) => void;
  /** Does the same for an `Unexplorable`, and rethrows any other error. */
  readonly giveUp: (subject: string, error: unknown) => void;
  /** Records background work of a subject that could not be tested, once for each reason. */
  readonly markUntested: (subject: string, why: string) => void;
  /** Whether an unread link only carries messages to workers. */
  readonly isLinkToBroker: (link: string) => boolean;
  readonly showProgress: (subject: string, activity?: string) => void;
}

export interface Pass<T> {
  readonly subject: PlannedSubject;
  /** The actors that go first in the trials of this pass. There must be at least one. */
  readonly leadersIn: (references: References) => readonly Actor[];
  readonly runTrials: (runner: TrialRunner) => Promise<T>;
}

/** An attempt that fails before it has usable references has run no trial, so it can be retried. */
type Attempt<T> =
  | { readonly result: T }
  | { readonly error: Unexplorable; readonly hasCrashed?: boolean };

/**
 * How often to collect references that turn out unstable. A timer of the service may disturb them,
 * and a cold instance may do extra work.
 */
const referenceAttemptsMax = 3;
const crashedAttemptsMax = 2;

/**
 * Rejects with an `Unexplorable` if the subject must be given up. Its type is `unreached` if an
 * action has ended before its request.
 */
export async function runPass<T>(shared: SharedExploration, pass: Pass<T>): Promise<T> {
  for (let unstableCount = 0, crashCount = 0; ;) {
    const attempt = await attemptPass(shared, pass);
    if ('result' in attempt) return attempt.result;
    // Each attempt would cost more restarts, and the crash keeps the run from passing anyway.
    if (attempt.hasCrashed && ++crashCount === crashedAttemptsMax) throw attempt.error;
    if (attempt.error.type === 'unstable' && ++unstableCount < referenceAttemptsMax) continue;
    if (!shared.restarts.mayHaveEndedSessions) throw attempt.error;
    shared.restarts.renewSessions();
    unstableCount = 0;
  }
}

async function attemptPass<T>(shared: SharedExploration, pass: Pass<T>): Promise<Attempt<T>> {
  const { context, readers, restarts, markInconclusive } = shared;
  const { subject, leadersIn } = pass;
  const preparer = subject.quotaPreparer ?? shared.preparer;
  let isSetUp = false;
  let hasCrashed = false;
  try {
    const ran = await preparer.withPreparedRequests(setupOf(subject, readers), async (prepared) => {
      try {
        const runner = await TrialRunner.open(shared, prepared, subject, leadersIn);
        // One client that has lost its session is enough to make every race pass.
        const isChecked =
          !subject.quotaPreparer && (restarts.mayHaveEndedSessions || preparer.isExact);
        if (isChecked && !hasSurveyedStatuses(subject, runner.references))
          throw new Unexplorable(
            'never-succeeds',
            'it no longer gets the status that it first had',
          );
        if (subject.quotaPreparer && !subject.id.endsWith(afterFirst))
          requireQuota(runner.references);
        isSetUp = true;
        return { result: await pass.runTrials(runner) };
      } finally {
        for (const link of prepared.unreadLinks)
          if (!shared.isLinkToBroker(link))
            markInconclusive(subject.id, 'unread-link', describeUnreadLink(link));
        hasCrashed = prepared.unreportedCrashes.size > 0;
        for (const crash of prepared.unreportedCrashes)
          markInconclusive(subject.id, 'crash', describeStrayCrash(crash));
      }
    });
    const why = 'its action no longer gets as far as this request';
    return ran ?? { error: new Unexplorable('unreached', why) };
  } catch (error) {
    if (error instanceof Unexplorable && !isSetUp && !context.signal.aborted)
      return { error, hasCrashed };
    throw error;
  }
}

const hasSurveyedStatuses = ({ requests }: PlannedSubject, { alone }: References): boolean =>
  requests.every(
    ({ observed }, actor) =>
      observed.replies[0]?.status === alone[actor]![0]!.replies[actor]?.status,
  );

function setupOf(
  { requests, isDuplicate }: PlannedSubject,
  readers: readonly string[],
): RequestSetup {
  // A duplicate is the first request sent again, so it needs no preparation of its own.
  const paths = isDuplicate ? requests.slice(0, 1) : requests;
  const quietMs = Math.max(...requests.map((request) => request.quietMs));
  const fillsCaches = !requests.some(({ isRead }) => isRead);
  const work = combineWork(requests.flatMap((request) => request.work ?? []));
  return { paths, isDuplicate, readers, fillsCaches, quietMs, work };
}
