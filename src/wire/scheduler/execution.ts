/**
 * The state of the statement scheduler during one execution: one run of the client requests that
 * `dsp explore` tests. It may have a disturbance, which is a race of two requests or the failure of
 * one statement. A channel is a connection from the service to a server, and its tap decodes the
 * protocol. An actor is the index of a client request, 0 or 1.
 *
 * Every chunk of data takes the same path. The recorder identifies its statements, an armed failure
 * may drop it, and then it joins its channel's queue. It leaves the queue at once, unless a race is
 * under way and the race scheduler holds it, an intervention holds it, it is a poll that must
 * wait for another worker's job, or it is a BEGIN whose sender is in doubt.
 */
import {
  type Actor,
  type Disturbance,
  isInjectedFailure,
  type Race,
  type Statement,
} from '../../core/model/explore.ts';
import { isMail } from '../protocols/registry.ts';
import type {
  AnnouncedRequest,
  Pace,
  RecordedTraffic,
} from '../../core/seams/statement-scheduler.ts';
import { type Clock, clockMs, nsPerMs } from '../../core/time.ts';
import { printUnreadLink } from '../../core/model/exchange.ts';
import { isBlockingPop } from '../taps/consumers.ts';
import type { ErrorDecision, OpenExchange } from '../taps/policy.ts';
import type { Chunk } from '../taps/tap.ts';
import { Callbacks } from './callbacks.ts';
import type { ClientRequest, HeldChunk, ScheduledChannel, TrackedStatement } from './channel.ts';
import { ArmedFailure, injectableErrors, outageErrorsOf } from './failures.ts';
import { type ArmedIntervention, armIntervention, Kill } from './interventions.ts';
import { type Contender, KnownLocks, LockWatch } from './known-locks.ts';
import { NestedBeginHold } from './nested-begin.ts';
import { PollGate } from './poll-gate.ts';
import { type PreemptionPoint, RaceScheduler } from './race-scheduler.ts';
import { StatementRecorder } from './statement-recorder.ts';
import type { TrafficProfile } from './traffic-profile.ts';

/** The silence to wait for if a failed statement may be sent again after a pause. */
const delayedRetryMs = 1000;
/** How often the gate and the intervention, which act after a silence, are checked. */
const tickMs = 5;
/** The pace of requests whose background work, if any, follows their responses at once. */
const promptPace: Pace = { gapMs: 25, quietMs: 25 };

interface ExecutionKind {
  readonly disturbance: Disturbance | null;
  readonly isRetry: boolean;
  readonly pace: Pace | null;
}

export class ScheduledExecution {
  readonly recorder: StatementRecorder;
  /** Present once two racing requests have been announced. */
  race: RaceScheduler | undefined;
  /** Present if the disturbance acts on a process, a job or a callback. */
  readonly intervention: ArmedIntervention | undefined;
  readonly #gate: PollGate | undefined;
  readonly #callbacks: Callbacks;
  readonly #nestedBegin: NestedBeginHold;
  #hasEnded = false;
  #isTickDue = false;
  readonly #clock: Clock;
  readonly #channels: ReadonlyMap<number, ScheduledChannel>;
  /** What earlier executions have shown about the service's traffic. */
  readonly #profile: TrafficProfile;
  readonly #knownLocks: KnownLocks;
  readonly #disturbance: Disturbance | null;
  /** Whether the execution shows what its requests usually send. */
  readonly #isTypical: boolean;
  /** The failure to inject, if that is the disturbance. */
  readonly #armed: ArmedFailure | undefined;
  /** The links that were used, and whose traffic the taps cannot decode. */
  readonly #unreadLinks = new Set<string>();
  /** The transactions that were open when the controller started to wait for them. */
  #awaitedTransactions: ReadonlySet<TrackedStatement> | undefined;

