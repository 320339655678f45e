/**
 * Looks for violations with other titles than those already found, even after the first violation
 * of a key. Otherwise a known stale read would hide that the same key later returns garbage.
 *
 * One pass finds the kinds that have a name (anomalies.ts). Then the results of those operations
 * are ignored, which is sound (relax.ts), and a search finds what is left.
 *
 * A title is the kind of violation that a finding's headline names, such as "stale read";
 * `unclassified` stands for all others. A problem is the numbered operations of one object
 * (`problem.ts`). `partIndex` is the index of that object in `parts`.
 */
import type { LinearizabilityCounterexample } from '../../src/core/findings/counterexample.ts';
import { titleOf, unclassified } from '../../src/core/findings/finding-title.ts';
import type { Finding } from '../../src/core/findings/verdict.ts';
import { anomaliesIn, proofOf } from './anomalies.ts';
import type { Decided } from './decide.ts';
import type { Engine, SearchLimits } from './engine.ts';
import type { Problem } from './problem.ts';
import { retentionWithoutResult, relax, upTo } from './relax.ts';
import type { PartViolation } from './search.ts';

export interface TitleSearch {
  readonly engine: Engine;
  readonly limits: Omit<SearchLimits, 'stepsMax'>;
  readonly explain: (violation: PartViolation) => Finding;
}

/** One finding for each title that `found` lacks. */
export function findingsOfOtherTitles(
  { parts, violations, undecided }: Decided,
  found: readonly Finding[],
  { engine, limits, explain }: TitleSearch,
): Finding[] {
  // Titles come from the effects that a model declares. Without them, all violations have the same.
  if (violations[0]?.problem.model.effect === undefined) return [];
  const titles = new Set(found.map(titleOf));
  const others: Finding[] = [];
  const attemptsByTitle = new Map<string, number>();
  /**
   * Explains the violation, and keeps the finding if its title is new. Returns undefined if the
   * attempts for the `wanted` title are used up.
   */
  const attempt = (wanted: string, violation: PartViolation): Finding | undefined => {
    attemptsByTitle.set(wanted, (attemptsByTitle.get(wanted) ?? 0) + 1);
    if (attemptsByTitle.get(wanted)! > attemptsMax) return undefined;
    const finding = explain(violation);
    if (hasCertainTitle(finding) && !titles.has(titleOf(finding))) {
      titles.add(titleOf(finding));
      others.push(finding);
    }
    return finding;
  };
  let stepsLeft = stepsInAll;
  const objects = [...violations, ...undecided.map((each) => ({ ...each, problem: undefined }))];
  for (const { partIndex, problem = parts[partIndex]!.problem() } of objects) {
    if (performance.now() > limits.deadlineMs) break;
    // Step 1: the first anomaly of each new title.
    const anomalies = anomaliesIn(problem);
    for (const [title, [first]] of Map.groupBy(anomalies, (anomaly) => anomaly.title)) {
      if (titles.has(title)) continue;
      const proof = relax(problem, proofOf(problem, first!)).problem;
      attempt(title, { partIndex, problem: proof, furthestEvent: proof.events.length - 1 });
    }
    // Step 2: search without those results. Each violation found is ignored in the next round.
    stepsLeft += stepsPerOperation * problem.size;
    const ignored = new Set(anomalies.map(({ operation }) => operation));
    while (stepsLeft > 0 && (attemptsByTitle.get(unclassified) ?? 0) < attemptsMax) {
      const weakened = ignoringResults(problem, ignored);
      const outcome = engine(weakened, { ...limits, stepsMax: stepsLeft });
      stepsLeft -= outcome.steps;
      if (outcome.kind !== 'not-linearizable') break;
      const { furthestEvent } = outcome;
      const [blocked] = attempt(unclassified, {
        partIndex,
        problem: weakened,
        furthestEvent,
      })!.entries;
      ignored.add(problem.operations.findIndex(({ invokeIndex }) => invokeIndex === blocked));
    }
  }
  return others;
}

const attemptsMax = 10;
/** All searches share this many steps, plus some for each operation examined. */
const stepsInAll = 200_000;
const stepsPerOperation = 10;

/**
 * Whether the finding is a violation with a reliable title. An unclassified one must be fully
 * minimised, because it may otherwise really be a stale read.
 */
const hasCertainTitle = (finding: Finding): boolean =>
  finding.kind === 'safety' &&
  (titleOf(finding) !== unclassified ||
    (finding.details as LinearizabilityCounterexample | undefined)?.smallest === true);

function ignoringResults(problem: Problem, ignored: ReadonlySet<number>): Problem {
  const retention = upTo(problem, problem.events.length - 1).map((retained, operation) =>
    ignored.has(operation) ? retentionWithoutResult(problem, operation) : retained,
  );
  return relax(problem, retention).problem;
}
