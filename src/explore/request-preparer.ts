/** Brings clients up to the requests of a subject, and undoes that afterwards. */
import type { PerformedAction } from '../core/history/performed-actions.ts';
import type { Actor } from '../core/model/explore.ts';
import type { ActionCall, PausedAction } from '../core/seams/requests.ts';
import type { ExploreContext } from './context.ts';
import { PreparedRequests, settle } from './prepared-requests.ts';
import { orGiveUp } from './seams.ts';

/** How a client gets to one request. */
export interface RequestPath {
  /** The actions that it needs first, as `cancel` needs `buy`. */
  readonly after: readonly string[];
  readonly action: string;
  /** The number of the action's requests before it. */
  readonly index: number;
}

export interface RequestSetup {
  readonly routes: readonly RequestPath[];
  readonly isDuplicate?: boolean;
  readonly readers: readonly string[];
  /** Whether the readers also run beforehand, so that a cache has something to invalidate. */
  readonly fillsCaches: boolean;
  readonly quietMs: number;
}

/** An action that polls may never end. */
export const requestsMax = 50;
/** A service may remember ids, so each scene has new ones. This step keeps `id % n` for small n. */
const idStep = 120;

export class RequestPreparer {
  /** The silence after which the service has finished any of its requests. */
  quietMs = 25;
  readonly #context: ExploreContext;
  #scenes = 0;

  constructor(context: ExploreContext) {
    this.#context = context;
  }

  /** Resolves to undefined if an action ends before it gets to its request. */
  async withPreparedRequests<T>(
    setting: RequestSetup,
    work: (scene: PreparedRequests) => Promise<T>,
  ): Promise<T | undefined> {
    const { requests, instances, warmUp, boundMs } = this.#context;
    const { routes, isDuplicate, fillsCaches, quietMs } = setting;
    const number = this.#scenes++;
    const key = requests.key(
      number,
      warmUp.map((each) => each.key),
    );
    const nodeOf = (actor: Actor) => instances[actor % instances.length]!;
    const callOf = (action: string, actor: Actor, nth = 0): ActionCall => {
      const id = number * idStep + 10 * nth + actor + 1;
      return { action, client: actor + 1, node: nodeOf(actor), key, id };
    };
    // Logins and prepared keys stay, because a service may keep a part of them outside its
    // database.
    await this.#settled(async () => {
      for (const [actor, { action }] of routes.entries())
        await orGiveUp(requests.ready(callOf(action, actor)));
    });
    return this.#undoing(async () => {
      const earlier: PerformedAction[] = [...warmUp];
      for (const [actor, { after }] of routes.entries())
        for (const [at, name] of after.entries())
          earlier.push(
            (await this.#advanced(callOf(name, actor, at + 1), requestsMax)).performed(),
          );
      const actions: PausedAction[] = [];
      for (const [actor, { action, index }] of routes.entries())
        actions.push(await this.#advanced(callOf(action, actor), index));
      if (actions.some(({ line }) => line === undefined)) return undefined;
      if (isDuplicate) actions.push(actions[0]!);
      const readers = setting.readers.map((name) => callOf(name, 0));
      for (const call of fillsCaches ? readers : [])
        await this.#settled(() => requests.read(call, boundMs));
      const actors = actions.map((action, actor) => ({ action, node: nodeOf(actor) }));
      const scene = new PreparedRequests(this.#context, { actors, earlier, readers, quietMs });
      return this.#undoing(() => work(scene));
    });
  }

  async #advanced(call: ActionCall, count: number): Promise<PausedAction> {
    const { requests, boundMs } = this.#context;
    const action = await orGiveUp(requests.begin(call));
    if (count > 0)
      await this.#settled(async () => {
        for (let sent = 0; sent < count && action.line !== undefined; sent++)
          await action.advance(boundMs);
      });
    return action;
  }

  async #settled(work: () => Promise<unknown>): Promise<void> {
    const { scheduler, boundMs, signal } = this.#context;
    signal.throwIfAborted();
    await scheduler.begin();
    await work();
    await settle(this.#context, this.quietMs);
    await scheduler.end(boundMs);
  }

  async #undoing<T>(work: () => Promise<T>): Promise<T> {
    const { state, requests, signal } = this.#context;
    await state.checkpoint();
    const forget = requests.checkpoint();
    try {
      return await work();
    } finally {
      forget();
      if (!signal.aborted) await state.rollBack();
    }
  }
}