  constructor(
    clock: Clock,
    channels: ReadonlyMap<number, ScheduledChannel>,
    profile: TrafficProfile,
    { disturbance, isRetry, pace }: ExecutionKind,
    knownLocks = new KnownLocks(),
  ) {
    this.#knownLocks = knownLocks;
    this.#clock = clock;
    this.#channels = channels;
    this.#profile = profile;
    this.#disturbance = disturbance;
    this.#isTypical = disturbance === null && !isRetry;
    this.recorder = new StatementRecorder(clock, profile);
    const { recorder } = this;
    const callbacks = (this.#callbacks = new Callbacks(clock, recorder));
    if (disturbance && isInjectedFailure(disturbance)) this.#armed = new ArmedFailure(disturbance);
    else if (disturbance) {
      const context = { clock, recorder, callbacks, pace: pace ?? promptPace };
      this.intervention = armIntervention(disturbance, context);
    }
    this.#nestedBegin = new NestedBeginHold(clock, () => this.releaseChunks());
    if (pace) this.#gate = new PollGate(clock, recorder, pace.gapMs);
  }

  get kill(): Kill | undefined {
    return this.intervention instanceof Kill ? this.intervention : undefined;
  }

  /** Whether a statement of this node may be a reaction to what dsp has sent or done. */
  mayHaveCaused(node: string): boolean {
    const isDisturbed = this.#armed?.hasFired ?? this.intervention?.hasFired ?? false;
    return isDisturbed || this.recorder.mayBeBusy(node);
  }

  /** Stops with the last connection, so that an abandoned execution keeps no process alive. */
  #scheduleTick(): void {
    if (this.#hasEnded || this.#isTickDue || !(this.#gate ?? this.intervention)) return;
    const isWaiting = ({ outbound }: ScheduledChannel): boolean =>
      this.intervention?.isUnderWay === true || outbound.length > 0;
    if (!this.#channels.values().some(isWaiting)) return;
    this.#isTickDue = true;
    this.#clock.after(tickMs * nsPerMs, () => {
      this.#isTickDue = false;
      if (!this.#hasEnded) this.intervention?.step();
      this.releaseChunks();
    });
  }

  /** Registers client requests. If they start a race, returns the actor that goes first. */
  announce(announced: readonly AnnouncedRequest[]): Actor | null {
    const { recorder } = this;
    const disturbance = this.#disturbance;
    const startsRace = disturbance?.kind === 'race' && announced.length === 2 && !this.race;
    const requests = announced.map((request): ClientRequest => {
      const usual = this.#profile.requests.get(request.actor);
      return {
        ...request,
        isSent: !startsRace || request.actor === disturbance.first,
        isConcurrent: startsRace && usual?.isConcurrent === true,
        activeMs: clockMs(this.#clock),
      };
    });
    recorder.requests.push(...requests);
    this.#gate?.open();
    recorder.current = requests.find(({ isSent }) => isSent);
    if (!startsRace) return null;
    const second = requests.find(({ isSent }) => !isSent)!;
    const points = this.#preemptionPointsOf(disturbance, second.node === recorder.current!.node);
    const contenders = [this.#contenderOf(recorder.current!), this.#contenderOf(second)] as const;
    const locks = new LockWatch(
      this.#knownLocks,
      recorder,
      contenders,
      JSON.stringify(disturbance),
    );
    this.race = new RaceScheduler(this.#clock, recorder, this.#channels, second, points, locks);
    return disturbance.first;
  }

  #contenderOf(request: ClientRequest): Contender {
    return {
      request,
      usualIds: this.#profile.requests.get(request.actor)?.statementIds ?? new Set(),
    };
  }

  responded(actor: Actor, isAccepted: boolean): void {
    const request = this.recorder.requests.findLast((each) => each.actor === actor);
    if (request) {
      request.respondedMs = clockMs(this.#clock);
      request.isAccepted = isAccepted;
    }
    this.recorder.markActive(request);
    const foreignBegin = request && this.#nestedBegin.responded(request);
    if (foreignBegin) {
      this.recorder.attributeToNextBorrower(foreignBegin);
      this.releaseChunks();
    }
  }

  /**
   * Records the errors that a statement could get, and returns the one to inject, if any. The tap
   * calls this while it reads the statement, and only if an error could replace it.
   */
  errorFor(
    channel: ScheduledChannel,
    decoded: OpenExchange,
    conflicts: () => readonly string[],
  ): ErrorDecision | undefined {
    const statement = this.recorder.track(channel, decoded, this.#armed?.failure.statement);
    if (statement === undefined) return undefined;
    statement.facts.possibleErrors = [...conflicts(), ...outageErrorsOf(decoded)];
    return this.#armed?.errorFor(statement);
  }

  /** Queues a chunk that is on its way to a server. */
  fromSender(
    channel: ScheduledChannel,
    bytes: Uint8Array,
    chunk: Chunk,
    release: () => void,
  ): void {
    const { recorder } = this;
    const { tap } = channel;
    const { requests: decodedStatements, brief } = chunk;
    // A process that starts opens all its connections, whether the requests need them or not.
    const isRestarted = this.kill?.hasFired === true && this.kill.heldNode === tap.link.from;
    if (tap.unreadReason && !isRestarted)
      this.#unreadLinks.add(printUnreadLink(tap.link, tap.unreadReason));
    for (const decoded of decodedStatements)
      recorder.track(channel, decoded, this.#armed?.failure.statement);
    // A chunk with a description (`brief`) but no statement is something like a login on a new
    // connection. The current request is then making progress.
    if (brief && decodedStatements.length === 0 && tap.link.from === recorder.current?.node)
      recorder.current.activeMs = clockMs(this.#clock);
    // A mail takes several round trips before it is a statement, and is not silent meanwhile.
    if (isMail(tap.protocol)) recorder.markActive(undefined);
    const statements = recorder.trackedOf(decodedStatements);
    for (const { decoded, facts } of statements) {
      const followsRunningStatement = tap.open.size > 0;
      const isFirstInChunk = decoded === decodedStatements[0];
      const isBehindUnfinished = followsRunningStatement || !isFirstInChunk;
      // A COMMIT is failed by sending a rollback instead. That is impossible behind unfinished
      // statements, so such a COMMIT can get no error.
      if (decoded.access.kind === 'commit' && isBehindUnfinished) facts.possibleErrors = [];
    }
    if (this.#armed?.tryCut(statements)) return this.closed(channel);
    if (this.intervention) {
      this.#callbacks.capture(channel, bytes, statements, decodedStatements.length > 0);
      if (this.intervention.intercept(channel, statements)) return this.closed(channel);
    }
    if (this.#armed?.hasFired) this.#nestedBegin.consider(statements);
    const polls = this.#pollsAmong(decodedStatements);
    channel.outbound.push({ statements, release, polls });
    this.releaseChunks();
  }

  /** Queues a server's reply. `awaited` lists the statements that had no result before it. */
  fromReceiver(
    channel: ScheduledChannel,
    awaited: readonly TrackedStatement[],
    release: () => void,
  ): void {
    if (this.#armed?.tryLoseReply(channel, awaited)) return;
    // The data belongs to the oldest open statement, and to each later one that it has ended.
    const statements = awaited.filter((each, i) => i === 0 || !this.recorder.pending.has(each));
    channel.replies.push({ statements, release });
    this.releaseChunks();
  }

  statementEnded(channel: ScheduledChannel, decoded: OpenExchange): void {
    this.recorder.statementEnded(channel, decoded);
    const statement = this.recorder.tracked.get(decoded);
    if (statement) this.race?.statementEnded(statement);
    this.#gate?.statementEnded(decoded, statement?.facts.isPoll === true);
  }

  /** A query on a node with an open request may be that request's, and must not be delayed. */
  #pollsAmong(statements: readonly OpenExchange[]): OpenExchange[] {
    if (this.#gate === undefined) return [];
    return statements.filter(
      (each) =>
        !this.recorder.tracked.has(each) &&
        this.#profile.isPoll(each.exchange) &&
        !this.recorder.hasOpenRequestAt(each.exchange.from),
    );
  }

  /** Stops waiting for the statements of a closed connection, and empties its queues. */
  closed(channel: ScheduledChannel): void {
    const { pending } = this.recorder;
    for (const each of pending) if (each.channel === channel) pending.delete(each);
    for (const chunk of [...channel.replies.splice(0), ...channel.outbound.splice(0)])
      chunk.release();
  }

  /** Whether no recorded statement is running, and none has run for `ms`. */
  isQuiet(ms: number): boolean {
    this.intervention?.step();
    const { pending, tracked, activeMs } = this.recorder;
    const silentMs = clockMs(this.#clock) - activeMs;
    if (pending.size > 0 || silentMs < ms || this.intervention?.isUnderWay) return false;
    const last = [...tracked.values()].findLast(
      ({ decoded }) => decoded.access.kind !== 'rollback',
    );
    return last === undefined || !mayBeRetriedLater(last) || silentMs >= delayedRetryMs;
  }

  /** Releases each queued chunk that is allowed to pass. */
  releaseChunks(): void {
    for (const { outbound, replies } of this.#channels.values()) {
      this.#drain(replies, true);
      this.#drain(outbound, false);
    }
    this.#scheduleTick();
  }

  /**
   * Notes which transactions the controller waits for: those that are open at the first call. Only
   * they can count as leaked at the end.
   */
  noteAwaitedTransactions(): void {
    this.#awaitedTransactions ??= new Set(this.recorder.openTransactions);
  }

  haveTransactionsEnded(): boolean {
    return this.recorder.openTransactions.length === 0;
  }

  /** The recording so far, with its times counted from `originNs`. */
  peek(originNs: number): Pick<RecordedTraffic, 'statements' | 'unread'> {
    const statements = [...this.recorder.tracked.values()]
      .map((each) => toStatement(each, originNs))
      .toSorted((a, b) => a.arrivedNs - b.arrivedNs);
    return { statements, unread: [...this.#unreadLinks] };
  }

  /**
   * Releases all data, resets leaked transactions, and returns the recording, with its times
   * counted from `originNs`. A typical execution also updates the profile.
   */
  end(originNs: number): RecordedTraffic {
    this.#hasEnded = true;
    if (this.race) this.race.isOver = true;
    this.releaseChunks();
    const { tracked, requests, inheritedTransaction } = this.recorder;
    const stillOpen = this.#cutOpenTransactions();
    const leaked = inheritedTransaction ?? stillOpen[0];
    const statements = [...tracked.values()];
    const [first] = requests;
    if (first && this.#isTypical)
      this.#profile.learnRequest(
        first,
        statements.filter(({ owner }) => owner === first),
      );
    return {
      ...this.peek(originNs),
      hasFired: this.#hasFired(),
      ...(leaked && { openTransaction: leaked.decoded.exchange.text }),
    };
  }

  /** Whether the execution went as planned, which an undisturbed one always does. */
  #hasFired(): boolean {
    if (!this.#disturbance) return true;
    if (this.#armed) return this.#armed.hasFired;
    if (this.intervention) return this.intervention.hasFired;
    // The race has not started if its requests were never announced.
    return this.race?.conclude() ?? false;
  }

  /**
   * Turns the race's planned switches, which are statement ids, into the points at which to pause a
   * request. On a shared Redis connection the pause must come earlier, at the reply to the
   * preceding command. Only requests on the same instance can share a connection.
   */
  #preemptionPointsOf({ switches, isInside }: Race, isSameNode: boolean): PreemptionPoint[] {
    const profiles = isSameNode ? [...this.#profile.requests.values()] : [];
    return switches.map((before) => ({
      before,
      isInside: isInside === true,
      atReplyTo: profiles.map(({ predecessors }) => predecessors.get(before)).find(Boolean),
    }));
  }

  /**
   * Resets the connections of leaked transactions, and returns the first statement of each. A
   * transaction that a job began during the controller's wait is too young to count as a leak.
   */
  #cutOpenTransactions(): TrackedStatement[] {
    const awaited = this.#awaitedTransactions;
    const beganDuringWait = (each: TrackedStatement) => awaited !== undefined && !awaited.has(each);
    const leaked = this.recorder.openTransactions.filter(
      (each) => each.channel.tap.isInTransaction && !beganDuringWait(each),
    );
    for (const { channel } of leaked) channel.cut();
    return leaked;
  }

  /** Releases chunks from the front of the queue, until one is held. */
  #drain(queue: HeldChunk[], isReply: boolean): void {
    while (queue.length > 0) {
      const decision = this.race?.decisionFor(queue[0]!, isReply) ?? 'pass';
      if (decision === 'preempt') this.race!.preemptAt(queue[0]!);
      if (decision !== 'pass' || this.#holdsBackgroundWork(queue[0]!, isReply)) return;
      const { statements, release, polls = [] } = queue.shift()!;
      this.#gate?.admit(polls);
      for (const each of statements) {
        each.isDelivered = true;
        this.recorder.markActive(each.owner);
      }
      release();
    }
  }

  #holdsBackgroundWork(chunk: HeldChunk, isReply: boolean): boolean {
    if (this.#hasEnded) return false;
    if (this.#nestedBegin.holds(chunk) || this.intervention?.holds(chunk, isReply)) return true;
    // A stalled job is meant to meet the other workers.
    return !this.intervention?.isStalling && this.#gate?.holds(chunk.polls ?? []) === true;
  }
}

/**
 * A worker usually retries a failed statement. So may a request that has reported a success without
 * knowing the outcome of its write. That retry would double the effect.
 */
function mayBeRetriedLater({ owner, facts }: TrackedStatement): boolean {
  if (owner === undefined) return facts.failure !== undefined;
  return facts.failure === 'lost-reply' && owner.isAccepted === true;
}

function toStatement(
  { decoded: { exchange }, facts }: TrackedStatement,
  originNs: number,
): Statement {
  const statement = { ...exchange, ...facts, arrivedNs: exchange.arrivedNs - originNs };
  if (statement.endedNs !== undefined) statement.endedNs -= originNs;
  // A blocking pop arrives long before the job that it takes, so it is ordered by its end.
  if (isBlockingPop(exchange)) statement.arrivedNs = statement.endedNs ?? statement.arrivedNs;
  return { ...statement, possibleErrors: injectableErrors(statement) };
}
