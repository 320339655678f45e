/**
 * Decides whether a bug is fixed, given that its recorded schedule no longer fails.
 *
 * That alone proves nothing. If the service now sends one more `SELECT 1`, the fault may drop the
 * reply to that statement instead of the reply to the `INSERT`. So variations of the schedule run
 * until one fails, or until its faults have hit its operations often enough without harm.
 */
import type { Plan } from '../../core/model/plan.ts';
import { visibleLine } from '../../core/text/visible-text.ts';
import type { ScheduledPlan } from '../shrink/scheduled-plan.ts';
import type { BriefVerdict } from '../workers/task.ts';
import { Exposure, type ReplayedHistory } from './exposure.ts';

export interface ReplayedRun {
  readonly verdict: BriefVerdict;
  readonly history?: ReplayedHistory;
}

export interface SearchOptions {
  /** The type of the finding to search for; undefined for any violation. */
  readonly finding: string | undefined;
  /** The least number of rounds before a pass. */
  readonly rounds: number;
  readonly budgetSeconds: number;
  readonly variations: (round: number) => readonly Plan[];
  readonly play: (plan: Plan) => Promise<ReplayedRun>;
  readonly elapsedSeconds: () => number;
}

interface Decided {
  readonly outcome: 'failed' | 'passed';
  /** A run that shows the outcome. */
  readonly plan: Plan;
  readonly verdict: BriefVerdict;
  /** Absent if there was no search. */
  readonly message?: string;
}

export type RetestResult = Decided | { readonly outcome: 'inconclusive'; readonly message: string };

/** Additional rounds, which run only while the faults have hit too rarely. */
const extraRounds = 9;

export async function searchVariations(
  recorded: ScheduledPlan,
  options: SearchOptions,
): Promise<RetestResult> {
  const { finding, rounds, budgetSeconds, elapsedSeconds } = options;
  // Counts how often the valid runs recreated the conditions of the failure.
  const exposure = new Exposure(recorded);
  // The first valid run.
  let passed: Decided | undefined;
  let runs = 0;
  let longestSeconds = 0;
  // Remarks for the final message, each about its first occurrence; empty if there was none.
  let otherFailureRemark = '';
  let unjudgedRemark = '';
  let timeoutRemark = '';
  for (let round = 0; round < rounds + extraRounds && timeoutRemark === ''; round++) {
    if (round >= rounds && passed !== undefined && exposure.missing().length === 0) break;
    for (const plan of options.variations(round)) {
      const startSeconds = elapsedSeconds();
      // Stop if another run as long as the longest would exceed the budget.
      if (startSeconds + longestSeconds > budgetSeconds) {
        timeoutRemark = `; the budget of ${budgetSeconds} s ran out (raise budgetSeconds and the test's timeout)`;
        break;
      }
      const { verdict, history } = await options.play(plan);
      longestSeconds = Math.max(longestSeconds, elapsedSeconds() - startSeconds);
      runs++;
      if (hasFinding(verdict, finding)) {
        const message = `still failing: the recorded schedule no longer fails, but variation ${runs} of it does`;
        return { outcome: 'failed', plan, verdict, message };
      }
      const why = whyUnjudged(plan, verdict);
      // Another violation, such as a crash, may hide this one, so such a run never counts.
      if (verdict.verdict === 'invalid')
        otherFailureRemark ||= `; variation ${runs} failed in another way: ${verdict.summary}`;
      else if (why !== undefined)
        unjudgedRemark ||= `; variation ${runs} could not be judged: ${why}`;
      else if (history !== undefined) {
        exposure.add(history);
        passed ??= { outcome: 'passed', plan, verdict };
      }
    }
  }
  const missing = passed === undefined ? ['none was valid'] : exposure.missing();
  const remarks = otherFailureRemark + (missing.length > 0 ? unjudgedRemark : '') + timeoutRemark;
  const report = (facts: readonly string[]): string =>
    visibleLine(`in ${runs} variation${runs === 1 ? '' : 's'}, ${facts.join(', ')}${remarks}`);
  return passed !== undefined && missing.length === 0
    ? { ...passed, message: `the failure did not recur: ${report(exposure.describe())}` }
    : {
        outcome: 'inconclusive',
        message: `cannot tell whether the bug is fixed: ${report(missing)}`,
      };
}

/**
 * Whether the run has a violation of the wanted type. Titles are not compared, because renaming an
 * invariant must not make its test pass.
 */
const hasFinding = ({ verdict, findings }: BriefVerdict, wanted: string | undefined): boolean =>
  verdict === 'invalid' &&
  findings.some(({ kind, type }) => kind !== 'note' && type === (wanted ?? type));

/** Says why a run without a violation proves nothing; undefined if it counts. */
function whyUnjudged(plan: Plan, { verdict, summary, checks }: BriefVerdict): string | undefined {
  if (verdict === 'unknown') return summary;
  // This schedule omits recovery and final reads, so some checks are expected to lack input.
  if (plan.schedule?.calm === false) return undefined;
  // A run of a schedule is valid even if a check of its workload had no data.
  return checks.find(
    (check) =>
      check.verdict.verdict === 'unknown' &&
      check.notApplicable !== true &&
      plan.checks?.some(({ checker }) => checker === check.checker),
  )?.summary;
}
