/** The gate from `begin` to `end`: moves the data of all channels under one disturbance. */
import type { Actor, Disturbance, Statement } from '../../core/model/explore.ts';
import type { AnnouncedRequest, RecordedTraffic } from '../../core/seams/statement-scheduler.ts';
import { isBlockingPop } from '../wire/consumers.ts';
import type { ErrorDecision, OpenExchange } from '../wire/policy.ts';
import type { Chunk } from '../wire/tap.ts';
import type { ScheduledChannel, HeldChunk, TrackedStatement } from './channel.ts';
import { ArmedFailure, injectableErrors, outagesOf } from './failures.ts';
import type { TrafficProfile } from './traffic-profile.ts';
import { StatementRecorder } from './statement-recorder.ts';
import { RaceScheduler } from './race-scheduler.ts';

/** A worker may repeat a failed statement after a pause, and so disturb the next trial. */
const workerRetryMs = 1000;

export class ScheduledExecution {
  readonly recording: StatementRecorder;
  turns: RaceScheduler | undefined;
  readonly #channels: ReadonlyMap<number, ScheduledChannel>;
  readonly #habits: TrafficProfile;
  readonly #disturbance: Disturbance | null;
  readonly #armed: ArmedFailure | undefined;
  readonly #unread = new Set<string>();
  #awaited: ReadonlySet<TrackedStatement> | undefined;

  constructor(
    channels: ReadonlyMap<number, ScheduledChannel>,
    habits: TrafficProfile,
    disturbance: Disturbance | null,
  ) {
    this.#channels = channels;
    this.#habits = habits;
    this.#disturbance = disturbance;
    this.recording = new StatementRecorder(habits);
    if (disturbance && disturbance.kind !== 'race') this.#armed = new ArmedFailure(disturbance);
  }

