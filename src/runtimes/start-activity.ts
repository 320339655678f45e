/**
 * Tells a slow start from a stuck one. A node is active while it logs new messages, or while it or
 * a dependency uses the CPU: a migration is silent and idle while its database builds an index.
 * It also gets more time while another starting node of its role is active: replicas wait idly for
 * the one that bootstraps the cluster.
 */
import { defaultReadyTimeoutMs, slowStartSecondsMax } from '../core/model/plan.ts';
import { type Clock, nsPerMs, sleep } from '../core/time.ts';

export interface Activity {
  /** The end of each output stream of the node. */
  output(): readonly string[];
  /** The CPU time of the node and its dependencies. */
  cpuSeconds(): Promise<number>;
  onProgress(seconds: number): void;
  readonly role?: RoleActivity;
}

/** Shared by the first starts of one role. */
export interface RoleActivity {
  /** How often one of them was seen active, or has become ready. */
  signs: number;
}

const pollMs = 20;
/** Most starts finish within this time, so activity is only sampled after it. */
const quickStartMs = 5000;
const sampleMs = 500;
/** The share of one CPU from which a node counts as busy. */
const busyShareMin = 0.05;
/** The interval between progress reports. */
const progressMs = 15_000;

/** The deadline of one start. Each sign of `activity` extends it by the default timeout. */
export class StartDeadline {
  readonly #clock: Clock;
  readonly #beganNs: number;
  readonly #limitMsMax: number;
  readonly #activity: Activity | undefined;
  readonly #role: RoleActivity;
  /** The log lines seen so far, without times and ids. */
  readonly #messages = new Set<string>();
  #reportedMs = 0;
  #roleSigns: number | undefined;
  /** The deadline, in milliseconds after the start. */
  limitMs: number;

  constructor(clock: Clock, timeoutMs: number, activity?: Activity) {
    this.#clock = clock;
    this.#beganNs = clock.now();
    this.#limitMsMax = Math.max(timeoutMs, slowStartSecondsMax * 1000);
    this.#activity = activity;
    this.#role = activity?.role ?? { signs: 0 };
    this.limitMs = timeoutMs;
  }

  hasPassed(): boolean {
    return this.#clock.now() > this.#beganNs + this.limitMs * nsPerMs;
  }

  /** The others of its role may have been waiting for this node. */
  noteReady(): void {
    this.#role.signs += 1;
  }

  /** Waits until the next readiness check is due. */
  pause(signal?: AbortSignal): Promise<void> {
    return this.#activity === undefined || this.#elapsedMs() < quickStartMs
      ? sleep(this.#clock, pollMs * nsPerMs, signal)
      : this.#sample(this.#activity, signal);
  }

  /**
   * Waits for one sample, and extends the deadline if the node was active. CPU time counts only
   * during this wait, because responding to readiness checks is not progress.
   */
  async #sample(activity: Activity, signal?: AbortSignal): Promise<void> {
    if (this.#elapsedMs() >= this.#reportedMs + progressMs) {
      this.#reportedMs += progressMs;
      activity.onProgress(this.#reportedMs / 1000);
    }
    const role = this.#role;
    this.#roleSigns ??= role.signs;
    const before = await activity.cpuSeconds();
    await sleep(this.#clock, sampleMs * nsPerMs, signal);
    const isBusy = (await activity.cpuSeconds()) - before >= (busyShareMin * sampleMs) / 1000;
    if (this.#hasNewMessage(activity.output()) || isBusy) role.signs += 1;
    if (role.signs === this.#roleSigns) return;
    this.#roleSigns = role.signs;
    const extendedMs = Math.round(this.#elapsedMs() / 1000) * 1000 + defaultReadyTimeoutMs;
    this.limitMs = Math.min(this.#limitMsMax, Math.max(this.limitMs, extendedMs));
  }

  /**
   * Whether the output has a line that no earlier call has seen. The first call only records the
   * lines.
   */
  #hasNewMessage(outputs: readonly string[]): boolean {
    const countBefore = this.#messages.size;
    // The first line may be cut off.
    for (const output of outputs)
      for (const line of output.split('\n').slice(1)) this.#messages.add(messagePattern(line));
    // Keeps the set non-empty, so that a count of 0 identifies the first call.
    this.#messages.add('');
    return countBefore > 0 && this.#messages.size > countBefore;
  }

  #elapsedMs(): number {
    return (this.#clock.now() - this.#beganNs) / nsPerMs;
  }
}

/**
 * Strips times and ids from a line, so that a retry loop's repeated message does not count as new.
 * Counters such as `3/20` and `15%` are kept, because they show progress.
 */
const messagePattern = (line: string): string =>
  line.replaceAll(/(\b\d+(?:%|\/\d+(?![\d/])))|\b[\da-f]{4,}\b|\d+/g, '$1');
