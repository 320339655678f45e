/**
 * Runs each action until just before the request under test, and undoes that afterwards.
 *
 * The third request of `checkout` needs a login, a prepared key, perhaps other actions, and the
 * first two requests of `checkout`. All of that runs once. The databases are then checkpointed, so
 * that the request can be sent many times from the same state.
 */
import type { Key } from '../../core/history/entry.ts';
import type { PerformedAction } from '../../core/history/performed-actions.ts';
import type { Actor, Statement } from '../../core/model/explore.ts';
import type { ActionCall, PausedAction } from '../../core/seams/requests.ts';
import type { Pace, ServiceTimer } from '../../core/seams/statement-scheduler.ts';
import type { BackgroundWork } from './background-work.ts';
import type { ExploreContext } from './context.ts';
import type { DatabaseSchema } from './footprint.ts';
import { HookJobs } from './hook-jobs.ts';
import { PreparedRequests } from './prepared-requests.ts';
import { orGiveUp } from './seams.ts';
import { awaitSettled } from './settle.ts';
import { quietMsByTrailing } from './trailing.ts';

/** How a client gets to one request. */
export interface RequestPath {
  /** The actions that must run first, as `buy` must before `cancel`. */
  readonly after: readonly string[];
  readonly action: string;
  /** How many of the action's requests come before this one. */
  readonly index: number;
}

export interface RequestSetup {
  /** By actor. */
  readonly paths: readonly RequestPath[];
  /** Adds a second actor that sends the same request as the first. */
  readonly isDuplicate?: boolean;
  /** The names of the read-only actions to run after each execution. */
  readonly readers: readonly string[];
  /** Whether the readers also run beforehand, so that a cache has something to invalidate. */
  readonly fillsCaches: boolean;
  /** See `Participants.quietMs`. */
  readonly quietMs: number;
  readonly work?: BackgroundWork | undefined;
}

/** Brings requests and databases into the state from which a subject is sent. */
export interface Preparer {
  /** Each request meets exactly the rows of its survey, so it must always get that status. */
  readonly isExact?: boolean;
  /**
   * Prepares the requests, calls `work`, and restores the databases. Resolves to undefined, without
   * calling `work`, if an action ends before it gets to its request.
   */
  withPreparedRequests<T>(
    setup: RequestSetup,
    work: (prepared: PreparedRequests) => Promise<T>,
  ): Promise<T | undefined>;
}

/** The limit on the requests of one action, because an action that polls may never end. */
export const requestsMax = 50;
/**
 * The distance between the action ids of two preparations. A service may remember ids, so each
 * preparation uses new ones. This step keeps `id % n` the same for small n, so an action that
 * branches on its id takes the same path.
 */
const idStep = 120;
const idsPerSlot = 10;

export class RequestPreparer implements Preparer {
  /** The silence to wait for after each preparing step. The survey raises it for slow requests. */
  #quietMs = quietMsByTrailing.prompt;
  /** By action, the pace of its slowest work. A wait for a timer is too long for every step. */
  readonly #paces = new Map<string, Pace>();
  readonly #context: ExploreContext;
  #hookJobs: HookJobs | undefined;
  #preparations = 0;
  /** The actions whose effects stay in the databases. */
  readonly #warmUp: PerformedAction[];

  constructor(context: ExploreContext) {
    this.#context = context;
    this.#warmUp = [...context.warmUp];
  }

  get keepsWarmUp(): boolean {
    return this.#warmUp.length > 0;
  }

  /** Takes the periodic timers of the idle service. */
  learnTimers(timers: readonly ServiceTimer[], schema: DatabaseSchema): void {
    this.#hookJobs = new HookJobs(this.#context, timers, schema);
  }

