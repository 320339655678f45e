/**
 * An action that is paused before one of its `http` requests, so that an exploration can send that
 * request many times.
 *
 * The original call of the action stays paused, and its request is captured. Only the action's code
 * can say whether a response is a refusal, but a paused function cannot be forked. So `send`
 * replays the action: it calls the function again, serves its earlier requests, queries, times and
 * random values from memory, and gives it the new response. If the replay takes another path, only
 * the status counts.
 */
import { present } from '../../../core/data/present.ts';
import type { PerformedAction } from '../../../core/history/performed-actions.ts';
import type { Reply } from '../../../core/model/explore.ts';
import type { NodeId } from '../../../core/model/ids.ts';
import type { PausedAction } from '../../../core/seams/requests.ts';
import { copyOf } from '../copy.ts';
import { HttpConnections } from '../http.ts';
import { hasAssertions } from '../returned.ts';
import { AmbientValues, realNowMs } from './ambient-values.ts';
import { isSameRequest, requestAsString, translateEchoes } from './echo.ts';
import {
  type ActionScope,
  ActionExecution,
  isolated,
  type ReceivedResponse,
  sourceOf,
} from './execution.ts';
import { bodyDigestOf, replyOf, timedOut } from './reply.ts';
import { hasExpired, otherClocksOf, compareProgress, type SendTimes } from './timing.ts';
import { withTimeout } from './with-timeout.ts';

/**
 * Matches source code that calls `fetch` or the system's session. Such an action is not replayed,
 * because a replay would really make those calls again.
 */
