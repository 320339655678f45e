/** Sets the pace of the load during a step, and waits for what the clients achieve. */
import { nsPerSecond } from '../core/time.ts';
import type { LoadPace } from './environment.ts';
import { HangingRequests } from './hanging-requests.ts';
import type { StepCore } from './step-core.ts';

/** Longer than a quick election, which therefore has the whole load. */
const fullLoadSeconds = 3;
/** A request hangs once this share of its timeout has passed. */
const hangShare = 0.2;
/**
 * `work` expects half of the rate, up to this much, and stretches its time by at most so much.
 */
const expectedLoad = { opsPerSecMax: 100, stretchMax: 10 };

export class StepLoad {
  readonly #core: StepCore;
  readonly #isFaultActive: () => boolean;
  readonly #hangs: HangingRequests;
  #pace: LoadPace = 'usual';

  constructor(core: StepCore, isFaultActive: () => boolean) {
    const { clock, operationTimeoutSeconds, listeners } = core.environment;
    this.#core = core;
    this.#isFaultActive = isFaultActive;
    this.#hangs = new HangingRequests(clock, hangShare * operationTimeoutSeconds * nsPerSecond);
    listeners.add((entry) => this.#hangs.note(entry));
    this.applyRate();
  }

  /** Raises the rate of the load until `usual`, or the end of the step. */
  surge(): void {
    this.#pace = 'surge';
    this.applyRate();
  }

  /** Lowers the rate until `usual`, so that a node can be down without falling behind. */
  lull(): void {
    this.#pace = 'lull';
    this.applyRate();
  }

  /**
   * Until it is disposed, the usual load becomes a trickle after some seconds. While a lease runs
   * out, more operations only cost time and memory.
   */
  trickleSoon(): Disposable | undefined {
    if (!this.#mayTrickle) return undefined;
    const cancel = this.#core.environment.clock.after(fullLoadSeconds * nsPerSecond, () =>
      this.lull(),
    );
    return {
      [Symbol.dispose]: () => {
        cancel();
        this.usual();
      },
    };
  }

  usual(): void {
    this.#pace = 'usual';
    this.applyRate();
  }

  /** Like `waitFor`. It lowers the rate while a few requests hang and all others are served. */
  async waitForClients(condition: () => boolean, secondsMax: number): Promise<boolean> {
    if (!this.#mayTrickle) return this.#core.waitFor(condition, secondsMax);
    using _pace = { [Symbol.dispose]: () => this.usual() };
    return await this.#core.waitFor(() => {
      if (this.#hangs.hasOnlyStragglers) this.lull();
      else this.usual();
      return condition();
    }, secondsMax);
  }

  /**
   * Lets the load do the work of this many seconds. A busy host needs longer for as many
   * operations, and gets that time while they succeed.
   */
  async work(seconds: number, mayEnd = (): boolean => false, pollMs?: number): Promise<void> {
    const { traffic, driver, environment } = this.#core;
    const opsPerSec = Math.min(driver.rateOpsPerSec / 2 || Infinity, expectedLoad.opsPerSecMax);
    const wanted = traffic.completions + Math.floor(opsPerSec * seconds);
    const isDone = (): boolean =>
      mayEnd() || traffic.completions >= wanted || !environment.isRealTime;
    let { successes } = traffic;
    await this.#core.lastUntil(mayEnd, seconds, pollMs);
    for (
      let stretch = 1;
      stretch < expectedLoad.stretchMax && traffic.successes > successes;
      stretch++
    ) {
      successes = traffic.successes;
      if (await this.#core.waitFor(isDone, seconds, pollMs)) return;
    }
  }

  /** Resolves with whether this many more writes were accepted, each within `secondsMax`. */
  async waitForWrites(count: number, secondsMax: number): Promise<boolean> {
    const { traffic } = this.#core;
    // Some workloads only read.
    const wanted = traffic.writes === 0 ? 0 : traffic.writes + count;
    while (traffic.writes < wanted) {
      const before = traffic.writes;
      await this.#core.lastUntil(
        () => traffic.writes > before || this.#core.mustStop(),
        secondsMax,
      );
      if (traffic.writes === before) return false;
    }
    return true;
  }

  /** Like `waitForWrites`, but a timeout makes the step a miss. Its script may still clean up. */
  async requireWrites(count: number): Promise<boolean> {
    const secondsMax = this.#core.timings.restartSecondsMax();
    if (await this.waitForWrites(count, secondsMax)) return true;
    if (!this.#core.mustStop())
      this.#core.notReached(`no write was accepted for ${Math.round(secondsMax)} s`);
    return false;
  }

  /** Holds the load until its writes have ended, which the interpreter's timeout ensures. */
  hold(): Promise<void> {
    this.#core.driver.isHeld = true;
    return this.#core.until(
      'no write was open',
      () => !this.#core.traffic.hasOpenWrites,
      Infinity,
      2,
    );
  }

  /** The rate also depends on whether a fault is active. */
  applyRate(): void {
    const { driver, environment } = this.#core;
    driver.rateOpsPerSec = environment.rateOf(this.#pace, this.#isFaultActive());
  }

  get #mayTrickle(): boolean {
    const { isRealTime, awaitsHiddenLeaders: isCluster } = this.#core.environment;
    return isRealTime === true && isCluster && this.#pace === 'usual';
  }
}