  announce(requests: readonly AnnouncedRequest[]): Actor | null {
    const { recording } = this;
    const planned = this.#disturbance;
    const race = planned?.kind === 'race' && requests.length === 2 && !this.turns && planned;
    const owners = requests.map((request) => ({
      ...request,
      isSent: !race || request.actor === race.first,
      isConcurrent: race && this.#habits.usual.get(request.actor)?.isConcurrent === true,
      activeMs: performance.now(),
    }));
    recording.owners.push(...owners);
    recording.turn = owners.find(({ isSent }) => isSent);
    if (!race) return null;
    const second = owners.find(({ isSent }) => !isSent)!;
    const sharing = second.node === recording.turn!.node ? [...this.#habits.usual.values()] : [];
    const switches = race.switches.map((before) => ({
      before,
      atReplyTo: sharing.map(({ predecessors }) => predecessors.get(before)).find(Boolean),
    }));
    this.turns = new RaceScheduler(recording, this.#channels, second, switches);
    return race.first;
  }

  /** Called while the statement is read, and only if an error could replace it. */
  errorFor(
    channel: ScheduledChannel,
    request: OpenExchange,
    conflicts: () => readonly string[],
  ): ErrorDecision | undefined {
    const tracked = this.recording.track(channel, request, this.#armed?.failure.statement);
    if (tracked === undefined) return undefined;
    tracked.facts.possibleErrors = [...conflicts(), ...outagesOf(request)];
    return this.#armed?.errorFor(tracked);
  }

  forward(channel: ScheduledChannel, { requests, brief }: Chunk, pass: () => void): void {
    const { recording } = this;
    const { tap } = channel;
    if (tap.unreadReason)
      this.#unread.add(`${tap.link.from} → ${tap.link.to} (${tap.unreadReason})`);
    for (const each of requests) recording.track(channel, each, this.#armed?.failure.statement);
    // A request that opens a connection is not silent.
    if (brief && requests.length === 0 && tap.link.from === recording.turn?.node)
      recording.turn.activeMs = performance.now();
    const statements = this.trackedOf(requests);
    // The injector cannot roll back behind statements that have no result yet.
    for (const { request, facts } of statements)
      if (request.access.kind === 'commit' && (tap.open.size > 0 || request !== requests[0]))
        facts.possibleErrors = [];
    if (this.#armed?.cuts(statements)) return this.closed(channel);
    channel.requests.push({ statements, pass });
    this.pump();
  }

  /** `awaited` had no result before this data was read. */
  backward(
    channel: ScheduledChannel,
    awaited: readonly TrackedStatement[],
    pass: () => void,
  ): void {
    if (this.#armed?.loses(channel, awaited)) return;
    const answered = awaited.filter((each, i) => i === 0 || !this.recording.pending.has(each));
    channel.replies.push({ statements: answered, pass });
    this.pump();
  }

  trackedOf(requests: Iterable<OpenExchange>): TrackedStatement[] {
    return [...requests].flatMap((request) => this.recording.tracked.get(request) ?? []);
  }

  ended(channel: ScheduledChannel, request: OpenExchange): void {
    this.recording.ended(channel, request);
    for (const tracked of this.trackedOf([request])) this.turns?.ended(tracked);
  }

  closed(channel: ScheduledChannel): void {
    const { pending } = this.recording;
    for (const each of pending) if (each.channel === channel) pending.delete(each);
    for (const parcel of [...channel.replies.splice(0), ...channel.requests.splice(0)])
      parcel.pass();
  }

  isQuiet(ms: number): boolean {
    const { pending, tracked, activeMs } = this.recording;
    const silentMs = performance.now() - activeMs;
    if (pending.size > 0 || silentMs < ms) return false;
    const last = [...tracked.values()].findLast(
      ({ request }) => request.access.kind !== 'rollback',
    );
    return !last?.facts.failure || last.owner !== undefined || silentMs >= workerRetryMs;
  }

  /** Passes on all that may move. */
  pump(): void {
    for (const { requests, replies } of this.#channels.values()) {
      this.#drain(replies, true);
      this.#drain(requests, false);
    }
  }

  /** A job may begin a transaction during the wait, which is then too young to be a leak. */
  haveTransactionsEnded(): boolean {
    const { openTransactions } = this.recording;
    this.#awaited ??= new Set(openTransactions);
    return openTransactions.length === 0;
  }

  end(originNs: number): RecordedTraffic {
    if (this.turns) this.turns.isOver = true;
    this.pump();
    const { tracked, owners, takenOver, openTransactions } = this.recording;
    const open = openTransactions.filter(
      (each) => each.channel.tap.isInTransaction && this.#awaited?.has(each) !== false,
    );
    for (const { channel } of open) channel.cut();
    const [first] = owners;
    const all = [...tracked.values()];
    const leaked = takenOver ?? open[0];
    if (first && !this.#disturbance)
      this.#habits.learnRequest(
        first,
        all.filter(({ owner }) => owner === first),
      );
    return {
      statements: all
        .map((each) => statementOf(each, originNs))
        .toSorted((a, b) => a.arrivedNs - b.arrivedNs),
      hasFired: this.#armed?.hasFired ?? (!this.#disturbance || this.turns?.hasFired === true),
      unread: [...this.#unread],
      ...(leaked && { openTransaction: leaked.request.exchange.text }),
    };
  }

  #drain(queue: HeldChunk[], isReply: boolean): void {
    while (queue.length > 0 && this.turns?.admits(queue[0]!, isReply) !== false) {
      const { statements, pass } = queue.shift()!;
      for (const each of statements) {
        each.isDelivered = true;
        this.recording.touch(each.owner);
      }
      pass();
    }
  }
}

function statementOf(
  { request: { exchange }, facts }: TrackedStatement,
  originNs: number,
): Statement {
  const statement = { ...exchange, ...facts, arrivedNs: exchange.arrivedNs - originNs };
  if (statement.endedNs !== undefined) statement.endedNs -= originNs;
  // A blocking pop has arrived long before the job that it takes.
  if (isBlockingPop(exchange)) statement.arrivedNs = statement.endedNs ?? statement.arrivedNs;
  return { ...statement, possibleErrors: injectableErrors(statement) };
}
