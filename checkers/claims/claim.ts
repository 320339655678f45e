/**
 * Turns a `Claim` into a checker. A claim is a property of what clients saw, such as "no
 * acknowledged element is lost", in the style of Jepsen's checkers.
 *
 * The claim itself only checks the operations of one independent object. This file does the rest:
 * it pairs entries, splits operations by key, enforces the budget and reports vacuous runs.
 */
import { dataError } from '../../src/core/errors.ts';
import type { History } from '../../src/core/history/entry.ts';
import { eachEntry, marksIn } from '../../src/core/history/entry-columns.ts';
import { type Operation, pair } from '../../src/core/history/operation.ts';
import { stepSpans } from '../../src/core/history/sweep-spans.ts';
import type { CheckResult } from '../../src/core/findings/verdict.ts';
import type { CheckerSpec } from '../../src/core/seams/checker.ts';
import { unfinishedNote } from '../../src/core/findings/unfinished-check.ts';
import { splitByObject } from '../linearizability/split.ts';
import type { NamedChecker } from '../spec.ts';
import { BudgetEnded, meterOf } from '../meter.ts';
import { EntryError } from '../../src/core/history/entry-error.ts';
import type { Claim } from './definition.ts';
import { historyEndingOf } from './ending.ts';
import { type JudgedObject, claimResultOf } from './results.ts';

/** `options` are the options that the claim was created with; they go into the checker's spec. */
export function claimChecker(claim: Claim, options: CheckerSpec['options'] = {}): NamedChecker {
  const spec = { checker: claim.name, ...(Object.keys(options).length === 0 ? {} : { options }) };
  return {
    name: claim.name,
    description: claim.description,
    spec,
    check({ history }, budget, found) {
      const ending = historyEndingOf(history);
      const { operations, problems } = pair(eachEntry(history, 0, ending.finalWritesFrom));
      const [problem] = problems;
      if (problem !== undefined) throw new EntryError(problem.index, problem.problem);
      rejectUnknownFunctions(claim, operations);
      rejectDurationsWithoutTimes(options, history);
      const objects =
        claim.objects === 'by-key'
          ? splitByObject(operations, {})
          : [{ key: undefined, operations }];
      const meter = meterOf(budget);
      const judged: JudgedObject[] = [];
      const resultSoFar = (): CheckResult =>
        claimResultOf(claim, judged, objects.length, {
          lacksFinalReads: ending.lacksFinalReads,
          unreadKeys: ending.unreadKeysIn(operations),
          stepStarts: stepSpans(marksIn(history)).map(({ from }) => from),
        });
      let isViolated = false;
      try {
        for (const { key, operations } of objects) {
          const judgement = claim.judge(operations, meter, ending);
          judged.push({ key, judgement });
          // Report the first violation at once through `found`, then judge the remaining objects.
          if (isViolated || !judgement.findings.some(({ kind }) => kind === 'safety')) continue;
          isViolated = true;
          found?.(resultSoFar());
        }
      } catch (thrown) {
        if (!(thrown instanceof BudgetEnded)) throw thrown;
        const result = resultSoFar();
        return isViolated
          ? { ...result, findings: [...result.findings, unfinishedNote()] }
          : result;
      }
      return resultSoFar();
    },
  };
}

function rejectUnknownFunctions({ name, reads }: Claim, operations: readonly Operation[]): void {
  const other = operations.find(({ f }) => !reads.includes(f));
  if (other === undefined) return;
  throw new EntryError(
    other.invokeIndex,
    `the checker ${name} does not know the function ${other.f}`,
    {
      hint: `it reads ${reads.join(', ')}; if ${other.f} is one of them, use --rename ${other.f}=${likeliestFunction(reads, operations)}`,
    },
  );
}

/** Guesses which function was misnamed: the first expected one that the history lacks. */
const likeliestFunction = (reads: readonly string[], operations: readonly Operation[]): string =>
  reads.find((name) => !operations.some(({ f }) => f === name)) ?? reads[0]!;

/**
 * Throws if an option sets a duration (its name ends in `Ms` or `MsMax`) and the history has no
 * times. Every duration would then look like zero, and pass any limit.
 */
function rejectDurationsWithoutTimes(
  options: NonNullable<CheckerSpec['options']>,
  { columns }: History,
): void {
  if (columns === undefined || columns.timeNs !== undefined) return;
  const name = Object.keys(options).find((each) => /Ms(?:Max)?$/.test(each) && options[each] !== 0);
  if (name === undefined) return;
  throw dataError(
    `the history has no times, which the option ${name} needs`,
    'every entry of a client needs a time in nanoseconds, or a date; history.edn and jepsen.log have them',
  );
}
