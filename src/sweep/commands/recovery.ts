/** Judges whether the commands pass and make progress again after healing. */
import { notSettled } from '../../../checkers/availability/settlement.ts';
import type { NodeId } from '../../core/model/ids.ts';
import { shortened } from '../../core/text/visible-text.ts';
import { settle, type Unsettled } from '../../run/phases/settle.ts';
import { untilRestarted } from '../../run/phases/slow-starts.ts';
import type { SweepState } from '../state.ts';
import type { StepRecovery } from '../timings.ts';
import { Attempts } from './attempts.ts';
import type { Baseline } from './baseline.ts';
import { Blame } from './blame.ts';
import { roundSecondsMin } from './calm.ts';
import type { CommandProblems } from './problems.ts';
import { type Round, type Sign } from './progress.ts';
import { type CommandResult, hasFailedAssertion } from './runner.ts';
import type { CommandSession } from './session.ts';
import type { TestCommand } from './template.ts';
import type { Timeline } from './timelines.ts';

/** What judges the commands of one cluster. */
export interface Judging {
  readonly session: CommandSession;
  readonly state: SweepState;
  readonly problems: CommandProblems;
  readonly timeline: Timeline;
  readonly baseline: Baseline;
}

/** A slow command gets this many attempts, however long they take. A quick one must pass them. */
export const attemptsMin = 3;
/** Rounds go on for this long to reach every node, or to see whether a failure recurs. */
const watchSeconds = 5;
export const pauseSeconds = 0.5;
const settlePollSeconds = 0.05;

export const hangSecondsOf = ({ session, baseline }: Judging): number =>
  session.controls.timings.boundSeconds() + 3 * baseline.longestRunSeconds;

