/** A singleton driver runs once on a cluster, so the rest of that run must show the recovery. */
import type { StepRecovery } from '../timings.ts';
import { provesProgress, type Round } from './progress.ts';
import {
  attemptsMin,
  hangSecondsOf,
  type Judging,
  pauseSeconds,
  type Recovery,
} from './recovery.ts';
import { type CommandResult, hasFailedAssertion } from './runner.ts';
import type { TestCommand } from './template.ts';

export class SingletonRun {
  /** Present once its first run has ended. */
  result: CommandResult | undefined;
  readonly #judging: Judging;
  readonly #command: TestCommand;
  #hasShownRecovery = true;

  constructor(judging: Judging, command: TestCommand) {
    this.#judging = judging;
    this.#command = command;
    judging.session.load.listeners.add((result) => {
      if (result.command.name === command.name) this.result ??= result;
    });
  }

  /** Leaves the load idle. */
  async finish(recovery: Recovery): Promise<StepRecovery | undefined> {
    const { session, problems } = this.#judging;
    const { load, controls } = session;
    const seconds = controls.stopwatch();
    if (!(await recovery.untilSettled())) {
      await load.drain(0);
      return undefined;
    }
    const settledSeconds = seconds();
    const hasEnded = this.result !== undefined;
    const round = await session.measure(() =>
      load.collect(() => load.drainAfter(this.#command, hangSecondsOf(this.#judging))),
    );
    const result = this.result!;
    const lack = this.#lackIn(round);
    if (!session.underFaults.has(this.#command.name))
      controls.miss(`${this.#command.name} ended before the fault began`);
    const { outcome, hasMetFault } = hasEnded ? result.replies : round.replies;
    const isUnexplained = outcome === 'served' && !hasMetFault && !hasFailedAssertion(result);
    if (result.failure !== undefined && isUnexplained) {
      const predicate = `${result.failure} after healing although the nodes served its requests; it may have seen a loss or a wrong result`;
      problems.report('command-undecided', result, predicate);
    } else this.#hasShownRecovery = !hasEnded && result.failure === undefined && !lack;
    return { seconds: Number(settledSeconds.toFixed(3)), nodes: [] };
  }

  /**
   * Call it after the checks. If the run has not shown the recovery, a second one may. It is not
   * written for that, so its failure is a violation only if the nodes keep refusing it.
   */
  async confirmRecovery(): Promise<void> {
    const { session, state, problems } = this.#judging;
    const { controls } = session;
    const seconds = controls.stopwatch();
    for (let count = 1; !this.#hasShownRecovery && !state.mustStop(); count++) {
      const round = await session.measure(async () => [
        await problems.runOutOfTurn(this.#command, hangSecondsOf(this.#judging)),
      ]);
      const again = round.results[0]!;
      if (again.failure === undefined && !this.#lackIn(round)) return;
      const { usualRefusers } = this.#judging.baseline.progress;
      const isRefused = round.replies.refusals.keys().some((node) => !usualRefusers.has(node));
      if (!isRefused) return this.#reportUnshown();
      if (count >= attemptsMin && seconds() >= controls.timings.recoverySecondsMax()) {
        if (again.failure === undefined) return this.#reportUnshown();
        const predicate = `still ${again.failure} ${Math.round(seconds())} s after healing`;
        return problems.report('command-keeps-failing', again, predicate);
      }
      await controls.wait(pauseSeconds);
    }
  }

  #lackIn(round: Round): boolean {
    const { progress } = this.#judging.baseline;
    const signs = progress.signsIn(round);
    return !progress.signs.filter(provesProgress).every((sign) => signs.has(sign));
  }

  #reportUnshown(): void {
    const result = this.result!;
    const ending = result.failure ?? 'made no progress after healing';
    const predicate = `${ending}, and cannot run again to show the recovery; let it outlast the fault`;
    this.#judging.problems.report('no-progress', result, predicate);
  }
}