const otherCalls = /\bfetch\(|\bsession(\.\w+)+\(/;

/** What the replays of all actions have shown. */
export interface Replays {
  /** The requests whose response has been given to two executions, as `action.index`. */
  readonly tested: Set<string>;
  /** The actions whose two executions then behaved differently. Their replays are not trusted. */
  readonly stateful: Set<string>;
  /** By action, why its assertions were ignored. */
  readonly unchecked: Map<string, string>;
}

/** How the requests of a replay compare with the captured ones. */
type Fidelity = 'exact' | 'other-ids' | 'other-requests';

export class HttpAction implements PausedAction {
  /** The request that the action is paused at, such as `POST /orders`. Undefined at its end. */
  line: string | undefined;
  isRead = false;
  readonly #scope: ActionScope;
  /** A copy of the scope from before the action ran. Each replay starts from it. */
  readonly #initialScope: ActionScope;
  readonly #source: string;
  readonly #replays: Replays;
  readonly #original: ActionExecution;
  /** The responses to the original's earlier requests, and the results of its queries. */
  readonly #responses: ReceivedResponse[] = [];
  readonly #queries: Promise<unknown[]>[] = [];
  readonly #performed = new WeakMap<Reply, PerformedAction>();
  #wasSent = false;
  /** The Unix time at which the original was last paused. */
  #capturedMs = 0;

  constructor(scope: ActionScope, replays: Replays) {
    this.#scope = scope;
    this.#initialScope = isolated(scope);
    this.#source = sourceOf(scope);
    this.#replays = replays;
    this.#original = new ActionExecution(scope, async (query) => {
      this.#queries.push(query());
      return copyOf(await this.#queries.at(-1)!);
    });
  }

  /** Lets the action run up to its next request. */
  async pause(): Promise<this> {
    const original = this.#original;
    const index = this.#responses.length;
    const next = (await original.reaches(index)) ? original.exchanges[index] : undefined;
    this.#capturedMs = realNowMs();
    this.line = next?.request;
    this.isRead = next?.isRead ?? false;
    if (next === undefined) original[Symbol.dispose]();
    original.throwIfBuggy();
    if (next ?? original.ending) return this;
    throw new Error(`the action ${this.#scope.call.action} neither ended nor sent a request`);
  }

  /**
   * Sends the captured request, and lets a replay judge the response. The original stays paused.
   * The replay is trusted only if it made the same requests and the action keeps no state.
   */
  async send(timeoutMs: number, node = this.#scope.call.node): Promise<Reply> {
    const index = this.#responses.length;
    using replay = await this.#replay(index, new AmbientValues(this.#original.ambient));
    const sentMs = realNowMs();
    const received = await this.#transmit(timeoutMs, node);
    const readingsMs = this.#original.ambient.clockReadingsMs;
    const times = { readingsMs, capturedMs: this.#capturedMs, sentMs, receivedMs: realNowMs() };
    const fidelity = replay ? await this.#feed(replay, index, received) : 'other-requests';
    const isFaithful = replay !== undefined && fidelity !== 'other-requests';
    if (isFaithful) await this.#testReplay(replay, index, received);
    const retimed = replay && (await this.#retime(replay, received, times));
    const isTrusted =
      isFaithful &&
      !retimed &&
      fidelity === 'exact' &&
      !this.#replays.stateful.has(this.#scope.call.action);
    if (isTrusted) replay.throwIfBuggy();
    const assertion = this.#usableAssertion(replay, fidelity, retimed !== undefined);
    const digest = bodyDigestOf(received);
    const reply = {
      ...replyOf(this.line!, received, index, retimed ?? replay),
      ...present({ assertion, digest }),
    };
    // A 401 expires the login only on the first send. Later sends run under injected faults, where
    // a 401 may come from a failed lookup of the session.
    if (!this.#wasSent && reply.status === '401') this.#scope.web.isExpired = true;
    this.#wasSent = true;
    this.#performed.set(reply, { ...(isTrusted ? replay : this.#original).performed(), node });
    return reply;
  }

  /**
   * Sends the request, and lets the original run up to its next one. Repeats of one read count as
   * one request, so that polling does not renumber later requests.
   */
  async advance(timeoutMs: number): Promise<Reply> {
    const { state, call } = this.#scope;
    const original = this.#original;
    const line = this.line!;
    const deadlineMs = state.surroundings.now() + timeoutMs;
    do {
      const received = await this.#transmit(timeoutMs, call.node);
      const index = this.#responses.push(received) - 1;
      await original.respond(index, received);
      await this.pause();
      const [last, next] = original.requests.slice(index).map(({ bytes }) => String(bytes));
      if (this.isRead && this.line === line && last === next) continue;
      await this.#testReplay(original, index, received);
      const assertion = this.#replays.stateful.has(call.action) ? undefined : original.assertion;
      return { ...replyOf(line, received, index, original), ...present({ assertion }) };
    } while (state.surroundings.now() < deadlineMs);
    this.line = undefined;
    return { outcome: 'timeout', status: 'still polling' };
  }

  performed(reply?: Reply): PerformedAction {
    return (reply && this.#performed.get(reply)) ?? this.#original.performed();
  }

  /**
   * If the exploration's timing may be why the replay has failed (see `timing.ts`), resolves to the
   * replay that should classify the response instead.
   */
  async #retime(
    failed: ActionExecution,
    received: ReceivedResponse,
    times: SendTimes,
  ): Promise<ActionExecution | undefined> {
    const { failedAt, assertion, ambient } = failed;
    const { response } = received;
    if (failedAt === undefined || response instanceof Error) return undefined;
    const readsClock = ambient.clockReadingsMs.length > 0;
    if (assertion === undefined && (!readsClock || response.status >= 400)) return undefined;
    if (hasExpired(this.#original.requests.map(requestAsString).join(' '), times)) return failed;

    const index = this.#responses.length;
    // An action may also time its request with a monotonic clock, which is not recorded.
    const clocks = readsClock
      ? otherClocksOf(times, JSON.stringify(response.body ?? null))
      : [{ startMs: times.sentMs, canConfirm: true }];
    let isConfirmed = false;
    for (const clock of clocks) {
      using other = await this.#replay(index, new AmbientValues(ambient, clock));
      if (other === undefined) continue;
      await this.#feed(other, index, received);
      const progress = compareProgress(other.failedAt, failedAt);
      if (progress === 'further') return other;
      if (progress === 'same' && clock.canConfirm) isConfirmed = true;
    }
    return isConfirmed ? undefined : failed;
  }

  /** The replay's failed assertion, unless the replay itself may have caused it. */
  #usableAssertion(
    replay: ActionExecution | undefined,
    fidelity: Fidelity,
    dependsOnTiming: boolean,
  ): string | undefined {
    const { action, isTentative } = this.#scope.call;
    if (isTentative) return undefined;
    const { actions } = this.#scope.state.definition;
    const { tested, stateful, unchecked } = this.#replays;
    // An assertion about a hash of a generated id fails in each replay, so one must have passed.
    const isUnproven =
      fidelity === 'other-ids' && !tested.has(`${action}.${this.#responses.length}`);
    // It has neither ended nor sent its next request. After a read, that is the pause of a poll.
    const isWaiting = !replay?.ending && replay?.requests.length === this.#responses.length + 1;
    let why: string | undefined;
    if (replay === undefined) why = 'it uses fetch or session, or takes another path each time';
    else if (fidelity === 'other-requests') why = 'it sends other values each time';
    else if (stateful.has(action)) why = 'it keeps state between calls';
    else if (isUnproven && replay.assertion !== undefined) why = 'they fail with its generated ids';
    else if (dependsOnTiming) why = 'one depends on timing, which an exploration changes';
    else if (isWaiting && !this.isRead) why = 'it waits for a query or a timer after a response';
    if (why === undefined) return replay!.assertion;
    if (replay?.assertion !== undefined || hasAssertions(actions[action]!))
      unchecked.set(action, why);
    return undefined;
  }

  /** Uses a new connection, because an idle one may have been closed after a 500 or a restart. */
  async #transmit(timeoutMs: number, node: NodeId): Promise<ReceivedResponse> {
    const { state, run } = this.#scope;
    const connections = new HttpConnections(run.nodes[node], state.surroundings);
    const request = this.#original.requests[this.#responses.length]!;
    let cookies: ReceivedResponse['cookies'] = [];
    try {
      const sent = connections.transmit(request, (...received) => (cookies = received), run);
      return { response: (await withTimeout(run, timeoutMs, sent)) ?? timedOut, cookies };
    } finally {
      connections.close();
    }
  }

  /**
   * Runs the action again up to this request. Resolves to undefined if it takes another path, or
   * sends a query that the original did not.
   */
  async #replay(index: number, ambient: AmbientValues): Promise<ActionExecution | undefined> {
    if (otherCalls.test(this.#source)) return undefined;
    const queries = [...this.#queries];
    const recall = () => queries.shift()?.then(copyOf) ?? new Promise<never>(() => {});
    const replay = new ActionExecution(isolated(this.#initialScope), recall, ambient);
    for (let position = 0; await replay.reaches(position); position++) {
      if (replay.requests[position]!.method !== this.#original.requests[position]!.method) break;
      if (position === index) return replay;
      await this.#feed(replay, position, this.#responses[position]!);
    }
    replay[Symbol.dispose]();
    return undefined;
  }

  /** Gives a replay its response, and compares its requests with the captured ones. */
  async #feed(
    replay: ActionExecution,
    index: number,
    received: ReceivedResponse,
  ): Promise<Fidelity> {
    const textsOf = ({ requests }: ActionExecution) =>
      requests.slice(0, index + 1).map(requestAsString);
    const captured = textsOf(this.#original);
    const replayed = textsOf(replay);
    await replay.respond(index, translateEchoes(received, captured, replayed));
    if (captured.every((text, position) => text === replayed[position])) return 'exact';
    const isSame = captured.every((text, position) => isSameRequest(text, replayed[position]!));
    return isSame ? 'other-ids' : 'other-requests';
  }

  /**
   * Detects an action that keeps state between calls, by giving it the same response again.
   * `assert(!seen.has(seat)); seen.add(seat)` fails in a replay, whatever the service does.
   */
  async #testReplay(
    first: ActionExecution,
    index: number,
    received: ReceivedResponse,
  ): Promise<void> {
    const { action } = this.#scope.call;
    const name = `${action}.${index}`;
    if (first.ending?.error !== undefined || this.#replays.tested.has(name)) return;
    this.#replays.tested.add(name);
    using replay = await this.#replay(index, new AmbientValues(first.ambient));
    if (replay !== undefined) await this.#feed(replay, index, received);
    if (replay === undefined || replay.ending?.error) this.#replays.stateful.add(action);
  }
}
