/**
 * Lets one worker at a time take a job, by holding the polls of the others.
 *
 * Two instances that run one cron schedule poll in the same millisecond. If they do the work twice,
 * they do so in undisturbed executions too, and the bug would become part of the references. So
 * workers meet only in the trials that stall a job.
 */
import { isKeyValue } from '../protocols/registry.ts';
import { type Clock, clockMs } from '../../core/time.ts';
import type { OpenExchange } from '../taps/policy.ts';
import type { StatementRecorder } from './statement-recorder.ts';
import { keyOf } from './traffic-profile.ts';

/** A held poll may own a lock that the running one needs, so no wait lasts longer than this. */
const runningMsMax = 1000;

export class PollGate {
  readonly #clock: Clock;
  readonly #recorder: StatementRecorder;
  /** A job has ended after this long without a statement. */
  readonly #gapMs: number;
  /** By key, the poll that has no result yet. */
  readonly #running = new Map<string, { readonly poll: OpenExchange; readonly sinceMs: number }>();
  /** By key, the node at which that poll has last found a job. */
  readonly #finders = new Map<string, string>();

  constructor(clock: Clock, recorder: StatementRecorder, gapMs: number) {
    this.#clock = clock;
    this.#recorder = recorder;
    this.#gapMs = gapMs;
  }

  /** Forgets the jobs so far. They have ended if the next request is sent. */
  open(): void {
    this.#finders.clear();
  }

  holds(polls: readonly OpenExchange[]): boolean {
    return polls.some((poll) => needsTurn(poll) && this.#isTaken(poll));
  }

  /** Takes the polls that are being released. */
  admit(polls: readonly OpenExchange[]): void {
    for (const poll of polls)
      this.#running.set(keyOf(poll.exchange), { poll, sinceMs: clockMs(this.#clock) });
  }

  statementEnded(statement: OpenExchange, hasFoundJob: boolean): void {
    const key = keyOf(statement.exchange);
    if (this.#running.get(key)?.poll === statement) this.#running.delete(key);
    if (hasFoundJob) this.#finders.set(key, statement.exchange.from);
  }

  #isTaken({ exchange, access }: OpenExchange): boolean {
    const key = keyOf(exchange);
    const nowMs = clockMs(this.#clock);
    const running = this.#running.get(key);
    if (running !== undefined && nowMs - running.sinceMs < runningMsMax) return true;
    const finder = this.#finders.get(key);
    if (finder === undefined) return false;
    const { activeMs, pending } = this.#recorder;
    if (nowMs - activeMs >= this.#gapMs + (pending.size > 0 ? runningMsMax : 0)) {
      this.#finders.delete(key);
      return false;
    }
    // A timer may overlap with itself. After a poll that marks its job, that is harmless.
    return finder !== exchange.from || (access.kind === 'read' && !access.locks);
  }
}

/** A command that takes a job from Redis is atomic, and its connection may be shared. */
const needsTurn = ({ exchange, access }: OpenExchange): boolean =>
  !isKeyValue(exchange.protocol) || access.kind === 'read';
