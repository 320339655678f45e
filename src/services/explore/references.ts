/**
 * Collects the references of a subject, the one or two requests that `dsp explore` is testing.
 * References are undisturbed executions, which define how a trial (an execution with a race or a
 * failure) may end. Repetitions let the oracle, which compares them with the trials, tell which
 * values vary by themselves.
 *
 * References cost more than trials, so they start small. A serial order shows its first request
 * alone on the way, and only the orders in which trials start are repeated. One order has both
 * requests, so it shows what varies in either. Whatever it misses is not masked, which only makes
 * the comparison stricter. A trial that then differs causes more repetitions.
 */
import type { Oracle } from '../../../checkers/explore/oracle.ts';
import type { Actor, Observation, References } from '../../core/model/explore.ts';
import { hasWholeSecondTime } from '../../core/text/time-forms.ts';
import { nsPerMs, sleep } from '../../core/time.ts';
import { changedColumns } from '../../../checkers/explore/changed-columns.ts';
import type { ExploreContext } from './context.ts';
import { changedNames, type DatabaseSchema } from './footprint.ts';
import type { ExecuteOptions, PreparedRequests } from './prepared-requests.ts';
import { Unexplorable } from './seams.ts';
import type { PlannedSubject } from './subjects.ts';
import { soughtColumnsIn, stampsIn } from './harmlessness.ts';

export const outsideStateHint =
  'it depends on state that dsp cannot reset, such as a cache in the service';

/** Two executions that are this far apart see different seconds on the clock. */
const clockTickMs = 1000;

/** A request alone, and then followed by the other one, or by itself if there is no other. */
interface Order {
  readonly alone: Observation;
  readonly serial: Observation;
}

export class ReferenceCollector {
  readonly #context: ExploreContext;
  readonly #prepared: PreparedRequests;
  /** The indexes of the subject's requests. */
  readonly #actors: readonly Actor[];
  /** By the actor that went first, the Unix time at which its first order ended. */
  readonly #endedMs: number[] = [];

  constructor(context: ExploreContext, prepared: PreparedRequests) {
    this.#context = context;
    this.#prepared = prepared;
    this.#actors = [...prepared.participants.actors.keys()];
  }

  /**
   * Executes no request and each order, and then repeats the orders that `leadersIn` asks for,
   * by the actor that goes first.
   *
   * All orders run before any is repeated. A list that the service keeps in memory then has the
   * other request's item in the repetition, which reveals it.
   */
  async collect(
    { requests }: PlannedSubject,
    schema: DatabaseSchema,
    leadersIn: (references: References) => readonly Actor[],
  ): Promise<References> {
    const nothing = await this.#run([]);
    const orders: Order[] = [];
    for (const first of this.#actors) {
      orders.push(await this.#runOrder(first));
      this.#endedMs[first] = this.#context.wallMs();
    }
    const { tableRoles, idleTimers = [] } = this.#prepared.participants.work ?? {};
    let references: References = {
      nothing: [nothing],
      alone: orders.map(({ alone }) => [alone]),
      serial: orders.map(({ serial }) => [serial]),
      later: [],
      ...schema,
      isOpenEnded: requests.some((request) => request.isOpenEnded),
      isSpaced: true,
      intents: this.#context.requests.intents ?? {},
      stamps: stampsIn(
        orders.map(({ alone }) => alone),
        this.#context.wallMs(),
      ),
      sought: soughtColumnsIn(orders[0]!.alone.rows, idleTimers),
      ...(tableRoles && { tableRoles }),
    };
    // A repetition may change the plan, and with it the request that goes first.
    const nextLeader = () =>
      leadersIn(references).find((actor) => references.alone[actor]!.length === 1);
    for (let first = nextLeader(); first !== undefined; first = nextLeader()) {
      const nextSecondMs = (Math.floor(this.#endedMs[first]! / clockTickMs) + 1) * clockTickMs;
      await this.#awaitClock(references, nextSecondMs);
      references =
        this.#actors.length === 1
          ? { ...references, alone: [[orders[0]!.alone, await this.#run([0])]] }
          : withOrder(references, first, await this.#runOrder(first));
    }
    // If this differs from the first one, a read or a check depends on state that is not restored.
    const runs = [...references.alone, ...references.serial].flat();
    const hasResults = runs.some(({ reads, broken }) => Object.keys({ ...reads, ...broken })[0]);
    return hasResults ? { ...references, nothing: [nothing, await this.#run([])] } : references;
  }

  /** Returns the references with one more repetition of each order. */
  async repeat(references: References): Promise<References> {
    // A database that rounds its times changes them in the middle of a second.
    await this.#awaitClock(references, this.#endedMs.at(-1)! + clockTickMs);
    let repeated = references;
    for (const first of this.#actors)
      repeated = withOrder(repeated, first, await this.#runOrder(first));
    return repeated;
  }

  /** The replies to sending a pair again after each order: how a retry normally ends. */
  async collectRetries(): Promise<References['later']> {
    const later: Observation['replies'][] = [];
    for (const first of this.#actors) {
      await this.#run([first, 1 - first], { skipsChecks: true });
      later.push((await this.#run(this.#actors, { skipsReset: true, skipsChecks: true })).replies);
    }
    return later;
  }

  async #runOrder(first: Actor): Promise<Order> {
    const second = this.#actors.length - 1 - first;
    const alone = await this.#run([first]);
    // The end of slow work is recognised by the usual writes of a whole order.
    if (this.#prepared.participants.work?.pace !== undefined)
      return { alone, serial: await this.#run([first, second]) };
    const rest = await this.#run([second], { skipsReset: true, earlierReplies: alone.replies });
    return { alone, serial: { ...rest, statements: [...alone.statements, ...rest.statements] } };
  }

  async #run(order: readonly Actor[], options?: ExecuteOptions): Promise<Observation> {
    return (await this.#prepared.execute(order, options)).observed;
  }

  /** Waits until this Unix time, if the references may hold the current second. */
  async #awaitClock({ serial }: References, untilMs: number): Promise<void> {
    const { clock, wallMs, signal } = this.#context;
    const waitMs = Math.min(untilMs - wallMs(), clockTickMs);
    if (waitMs > 0 && serial.some(([run]) => mayFollowClock(run!)))
      await sleep(clock, waitMs * nsPerMs, signal);
  }
}

const withOrder = (references: References, first: Actor, order: Order): References => ({
  ...references,
  alone: references.alone.with(first, [...references.alone[first]!, order.alone]),
  serial: references.serial.with(first, [...references.serial[first]!, order.serial]),
});

/** The signature of a JWT or of a Django session, both of which encode the current second. */
const signature = /[\w=-][.:][\w-]{27}/;

/** Whether a value may depend on the clock, and yet be equal in two executions of one second. */
function mayFollowClock({ rows, reads }: Observation): boolean {
  const written = rows.flatMap((row) =>
    changedColumns(row).map((column) => [column, row.after![column]]),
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
    throw new Unexplorable(
      'unsettled',
      'explore.settled does not become true, even without a fault',
    );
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