  /** Takes what the survey has learned about one request of the action. */
  learnPace(action: string, quietMs: number, pace: Pace | undefined): void {
    this.#quietMs = Math.max(this.#quietMs, Math.min(quietMs, quietMsByTrailing.slow));
    if (pace && pace.quietMs > (this.#paces.get(action)?.quietMs ?? 0))
      this.#paces.set(action, pace);
  }

  paceOf(action: string): Pace | undefined {
    return this.#paces.get(action);
  }

  /** The silence after which all work of the action counts as done. */
  quietMsAfter(action: string): number {
    return this.paceOf(action)?.quietMs ?? this.#quietMs;
  }

  /** Sets aside consecutive ids, and as many different keys as the workload has. */
  reserve(idCount: number, keyCount: number): { firstId: number; keys: Key[] } {
    const { requests, usedKeys } = this.#context;
    const ordinal = this.#preparations;
    this.#preparations += Math.max(keyCount, Math.ceil(idCount / idStep));
    const unused = Array.from({ length: keyCount }, (_, n) => requests.key(ordinal + n, usedKeys));
    const keys = [...new Set([...unused, ...usedKeys])].slice(0, keyCount);
    return { firstId: ordinal * idStep + 1, keys };
  }

  /** Runs `work`, which logs in or prepares keys, and waits for the jobs that it leaves. */
  async runHooks(work: () => Promise<void>): Promise<void> {
    const statements = await this.#runAndSettle(work);
    await this.#hookJobs?.awaitAfter(statements);
  }

  /** Runs each action once on a restarted service, and keeps the effects. */
  async warmUpAgain(): Promise<void> {
    const { requests, instances, usedKeys, scheduler, restart } = this.#context;
    await scheduler.withoutTimers(restart);
    requests.logOut();
    const key = usedKeys[0] ?? requests.key(this.#preparations, []);
    for (const action of requests.actions) {
      const id = this.#preparations++ * idStep + 1;
      const call = { action, client: 1, node: instances[0]!, key, id };
      this.#warmUp.push((await this.#advance(call, requestsMax)).performed());
    }
  }

  async withPreparedRequests<T>(
    setup: RequestSetup,
    work: (prepared: PreparedRequests) => Promise<T>,
  ): Promise<T | undefined> {
    const { requests, instances, usedKeys, boundMs } = this.#context;
    const { paths, isDuplicate, fillsCaches, quietMs } = setup;
    const ordinal = this.#preparations;
    // Many prerequisites use up the ids of several preparations.
    const lastSlot = Math.max(...paths.map(({ after }) => after.length));
    this.#preparations += 1 + Math.floor((idsPerSlot * lastSlot) / idStep);
    // A key names the data that an action works on, such as one account. All actors use the same
    // key, so that their requests touch the same rows.
    const key = requests.key(ordinal, usedKeys);
    // An actor is the index of a request under test. Each has its own client, and its own instance
    // if there are enough.
    const nodeOf = (actor: Actor) => instances[actor % instances.length]!;
    // `slot` is 0 for the action under test, and counts from 1 for the actions before it.
    // The id is unique within the preparation: the tens are the slot, and the units the actor.
    const callOf = (action: string, actor: Actor, slot = 0): ActionCall => {
      const id = ordinal * idStep + idsPerSlot * slot + actor + 1;
      return { action, client: actor + 1, node: nodeOf(actor), key, id };
    };
    // Logins and prepared keys are not undone, because a service may keep a part of them outside
    // its databases.
    await this.runHooks(async () => {
      for (const [actor, { action }] of paths.entries())
        await orGiveUp(requests.ready(callOf(action, actor)));
    });
    return withRollback(this.#context, async () => {
      // Run the prerequisite actions to their end, and then each action up to its request.
      const earlier: PerformedAction[] = [...this.#warmUp];
      for (const [actor, { after }] of paths.entries())
        for (const [index, name] of after.entries()) {
          const finished = await this.#advance(callOf(name, actor, index + 1), requestsMax);
          earlier.push(finished.performed());
        }
      const actions: PausedAction[] = [];
      for (const [actor, { action, index }] of paths.entries())
        actions.push(await this.#advance(callOf(action, actor), index));
      // `line` is an action's next request, such as `POST /orders`, and is undefined once it has
      // ended.
      const hasEndedEarly = actions.some(({ line }) => line === undefined);
      if (hasEndedEarly) return undefined;
      if (isDuplicate) actions.push(actions[0]!);

      const readers = setup.readers.map((name) => callOf(name, 0));
      if (fillsCaches)
        for (const call of readers) await this.#runAndSettle(() => requests.read(call, boundMs));
      const actors = actions.map((action, actor) => ({ action, node: nodeOf(actor) }));
      const participants = { actors, earlier, readers, quietMs, work: setup.work };
      const prepared = new PreparedRequests(this.#context, participants);
      // Each execution resets the databases to this inner checkpoint.
      return withRollback(this.#context, () => work(prepared));
    });
  }

  /** Starts an action, and sends up to `count` of its requests. */
  async #advance(call: ActionCall, count: number): Promise<PausedAction> {
    const { requests, boundMs } = this.#context;
    const action = await orGiveUp(requests.begin(call));
    if (count > 0)
      await this.#runAndSettle(async () => {
        for (let sent = 0; sent < count && action.line !== undefined; sent++)
          await action.advance(boundMs);
      }, this.#paces.get(call.action));
    return action;
  }

  /** Runs `work`, waits until the service is quiet, and resolves to the statements it has sent. */
  async #runAndSettle(work: () => Promise<unknown>, pace?: Pace): Promise<readonly Statement[]> {
    const { scheduler, boundMs, signal } = this.#context;
    signal.throwIfAborted();
    await scheduler.begin(undefined, false, pace);
    await work();
    await awaitSettled(this.#context, pace?.quietMs ?? this.#quietMs);
    return (await scheduler.end(boundMs)).statements;
  }
}

/** Undoes what `work` changes in the databases and in the clients' sessions. */
export async function withRollback<T>(
  { state, requests, signal }: ExploreContext,
  work: () => Promise<T>,
): Promise<T> {
  await state.checkpoint();
  const restoreClients = requests.checkpoint();
  try {
    return await work();
  } finally {
    restoreClients();
    if (!signal.aborted) await state.rollBack();
  }
}