/** One period under faults and the recovery from it. Create it before the load starts. */
export class Recovery {
  readonly #judging: Judging;
  readonly #blame = new Blame();
  readonly #attempts = new Attempts<CommandResult>();
  /** The failures of runs that ended before the rounds, since the nodes were last unsettled. */
  #early: CommandResult[] = [];
  /** The first failure that neither a fault nor a starting node explains. */
  #unexplained: CommandResult | undefined;
  /** The nodes that have refused a request since the commands last made progress. */
  readonly #refusers = new Set<NodeId>();
  #hasSilentNodes = false;
  readonly #onEarlyResult = (result: CommandResult): void => {
    this.#blame.noteDisturbed(result);
    if (result.failure !== undefined && !result.replies.hasMetFault) this.#early.push(result);
  };

  constructor(judging: Judging) {
    this.#judging = judging;
    judging.session.load.listeners.add(this.#onEarlyResult);
  }

  /** Resolves with whether the nodes' statuses agree. It grants the quiet periods that wait. */
  async untilSettled(): Promise<boolean> {
    const { session, state } = this.#judging;
    const { run, controls, host } = session;
    const { cluster, resolved, interpreter } = run;
    const { signal } = controls.environment;
    const boundSeconds = controls.timings.recoverySecondsMax();
    await untilRestarted(cluster.nodes, cluster.clock, signal);
    const seconds = controls.stopwatch();
    let unsettled: Unsettled | undefined;
    do {
      const { length } = this.#early;
      unsettled = await settle(cluster, resolved.system, 0, signal);
      if (unsettled === undefined) break;
      // Nodes that are still electing may reply with errors that look like results.
      this.#early = this.#early.slice(length);
      await controls.wait(settlePollSeconds);
    } while (seconds() < boundSeconds && !state.has('crash'));
    if (state.has('crash')) return false;
    this.#hasSilentNodes = unsettled !== undefined && unsettled.silent.length > 0;
    if (unsettled) interpreter.note(notSettled, unsettled);
    else host.quiet.isPostponed = false;
    return unsettled === undefined;
  }

  /** Leaves the load idle. Resolves to undefined if the commands do not make progress again. */
  async untilRecovered(): Promise<StepRecovery | undefined> {
    const { session, state } = this.#judging;
    const { controls, load, host } = session;
    const seconds = controls.stopwatch();
    const isSettled = await this.untilSettled();
    const settledSeconds = seconds();
    // A command may wait for a dead node without end.
    await load.drain(isSettled ? hangSecondsOf(this.#judging) : 0);
    load.listeners.delete(this.#onEarlyResult);
    host.quiet.isPostponed = false;
    // A status that is missing leaves the verdict open, but commands that fail too decide it.
    if (state.has('crash') || !(isSettled || this.#hasSilentNodes)) return undefined;
    for (const result of this.#early) this.#weigh(result);
    const waited = await this.#untilProgress(isSettled ? controls.timings.recoverySecondsMax() : 0);
    if (waited === undefined || !isSettled) return undefined;
    this.#concludeRecovered();
    return { seconds: Number((settledSeconds + waited).toFixed(3)), nodes: [] };
  }

  /** Resolves with the seconds until the first of the rounds that all passed began. */
  async #untilProgress(boundSeconds: number): Promise<number | undefined> {
    const { session, state, timeline, baseline } = this.#judging;
    const { controls, load, nodes } = session;
    const attempts = this.#attempts;
    const seconds = controls.stopwatch();
    let seen = new Set<Sign>();
    let recoveredSeconds: number | undefined;
    for (let count = 1; !state.has('crash'); count++) {
      const waitedSeconds = seconds();
      const round = await session.measure(() =>
        load.round(timeline.repeated, roundSecondsMin, hangSecondsOf(this.#judging)),
      );
      for (const result of round.results) {
        this.#weigh(result);
        attempts.add(result);
      }
      seen = seen.union(baseline.progress.signsIn(round));
      const lack = baseline.progress.whatLacks(round, seen);
      const hasFailure = round.results.some(({ failure }) => failure !== undefined);
      const hasPassed = this.#fewest((command) => attempts.nodesPassed(command, nodes)) > 0;
      if (!hasFailure && hasPassed && attempts.failing.length === 0 && lack === undefined) {
        recoveredSeconds ??= waitedSeconds;
        this.#refusers.clear();
        if (this.#hasSeenEnough(seconds(), seconds() - recoveredSeconds)) return recoveredSeconds;
        continue;
      }
      recoveredSeconds = undefined;
      for (const node of round.replies.refusals.keys()) this.#refusers.add(node);
      // After a violation, patience would not change the verdict.
      if (state.mustStop()) return undefined;
      const tries = attempts.failing.length || (hasFailure ? attempts.relapses.length : count);
      const isDecided = attempts.failing.length > 0 || hasFailure || lack !== undefined;
      if (seconds() >= boundSeconds && isDecided && tries >= attemptsMin) {
        this.#reportStall(round, lack, `${Math.round(seconds())} s after healing`);
        return undefined;
      }
      await controls.wait(pauseSeconds);
    }
    return undefined;
  }

  #weigh(result: CommandResult): void {
    // A failed assertion is a finding already.
    if (hasFailedAssertion(result)) return;
    if (this.#blame.isUnexplained(result, this.#attempts.hasPassed(result)))
      this.#unexplained ??= result;
  }

  #fewest(countOf: (command: TestCommand) => number): number {
    return Math.min(...this.#judging.timeline.repeated.map(countOf));
  }

  #hasSeenEnough(seconds: number, cleanSeconds: number): boolean {
    const { nodes } = this.#judging.session;
    const attempts = this.#attempts;
    const hasStreak = this.#fewest((command) => attempts.streakOf(command)) >= attemptsMin;
    if (this.#unexplained || attempts.relapses.length > 0)
      return hasStreak && cleanSeconds >= watchSeconds;
    const nodesPassed = this.#fewest((command) => attempts.nodesPassed(command, nodes));
    return (hasStreak && nodesPassed === nodes.length) || seconds >= watchSeconds;
  }

  #concludeRecovered(): void {
    const { problems, timeline, baseline } = this.#judging;
    const failed = this.#unexplained;
    if (failed) {
      const predicate = `${failed.failure} after healing although the nodes served its requests, and then passed; it may have seen a loss or a wrong result`;
      return problems.report('command-undecided', failed, predicate);
    }
    if (this.#attempts.relapses.length > 0) return;
    for (const command of timeline.repeated) {
      const before = baseline.passes.get(command.name) ?? 0;
      baseline.passes.set(command.name, before + this.#attempts.streakOf(command));
    }
  }

  #reportStall(round: Round, lack: string | undefined, during: string): void {
    const { problems, session, baseline } = this.#judging;
    const attempts = this.#attempts;
    const { failing, relapses } = attempts;
    if (failing.length > 0) {
      const last = failing.at(-1)!;
      const { type, reason } = this.#blame.ofLasting(failing);
      const where =
        attempts.nodesPassed(last.command, session.nodes) > 0 ? ` for ${last.node}` : '';
      return problems.report(type, last, `still ${last.failure}${where} ${during}${reason}`);
    }
    if (round.results.some(({ failure }) => failure !== undefined)) {
      const last = relapses.at(-1)!;
      const runs = attempts.runsAfterPass(last.command);
      const calm = baseline.passes.get(last.command.name) ?? 0;
      const { type, reason } = this.#blame.ofRecurring(relapses, runs, calm);
      const share = `${relapses.length} of ${runs} runs`;
      return problems.report(type, last, `${last.failure} in ${share} until ${during}${reason}`);
    }
    const predicate = `passes, but for ${during} ${lack}`;
    const refusal = this.#refusalOfAll(round);
    if (refusal === undefined) problems.report('no-progress', round.results.at(-1)!, predicate);
    else {
      const quoted = lack!.includes(refusal) ? '' : `; the nodes refuse requests: ${refusal}`;
      problems.report('requests-refused', round.results.at(-1)!, predicate + quoted);
    }
  }

  /** One node may refuse for a good reason, as a primary does that has become a replica. */
  #refusalOfAll({ replies }: Round): string | undefined {
    const { session, baseline } = this.#judging;
    const nodes = new Set(session.nodes);
    if (!nodes.isSubsetOf(this.#refusers) || nodes.isSubsetOf(baseline.progress.usualRefusers))
      return undefined;
    const [text] = replies.refusals.values();
    return text && shortened(text, 100);
  }
}
