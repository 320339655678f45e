/**
 * Decides whether the system is to blame for a run that failed after healing. It may also have met
 * a node that was still starting, or what an interrupted run has left behind, or the test is flaky.
 * The replies of the nodes and the runs without a fault tell these apart.
 */
import type { CommandProblemType } from '../../core/model/command-load.ts';
import { shortened } from '../../core/text/visible-text.ts';
import type { Replies } from './replies.ts';
import type { CommandResult } from './runner.ts';

export type FailedRun = Pick<CommandResult, 'command' | 'failure' | 'wasKilled'> & {
  readonly replies: Replies;
};

export interface Diagnosis {
  readonly type: CommandProblemType;
  /** Continues the sentence that says how the run failed. */
  readonly reason: string;
}

/** One refusal that is long past says nothing about a node's health. */
const recentRuns = 3;
/** A flaky test is taken for a broken system with at most this chance. */
const flakyChanceMax = 0.05;

const leftoverAdvice = 'let it remove what an interrupted run has left before it starts';

/** What the runs of one step have shown. */
export class Blame {
  /** A fault has cut short a run that may have written, so its fixture may be left. */
  #mayHaveLeftovers = false;
  /** Failures that a fault causes without any refusal, as in a test that counts the members. */
  readonly #symptoms = new Set<string>();

  /** For every run that ends before the nodes have settled. */
  noteDisturbed(run: FailedRun): void {
    const { outcome, mayHaveWritten, hasMetFault } = run.replies;
    const isCutShort = outcome === 'refused' || (hasMetFault && run.failure !== undefined);
    this.#mayHaveLeftovers ||= mayHaveWritten && (isCutShort || run.wasKilled);
    if (hasMetFault && outcome === 'served' && run.failure !== undefined)
      this.#symptoms.add(symptomOf(run));
  }

  /** `hasPassed` says whether the command has passed at this node since healing. */
  isUnexplained(run: FailedRun, hasPassed: boolean): boolean {
    const { outcome, hasMetFault, conflict } = run.replies;
    if (run.failure === undefined || run.wasKilled || hasMetFault || outcome !== 'served')
      return false;
    if (this.#mayHaveLeftovers && conflict !== undefined) return false;
    return hasPassed || !this.#symptoms.has(symptomOf(run));
  }

  /** For a command that has not passed at one node within the recovery bound. */
  ofLasting(runs: readonly FailedRun[]): Diagnosis {
    if (runs.slice(-recentRuns).every(wasRefused))
      return { type: 'command-keeps-failing', reason: '' };
    const { outcome, conflict } = runs.findLast((run) => !wasRefused(run))!.replies;
    if (outcome === 'none') return undecided(`but sent no request; ${leftoverAdvice}`);
    if (!this.#mayHaveLeftovers) return { type: 'command-keeps-failing', reason: '' };
    const health = outcome === 'served' ? 'serve its requests' : 'respond';
    const reply = conflict === undefined ? '' : ` (${shortened(conflict, 80)})`;
    const loss = conflict === undefined ? 'unless it has seen a loss, ' : '';
    return undecided(`but the nodes ${health}${reply}; ${loss}${leftoverAdvice}`);
  }

  /** For one that fails until the bound in `relapses` of `runs`, and failed in none of `calm`. */
  ofRecurring(relapses: readonly FailedRun[], runs: number, calm: number): Diagnosis {
    const isMost = (test: (run: FailedRun) => boolean): boolean =>
      2 * relapses.filter(test).length > relapses.length;
    if (isMost(wasRefused)) return { type: 'command-keeps-failing', reason: '' };
    if (isMost(({ replies }) => replies.outcome === 'none'))
      return undecided('but sent no request in those');
    if (this.#mayHaveLeftovers && isMost(({ replies }) => replies.conflict !== undefined))
      return undecided(`but the nodes serve its requests; ${leftoverAdvice}`);
    if (chanceIfFlaky(relapses.length, runs, calm) > flakyChanceMax)
      return undecided(`but may be flaky: it passed only ${calm} times before the fault`);
    const reason = `, and in none of ${calm} before the fault`;
    const isServed = isMost(({ replies }) => replies.outcome === 'served');
    return { type: isServed ? 'command-fails-at-times' : 'command-keeps-failing', reason };
  }
}

const symptomOf = ({ command, failure }: FailedRun): string => `${command.name} ${failure}`;

const wasRefused = ({ replies, wasKilled }: FailedRun): boolean =>
  replies.outcome === 'refused' || (wasKilled && replies.outcome !== 'none');

const undecided = (reason: string): Diagnosis => ({
  type: 'command-undecided',
  reason: `, ${reason}`,
});

/** Fisher's exact test: the chance that no failure falls among the calm runs if all are alike. */
function chanceIfFlaky(failures: number, runs: number, calm: number): number {
  let chance = 1;
  for (let index = 0; index < failures; index++) chance *= (runs - index) / (runs + calm - index);
  return chance;
}
