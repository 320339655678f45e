/**
 * Lists the checks that can run while the history is still growing. They report only violations
 * that no later entry can explain. An operation that is still open counts as one of unknown
 * outcome.
 *
 * A loss usually cannot be reported early, because a missing element may only be late or still be
 * queued. Checkers that are not listed here judge only complete histories.
 */
import type { Checker, CheckerSpec } from '../src/core/seams/checker.ts';
import type { CheckResult, Finding } from '../src/core/findings/verdict.ts';
import { invariantsOf, patternNames } from '../nodes/patterns/registry.ts';
import { ruleChecker } from '../src/core/model/event-rules.ts';
import type { Invariant } from '../src/core/seams/invariant.ts';
import { invariantCheckers } from './invariants.ts';
import { declaredIn, declaredInvariants } from './observed/declared.ts';
import { ruleIn, userRuleInvariant } from './observed/user-rule.ts';
import { makeChecker } from './registry.ts';
import { siblingsSoFar } from './siblings/siblings.ts';

export interface EarlyCheck {
  readonly checker: Checker;
  /** Whether the operations of each key can be judged separately. */
  readonly byKey: boolean;
  /** The violations that the result proves. */
  readonly violationsIn: (result: CheckResult) => readonly Finding[];
}

interface EarlyRule {
  readonly byKey: boolean;
  /** Types or titles of findings that only the end of a run proves. */
  readonly notYet?: (options: Options) => readonly string[];
  /** Overrides for the run's options. */
  readonly options?: (options: Options) => Options;
  /** Replaces a checker that would take the last reads so far for final ones. */
  readonly checker?: Checker;
  /** False for options with which later entries can excuse any violation. */
  readonly appliesTo?: (options: Options) => boolean;
}

type Options = Readonly<Record<string, unknown>>;

const earlyRules: Readonly<Record<string, EarlyRule>> = {
  linearizable: { byKey: true },
  'set-full': {
    byKey: true,
    notYet: ({ staleIsViolation = false, staleMsMax = 0 }) =>
      staleIsViolation === true && staleMsMax === 0 ? [] : ['lost-element'],
  },
  // An eventual counter must be exact in its final reads. The last reads so far are not final, so
  // allow them any staleness instead.
  counter: {
    byKey: true,
    options: ({ eventual }) =>
      eventual === true ? { eventual: false, staleMsMax: Number.MAX_SAFE_INTEGER } : {},
  },
  'unique-ids': { byKey: true },
  'total-queue': { byKey: true, notYet: () => ['lost-element'] },
  // A holder may still report that it knew when its lock had expired. With `session`, only holds
  // that ended in a release count.
  lock: { byKey: true, options: () => ({ endsWith: 'session' }) },
  // A receive that is still open counts as one that may hide a message.
  delivery: { byKey: true },
  bank: { byKey: true },
  'fresh-reads': { byKey: true },
  'session-guarantees': { byKey: true },
  'list-append': { byKey: false },
  'rw-register': { byKey: false },
  watch: { byKey: false },
  revisions: { byKey: false },
  siblings: { byKey: true, checker: siblingsSoFar },
  snapshots: { byKey: true },
  echo: { byKey: true },
  causal: { byKey: false },
  'causal-times': { byKey: false },
  // Without real time, even a write that begins later may explain a row.
  scans: { byKey: false, notYet: () => ['thin-air-read', 'impossible read'] },
  // In a group, another consumer may still poll what one has skipped.
  log: {
    byKey: false,
    appliesTo: ({ consumersAlone }) => consumersAlone === true,
    notYet: () => ['offset-never-committed'],
  },
  // A skew beyond `clockErrorMs` excuses the store. An open write may get any timestamp.
  'external-times': {
    byKey: false,
    appliesTo: ({ clockErrorMs }) => clockErrorMs === undefined,
    notYet: () => ['wrong-snapshot'],
  },
};

/** Undefined for a check that needs the whole history. */
export function earlyCheck({ checker: name, options = {} }: CheckerSpec): EarlyCheck | undefined {
  const rule = Object.hasOwn(earlyRules, name) ? earlyRules[name] : undefined;
  if (rule === undefined || rule.appliesTo?.(options) === false) return undefined;
  const notYet = rule.notYet?.(options) ?? [];
  return {
    checker:
      rule.checker ??
      makeChecker({ checker: name, options: { ...options, ...rule.options?.(options) } }),
    byKey: rule.byKey,
    violationsIn: ({ verdict, findings }) =>
      verdict.verdict === 'invalid'
        ? findings.filter(
            ({ kind, type, title }) =>
              kind === 'safety' && !notYet.some((name) => name === type || name === title),
          )
        : [],
  };
}

/**
 * Returns the invariants among these checks that can be judged early. An invariant checks the
 * events that nodes trace. It qualifies if it can be fed incrementally (`begin`), and if events of
 * other nodes that arrive later cannot explain a violation.
 */
export function earlyInvariants(checks: readonly CheckerSpec[]): readonly Invariant[] {
  const declared = checks
    .filter(({ checker }) => invariantCheckers.some(({ name }) => name === checker))
    .map(({ options }) => declaredIn(options))
    .find((each) => each !== undefined);
  const invariants = declared ? declaredInvariants(declared, []) : invariantsOf(patternNames);
  const ofPatterns = invariants.filter(
    (invariant) =>
      checks.some(({ checker }) => checker === invariant.name) &&
      invariant.provedByItsEvents === true &&
      invariant.begin !== undefined,
  );
  const rules = checks.filter(({ checker }) => checker === ruleChecker);
  return [...ofPatterns, ...rules.map(({ options }) => userRuleInvariant(ruleIn(options), []))];
}
