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
import { uncheckedStepNote } from '../../src/core/findings/unfinished-check.ts';
import type { StepLocator } from '../../src/core/history/step-locator.ts';
import type { Finding } from '../../src/core/findings/verdict.ts';
import { anomaliesIn, type Anomaly, isUnclassified, proofOf } from './anomalies.ts';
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

export interface TitleScope {
  /** Each step of a sweep gets its own findings and attempts. */
  readonly stepAt: StepLocator;
  /** The invocation indexes of wrong results that another finding already explains. */
  readonly explained: ReadonlySet<number>;
  readonly retitle: (finding: Finding) => Finding;
  /** Multiplies the limits of the search. */
  readonly effort: number;
}

const wholeHistory: TitleScope = {
  stepAt: () => undefined,
  explained: new Set(),
  retitle: (finding) => finding,
  effort: 1,
};

/**
 * One finding for each title that `found` lacks in a step, and a note for each step that the search
 * could not finish.
 */
export function findingsOfOtherTitles(
  { parts, violations, undecided }: Decided,
  found: readonly Finding[],
  search: TitleSearch,
  scope = wholeHistory,
): Finding[] {
  // Titles come from the effects that a model declares. Without them, all violations have the same.
  const hasSteps = found.some(({ entries }) => scope.stepAt(entries[0]) !== undefined);
  if (violations[0]?.problem.model.effect === undefined && !hasSteps) return [];
  const collector = new TitleCollector(found, search, scope);
  const objects = [...violations, ...undecided.map((each) => ({ ...each, problem: undefined }))];
  for (const { partIndex, problem = parts[partIndex]!.problem() } of objects) {
    if (performance.now() > search.limits.deadlineMs) break;
    const anomalies = anomaliesIn(problem);
    collector.addAnomalies(partIndex, problem, anomalies);
    collector.searchWithout(partIndex, problem, anomalies);
  }
  return [...collector.findings, ...collector.uncheckedSteps.values().map(uncheckedStepNote)];
}

/** What was found and tried in one step of a sweep, or in a whole history without steps. */
interface StepTitles {
  readonly titles: Set<string>;
  readonly attemptsByTitle: Map<string, number>;
  searches: number;
}

class TitleCollector {
  readonly findings: Finding[] = [];
  readonly uncheckedSteps = new Set<string>();
  readonly #byStep = new Map<string | undefined, StepTitles>();
  readonly #search: TitleSearch;
  readonly #scope: TitleScope;
  #engineStepsLeft: number;

  constructor(found: readonly Finding[], search: TitleSearch, scope: TitleScope) {
    this.#search = search;
    this.#scope = scope;
    this.#engineStepsLeft = stepsInAll * scope.effort;
    for (const finding of found) this.#stepOf(finding.entries[0]).titles.add(titleOf(finding));
  }

  /** Explains the object's first anomaly of each title that is new in its step. */
  addAnomalies(partIndex: number, problem: Problem, anomalies: readonly Anomaly[]): void {
    const { stepAt, explained, effort } = this.#scope;
    const tried = new Set<string>();
    for (const anomaly of anomalies) {
      const { invokeIndex } = problem.operations[anomaly.operation]!;
      const { titles, attemptsByTitle } = this.#stepOf(invokeIndex);
      if (titles.has(anomaly.title) || explained.has(invokeIndex)) continue;
      const attempts = attemptsByTitle.get(anomaly.title) ?? 0;
      const kind = `${stepAt(invokeIndex)} ${anomaly.title}`;
      if (tried.has(kind) || attempts === attemptsMax * effort) continue;
      tried.add(kind);
      attemptsByTitle.set(anomaly.title, attempts + 1);
      const proof = relax(problem, proofOf(problem, anomaly)).problem;
      this.#attempt({ partIndex, problem: proof, furthestEvent: proof.events.length - 1 }, titles);
    }
  }

  /** Searches without the anomalies' results. Each violation found is ignored in the next round. */
  searchWithout(partIndex: number, problem: Problem, anomalies: readonly Anomaly[]): void {
    const { engine, limits } = this.#search;
    const { stepAt, explained, effort } = this.#scope;
    const entries = problem.operations.map(({ invokeIndex }) => invokeIndex);
    const retention = everythingOf(problem);
    const ignore = (operation: number): void => {
      retention[operation] = retentionWithoutResult(problem, operation);
    };
    for (const { operation } of anomalies) ignore(operation);
    for (const [operation, entry] of entries.entries()) if (explained.has(entry)) ignore(operation);
    this.#engineStepsLeft += stepsPerOperation * effort * problem.size;
    // The history index up to which the object has no further violation.
    let checkedTo = entries[0] ?? 0;
    while (this.#engineStepsLeft > 0 && this.#stepOf(checkedTo).searches < attemptsMax * effort) {
      const stepsMax = this.#engineStepsLeft;
      const { steps, blocked, isExhausted } = nextViolation(engine, problem, retention, {
        ...limits,
        stepsMax,
      });
      this.#engineStepsLeft -= steps;
      if (isExhausted) break;
      if (blocked === undefined) return;
      checkedTo = entries[blocked.operation]!;
      const step = this.#stepOf(checkedTo);
      step.searches++;
      // A counterexample is not worth computing if its title is certain, and not new.
      const isCertain = (): boolean =>
        problem.effects === undefined ||
        (blocked.isFirst && isUnclassified(problem, blocked.operation));
      if (step.titles.has(unclassified) && isCertain()) {
        ignore(blocked.operation);
        continue;
      }
      const { problem: weakened, origin } = relax(problem, retention);
      const furthestEvent = weakened.events.indexOf(~origin.indexOf(blocked.operation));
      const finding = this.#attempt({ partIndex, problem: weakened, furthestEvent }, step.titles);
      ignore(entries.indexOf(finding.entries[0]!));
    }
    for (const entry of entries) if (entry >= checkedTo) this.#markUnchecked(stepAt(entry));
  }

  /** Explains the violation, and keeps the finding if its title is new in its step. */
  #attempt(violation: PartViolation, knownTitles: ReadonlySet<string>): Finding {
    const explained = this.#search.explain(violation, knownTitles);
    const { titles } = this.#stepOf(explained.entries[0]);
    if (titles.has(titleOf(explained))) return explained;
    // It turned out to be in another step, where it is new, so it needs its full explanation.
    if (knownTitles.has(titleOf(explained))) return this.#attempt(violation, new Set());
    if (!hasCertainTitle(explained)) {
      this.#markUnchecked(this.#scope.stepAt(explained.entries[0]));
      return explained;
    }
    const finding = this.#scope.retitle(explained);
    if (!titles.has(titleOf(finding))) this.findings.push(finding);
    titles.add(titleOf(finding));
    return finding;
  }

  #markUnchecked(step: string | undefined): void {
    if (step !== undefined) this.uncheckedSteps.add(step);
  }

  #stepOf(entry: number | undefined): StepTitles {
    const id = this.#scope.stepAt(entry);
    if (!this.#byStep.has(id))
      this.#byStep.set(id, { titles: new Set(), attemptsByTitle: new Map(), searches: 0 });
    return this.#byStep.get(id)!;
  }
}

interface NextViolation {
  readonly steps: number;
  /** A limit ended the search. */
  readonly isExhausted?: boolean;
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
  if (outcome.kind !== 'not-linearizable')
    return { steps, isExhausted: outcome.kind === 'exhausted' };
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
