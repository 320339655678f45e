/**
 * The disturbances of `dsp explore` that act on a process, a job or a callback. Each waits for its
 * statement, holds or drops the data, and then waits for the rest of the system to fall silent.
 *
 * None takes turns like a race of two requests. While one job is held, everything else runs.
 */
import type { Intervention, Race } from '../../core/model/explore.ts';
import type { NodeId } from '../../core/model/ids.ts';
import { isKeyValue } from '../protocols/registry.ts';
import type { Pace } from '../../core/seams/statement-scheduler.ts';
import { type Clock, clockMs } from '../../core/time.ts';
import type { Callbacks } from './callbacks.ts';
import type { HeldChunk, ScheduledChannel, TrackedStatement } from './channel.ts';
import type { StatementRecorder } from './statement-recorder.ts';

/** A stall ends after this many times `quietMs`, because a waiting worker may never be silent. */
const stallRoundsMax = 4;
/** How long a restarted node without a port may take to send something. */
const startMsMax = 5000;

interface InterventionContext {
  readonly clock: Clock;
  readonly recorder: StatementRecorder;
  readonly callbacks: Callbacks;
  readonly pace: Pace;
}

/** Returns undefined for a race of two requests, which `race-scheduler.ts` runs. */
export function armIntervention(
  disturbance: Intervention | Race,
  context: InterventionContext,
): ArmedIntervention | undefined {
  switch (disturbance.kind) {
    case 'kill':
      return new Kill(context, disturbance);
    case 'stall':
      return new Stall(context, disturbance.statement, 1, disturbance.redelivers);
    case 'duplicate':
    case 'reorder':
      return new LateDelivery(context, disturbance);
    case 'race': {
      const [statement] = disturbance.switches;
      if (!disturbance.stallsJob) return undefined;
      return statement === undefined ? new Deferral(context) : new Stall(context, statement, 2);
    }
  }
}

export abstract class ArmedIntervention {
  hasFired = false;
  /** It has started and not ended, so the execution is not quiet. */
  isUnderWay = false;
  /** It holds a job so that other workers can take the same one. */
  isStalling = false;
  /** The sender of the statement that it has reached. */
  heldNode: NodeId | undefined;
  protected readonly context: InterventionContext;

  constructor(context: InterventionContext) {
    this.context = context;
  }

  protected get nowMs(): number {
    return clockMs(this.context.clock);
  }

  protected get silentMs(): number {
    return this.nowMs - this.context.recorder.activeMs;
  }

  /** Sees each chunk as it is sent. Returns true if it has closed the connection. */
  intercept(_channel: ScheduledChannel, _statements: readonly TrackedStatement[]): boolean {
    return false;
  }

  /** Whether the chunk must stay at the front of its queue. */
  holds(_chunk: HeldChunk, _isReply: boolean): boolean {
    return false;
  }

  /** Does whatever is due by now. */
  abstract step(): void;
}

/** The statement with this id, if the chunk has the end of its reply. */
const endedIn = ({ statements }: HeldChunk, id: string): TrackedStatement | undefined =>
  statements.find(
    ({ facts, decoded }) => facts.id === id && decoded.exchange.endedNs !== undefined,
  );

/** Holds a statement or its reply until the controller has killed the sender. */
export class Kill extends ArmedIntervention {
  readonly #plan: Intervention;
  #held: { readonly chunk: HeldChunk; readonly target: TrackedStatement } | undefined;
  /** Set while the restarted node has yet to send something. */
  #restartedMs: number | undefined;
  #hasSentSinceKill = false;

  constructor(context: InterventionContext, plan: Intervention) {
    super(context);
    this.#plan = plan;
  }

  override intercept({ tap }: ScheduledChannel): boolean {
    if (this.hasFired && tap.link.from === this.heldNode) this.#hasSentSinceKill = true;
    return false;
  }

