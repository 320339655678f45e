/**
 * Prepares recorded requests for their executions: it restores the data that they met in the walk,
 * and logs their clients in again if the service has forgotten them.
 */
import { digestOfBody } from '../../../../checkers/explore/body-digest.ts';
import { present } from '../../../core/data/present.ts';
import type { Observation, Reply } from '../../../core/model/explore.ts';
import type { NodeId } from '../../../core/model/ids.ts';
import type { PausedAction } from '../../../core/seams/requests.ts';
import { jsonOfBody } from '../../traffic/json-body.ts';
import type { TrafficRequest } from '../../traffic/messages.ts';
import { replyFrom, responseShapeOf } from '../../traffic/response-shape.ts';
import { learnClientSecrets } from '../../traffic/secrets.ts';
import type { ExploreContext } from '../context.ts';
import { PreparedRequests } from '../prepared-requests.ts';
import type { Preparer, RequestPath, RequestSetup } from '../request-preparer.ts';
import { Unexplorable } from '../seams.ts';
import { awaitSettled } from '../settle.ts';
import type { Bookmark } from '../state/bookmarks.ts';
import { quietMsByTrailing } from '../trailing.ts';
import type { WalkedStep } from './candidates.ts';
import type { TrafficInput } from './input.ts';
import { withRenewedLogin } from './logins.ts';
import type { TrafficWalk } from './walk.ts';

/** A recorded request, or an edit that was derived from one, and the data to send it to. */
export interface TrafficCall {
  readonly step: WalkedStep;
  readonly request: TrafficRequest;
  readonly base: Bookmark;
  readonly logins: WalkedStep['logins'];
}

export const callOf = (step: WalkedStep): TrafficCall => ({ ...step, step });

export class TrafficPreparer implements Preparer {
  readonly isExact = true;
  readonly #context: ExploreContext;
  readonly #input: TrafficInput;
  readonly #walk: TrafficWalk;
  /** By the `index` of their paths. */
  readonly #calls: TrafficCall[] = [];
  /** A request has succeeded only after a new login, so each preparation makes one. */
  #renewsLogins = false;
  /** The first request of a session does extra work, which must stay out of the references. */
  #warmsUpLogins = false;

  constructor(context: ExploreContext, input: TrafficInput, walk: TrafficWalk) {
    this.#context = context;
    this.#input = input;
    this.#walk = walk;
  }

  /** Returns the path by which a subject names this call. */
  register(call: TrafficCall): RequestPath {
    learnClientSecrets(call.request);
    return { after: [], action: call.step.endpoint, index: this.#calls.push(call) - 1 };
  }

  callAt({ index }: RequestPath): TrafficCall {
    return this.#calls[index]!;
  }

  /** Sends a request once, without waiting for slow work. */
  async probe(path: RequestPath): Promise<Observation> {
    const quietMs = quietMsByTrailing.prompt;
    const setup = { paths: [path], readers: [], fillsCaches: false, quietMs };
    return this.#prepare(
      setup,
      async (prepared) => (await prepared.execute([0], { skipsChecks: true })).observed,
    );
  }

  /** All requests of a subject have the same base. */
  async withPreparedRequests<T>(
    setup: RequestSetup,
    work: (prepared: PreparedRequests) => Promise<T>,
  ): Promise<T> {
    try {
      return await this.#prepare(setup, work);
    } catch (error) {
      const hasLogins = setup.paths.some((path) => this.callAt(path).logins.length > 0);
      if (!isRefusal(error) || this.#renewsLogins || !hasLogins) throw error;
    }
    this.#renewsLogins = true;
    try {
      return await this.#prepare(setup, work);
    } catch (error) {
      if (isRefusal(error)) this.#renewsLogins = false;
      throw error;
    }
  }

  async #prepare<T>(
    { paths, isDuplicate, quietMs, work: backgroundWork }: RequestSetup,
    work: (prepared: PreparedRequests) => Promise<T>,
  ): Promise<T> {
    const { state, scheduler, instances, boundMs, signal } = this.#context;
    const calls = paths.map((path) => this.callAt(path));
    const nodeOf = (actor: number): NodeId => instances[actor % instances.length]!;
    signal.throwIfAborted();
    await this.#walk.bookmarks.goTo(calls[0]!.base);

    // The restored rows may include unfinished jobs, which must not run in each execution.
    await scheduler.begin(undefined, false, backgroundWork?.pace);
    const actions: PausedAction[] = [];
    for (const [actor, call] of calls.entries()) {
      const request = await this.#withLogin(call, nodeOf(actor));
      actions.push(this.#actionOf(call.step, request, nodeOf(actor)));
    }
    const silenceMs = quietMsByTrailing[this.#renewsLogins ? 'prompt' : 'none'];
    await awaitSettled(this.#context, backgroundWork?.pace?.quietMs ?? silenceMs);
    await scheduler.end(boundMs);
    await state.checkpoint();

    if (isDuplicate) actions.push(actions[0]!);
    const actors = actions.map((action, actor) => ({ action, node: nodeOf(actor) }));
    const participants = { actors, earlier: [], readers: [], quietMs, work: backgroundWork };
    return this.#withWarmSessions(new PreparedRequests(this.#context, participants), work);
  }

  async #withWarmSessions<T>(
    prepared: PreparedRequests,
    work: (prepared: PreparedRequests) => Promise<T>,
  ): Promise<T> {
    if (!this.#renewsLogins) return work(prepared);
    if (this.#warmsUpLogins)
      await prepared.execute([...prepared.participants.actors.keys()], { skipsChecks: true });
    try {
      return await work(prepared);
    } catch (error) {
      // The pass prepares its requests again after unstable references.
      this.#warmsUpLogins ||= error instanceof Unexplorable && error.type === 'unstable';
      throw error;
    }
  }

  async #withLogin({ request, logins }: TrafficCall, node: NodeId): Promise<TrafficRequest> {
    if (!this.#renewsLogins) return request;
    const send = (login: TrafficRequest) => this.#input.send(node, login, this.#context.boundMs);
    const renewed = await withRenewedLogin(request, logins, send);
    learnClientSecrets(renewed);
    return renewed;
  }

  #actionOf(step: WalkedStep, request: TrafficRequest, node: NodeId): PausedAction {
    const send = async (timeoutMs: number, to = node): Promise<Reply> => {
      const response = await this.#input.send(to, request, timeoutMs);
      if (typeof response === 'string')
        return { outcome: response === 'timeout' ? 'timeout' : 'failed', status: 'no reply' };
      const digest = digestOfBody(jsonOfBody(response.body));
      return {
        ...replyFrom(responseShapeOf(request, response), step.shape),
        ...present({ digest }),
      };
    };
    const identity = { action: step.endpoint, key: 0, id: step.index, index: step.index, node };
    const ending = { outcome: 'ok', result: undefined, error: undefined } as const;
    return {
      line: `${request.method} ${request.target}`,
      isRead: false,
      send,
      advance: send,
      // Recorded traffic has no checks that would read this.
      performed: () => ({ ...identity, ...ending, requests: [], callNs: 0, returnNs: 0 }),
    };
  }
}

const isRefusal = (error: unknown): boolean =>
  error instanceof Unexplorable && error.type === 'never-succeeds';
