/**
 * Makes sure that a slow cluster stays recovered after a failover. Patroni's old primary serves
 * clients for a second, and only then stops to rewind its log. The next fault would hit it there.
 */
import type { StepControls } from '../controls.ts';
import type { StepRecovery } from '../timings.ts';

/** Resolves to undefined if the cluster does not recover. */
type Recover = () => Promise<StepRecovery | undefined>;

export class RelapseWatch {
  readonly #controls: StepControls;
  /** The leaders of all roles when it last looked. */
  #leaders: string | undefined;

  constructor(controls: StepControls) {
    this.#controls = controls;
  }

  /** After a change of leader, calls `recover` a second time, following a rest. */
  async untilStable(recover: Recover): Promise<StepRecovery | undefined> {
    const first = await recover();
    if (first === undefined || this.#controls.timings.slowness === 1) return first;
    if (!(await this.#hasNewLeader())) return first;
    await this.#controls.rest();
    const second = await recover();
    if (second === undefined) return undefined;
    const { nodes } = second.seconds > first.seconds ? second : first;
    return { seconds: Number((first.seconds + second.seconds).toFixed(3)), nodes };
  }

  async #hasNewLeader(): Promise<boolean> {
    const { environment } = this.#controls;
    const before = this.#leaders;
    const leaders = await Promise.all(environment.roles.map((role) => environment.leaderOf(role)));
    this.#leaders = leaders.join();
    return this.#leaders !== before;
  }
}