  override holds(chunk: HeldChunk, isReply: boolean): boolean {
    if (this.#held) return chunk === this.#held.chunk && !this.hasFired;
    const { statement: id, isBefore = false } = this.#plan;
    if (isReply === isBefore) return false;
    const target = isBefore
      ? chunk.statements.find(({ facts }) => facts.id === id)
      : endedIn(chunk, id);
    if (target === undefined) return false;
    this.#held = { chunk, target };
    this.heldNode = target.channel.tap.link.from as NodeId;
    this.isUnderWay = true;
    return true;
  }

  killed(): void {
    const { target } = this.#held!;
    target.facts.handling = this.#plan.isBefore ? 'killed-before' : 'killed-after';
    // A held statement must not arrive now, and its transaction must not outlive the process.
    target.channel.cut();
    this.hasFired = true;
  }

  restarted(hasPort: boolean): void {
    this.#restartedMs = this.nowMs;
    this.#hasSentSinceKill ||= hasPort;
  }

  step(): void {
    if (this.#restartedMs === undefined) return;
    if (!this.#hasSentSinceKill && this.nowMs - this.#restartedMs < startMsMax) return;
    this.#restartedMs = undefined;
    this.isUnderWay = false;
    this.context.recorder.markActive(undefined);
  }
}

/** Holds the reply to a job's statement, until each other worker has had time for the same job. */
class Stall extends ArmedIntervention {
  readonly #id: string;
  /** How many requests the execution sends. The last one runs during the stall. */
  readonly #requestCount: number;
  readonly #redelivers: boolean;
  #held: HeldChunk | undefined;
  /** When the job was held, and all requests had been sent. */
  #sinceMs: number | undefined;

  constructor(context: InterventionContext, id: string, requestCount: number, redelivers = false) {
    super(context);
    this.#id = id;
    this.#requestCount = requestCount;
    this.#redelivers = redelivers;
  }

  override holds(chunk: HeldChunk, isReply: boolean): boolean {
    if (this.#held) return chunk === this.#held && this.isUnderWay;
    const { recorder, callbacks } = this.context;
    const target = isReply ? endedIn(chunk, this.#id) : undefined;
    // After the second request, the same id may belong to that request's job.
    if (target === undefined || recorder.requests.length > 1) return false;
    const callback = callbacks.kept.at(-1);
    if (this.#redelivers && callback === undefined) return false;
    target.facts.handling = 'stalled';
    this.#held = chunk;
    this.heldNode = target.channel.tap.link.from as NodeId;
    this.isUnderWay = true;
    this.isStalling = true;
    if (this.#redelivers) void callbacks.deliver(callback!);
    return true;
  }

  step(): void {
    const { recorder, pace } = this.context;
    if (!this.isUnderWay || recorder.requests.length < this.#requestCount) return;
    this.#sinceMs ??= this.nowMs;
    const heldMs = this.nowMs - this.#sinceMs;
    // A statement that waits for the held job's lock is silent too.
    const isSilent = Math.min(this.silentMs, heldMs) >= pace.quietMs;
    if (!isSilent && heldMs < stallRoundsMax * pace.quietMs) return;
    this.hasFired = true;
    this.isUnderWay = false;
    this.isStalling = false;
    recorder.markActive(undefined);
  }
}

/**
 * Keeps the background work of two requests from starting until both have responded. It holds the
 * polls, and the first statement of a job that needs no poll.
 */
class Deferral extends ArmedIntervention {
  override isUnderWay = true;
  #firstOfJob: HeldChunk | undefined;

  override holds(chunk: HeldChunk, isReply: boolean): boolean {
    if (isReply || !this.isUnderWay) return false;
    const { polls = [], statements } = chunk;
    // A connection to Redis may be shared with the requests.
    if (polls.some(({ exchange }) => !isKeyValue(exchange.protocol))) return true;
    const isOfJob = ({ owner, facts, decoded }: TrackedStatement): boolean =>
      (owner === undefined || facts.isLate === true) && !isKeyValue(decoded.exchange.protocol);
    if (statements.some(isOfJob)) this.#firstOfJob ??= chunk;
    return chunk === this.#firstOfJob;
  }

  step(): void {
    const { recorder, pace } = this.context;
    const second = recorder.requests[1];
    if (!this.isUnderWay || second === undefined) return;
    const hasResponded = second.respondedMs !== undefined;
    // The second request may be waiting for the first one's job.
    const limitMs = hasResponded ? pace.gapMs : stallRoundsMax * pace.quietMs;
    if (this.nowMs - Math.max(recorder.activeMs, second.activeMs) < limitMs) return;
    this.hasFired = true;
    this.isUnderWay = false;
    recorder.markActive(undefined);
  }
}

/** Delivers a callback after all others: once more, or for the first time. */
class LateDelivery extends ArmedIntervention {
  readonly #plan: Intervention;
  #target: TrackedStatement | undefined;

  constructor(context: InterventionContext, plan: Intervention) {
    super(context);
    this.#plan = plan;
  }

  override intercept(): boolean {
    if (this.#target) return false;
    const { callbacks } = this.context;
    this.#target = callbacks.kept.find(({ facts }) => facts.id === this.#plan.statement);
    if (this.#target === undefined) return false;
    this.isUnderWay = true;
    if (this.#plan.kind === 'duplicate') return false;
    callbacks.withhold(this.#target);
    return true;
  }

  step(): void {
    const { recorder, callbacks, pace } = this.context;
    if (!this.isUnderWay || recorder.pending.size > 0 || this.silentMs < pace.quietMs) return;
    const isOvertaken = callbacks.kept.at(-1) !== this.#target;
    this.hasFired = isOvertaken || this.#plan.kind === 'duplicate';
    this.isUnderWay = false;
    void callbacks.deliver(this.#target!);
  }
}
