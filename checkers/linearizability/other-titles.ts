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
import { anomaliesIn, isUnclassified, proofOf } from './anomalies.ts';
import type { Decided } from './decide.ts';
import type { Engine, SearchLimits } from './engine.ts';
import { searchDirectly } from './few-values/direct.ts';
import type { ExplainViolation } from './findings.ts';
import type { Problem } from './problem.ts';
import { everythingOf, relax, type Retention, retentionWithoutResult } from './relax.ts';
import type { PartViolation } from './search.ts';

export interface TitleSearch {
  readonly engine: Engine;
  readonly limits: Omit<SearchLimits, 'stepsMax'>;
  readonly explain: ExplainViolation;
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
  /** Explains the violation, and keeps the finding if its title is new. */
  const attempt = (violation: PartViolation): Finding => {
    const finding = explain(violation, titles);
    if (hasCertainTitle(finding) && !titles.has(titleOf(finding))) {
      titles.add(titleOf(finding));
      others.push(finding);
    }
    return finding;
  };
  const attemptsByTitle = new Map<string, number>();
  let searchAttempts = 0;
  let stepsLeft = stepsInAll;
  const objects = [...violations, ...undecided.map((each) => ({ ...each, problem: undefined }))];
  for (const { partIndex, problem = parts[partIndex]!.problem() } of objects) {
    if (performance.now() > limits.deadlineMs) break;
    // Step 1: the first anomaly of each new title.
    const anomalies = anomaliesIn(problem);
    for (const [title, [first]] of Map.groupBy(anomalies, (anomaly) => anomaly.title)) {
      const attempts = attemptsByTitle.get(title) ?? 0;
      if (titles.has(title) || attempts === attemptsMax) continue;
      attemptsByTitle.set(title, attempts + 1);
      const proof = relax(problem, proofOf(problem, first!)).problem;
      attempt({ partIndex, problem: proof, furthestEvent: proof.events.length - 1 });
    }
    // Step 2: search without those results. Each violation found is ignored in the next round.
    stepsLeft += stepsPerOperation * problem.size;
    const retention = everythingOf(problem);
    const ignore = (operation: number): void => {
      retention[operation] = retentionWithoutResult(problem, operation);
    };
    for (const { operation } of anomalies) ignore(operation);
    while (stepsLeft > 0 && searchAttempts < attemptsMax) {
      const { steps, blocked } = nextViolation(engine, problem, retention, {
        ...limits,
        stepsMax: stepsLeft,
      });
      stepsLeft -= steps;
      if (blocked === undefined) break;
      searchAttempts++;
      // A counterexample is not worth computing if its title is certain, and not new.
      if (
        blocked.isFirst &&
        titles.has(unclassified) &&
        isUnclassified(problem, blocked.operation)
      ) {
        ignore(blocked.operation);
        continue;
      }
      const { problem: weakened, origin } = relax(problem, retention);
      const furthestEvent = weakened.events.indexOf(~origin.indexOf(blocked.operation));
      const [entry] = attempt({ partIndex, problem: weakened, furthestEvent }).entries;
      ignore(problem.operations.findIndex(({ invokeIndex }) => invokeIndex === entry));
    }
  }
  return others;
}

interface NextViolation {
  readonly steps: number;
  /** Absent if no violation was found. */
  readonly blocked?: {
    /** The operation at whose return the search stopped. */
    readonly operation: number;
    /** Whether that is known to be the first return that no order gets past. */
    readonly isFirst: boolean;
  };
}

function nextViolation(
  engine: Engine,
  problem: Problem,
  retention: Retention,
  limits: SearchLimits,
): NextViolation {
  const direct = searchDirectly(engine, problem, retention, limits.stepsMax);
  if (direct?.kind === 'linearizable') return { steps: direct.steps };
  if (direct?.kind === 'not-linearizable') {
    const operation = ~problem.events[direct.furthestEvent]!;
    return { steps: direct.steps, blocked: { operation, isFirst: true } };
  }
  const { problem: weakened, origin } = relax(problem, retention);
  const outcome = engine(weakened, limits);
  const steps = (direct?.steps ?? 0) + outcome.steps;
  if (outcome.kind !== 'not-linearizable') return { steps };
  const operation = origin[~weakened.events[outcome.furthestEvent]!]!;
  return { steps, blocked: { operation, isFirst: false } };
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
