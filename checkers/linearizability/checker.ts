/**
 * The linearizability checker: is there an order of the operations, each taking effect at one
 * moment between its invocation and its completion, in which every result matches the model?
 *
 * Only `ok` operations must fit; an operation with an unknown outcome may have happened
 * at any later time or never, and a failed one did not happen. Each independent object (key) is
 * checked separately, which is equivalent (Herlihy & Wing 1990, theorem 1).
 */
import { unclassified } from '../../src/core/findings/finding-title.ts';
import { usageError } from '../../src/core/errors.ts';
import { entryCount } from '../../src/core/history/entry-columns.ts';
import { nearestHint } from '../../src/core/text/nearest.ts';
import type { Budget, CheckInput, PartialResultListener } from '../../src/core/seams/checker.ts';
import { unfinishedNote } from '../../src/core/findings/unfinished-check.ts';
import type { CheckResult } from '../../src/core/findings/verdict.ts';
import { BudgetEnded } from '../meter.ts';
import type { NamedChecker } from '../spec.ts';
import { type EngineName, engines } from './engines.ts';
import { decide, type Decided, searchLimitsOf } from './decide.ts';
import type { SearchLimits } from './engine.ts';
import { onKey } from './headline.ts';
import { explainer, violationFindings, refutation } from './findings.ts';
import type { Model } from './model.ts';
import type { ModelOptions } from './models/options.ts';
import { type ModelName, modelNames, models, registerModelNames } from './models/registry.ts';
import { entryOf } from './search.ts';
import { hasVersionedCalls, versionedKv } from './models/versioned-kv.ts';
import { findingsOfEveryKind } from './every-kind.ts';
import { ownModel, type OwnModel } from './own-model.ts';
import {
  disputed,
  linearizableResult,
  undecided,
  unproven,
  unread,
  vacuousResult,
  violatedResult,
} from './results.ts';

/** The options of `linearizable`. */
export interface LinearizableOptions extends ModelOptions {
  /**
   * Treats a failed compare-and-set as an observation that the value was different, as Porcupine's
   * model of etcd does. Otherwise it counts as not having happened, as in Jepsen.
   */
  readonly failedIsEvidence?: boolean;
  /**
   * If false, a violation only names the operation that cannot return, and the reference engine
   * does not confirm it: that saves a third of the time for short histories. Your own models always
   * have counterexamples, because they are the proof.
   */
  readonly counterexamples?: boolean;
  /** `dsp` by default. Both give the same verdicts; `porcupine` is the reference. */
  readonly engine?: EngineName;
}

/** Checks against a model of the registry, by its name, or against your own. */
export function linearizable<State, Call>(
  model: ModelName | OwnModel<State, Call>,
  options: LinearizableOptions = {},
): NamedChecker {
  const chosen = typeof model === 'string' ? registeredModel(model, options) : ownModel(model);
  return {
    name: 'linearizable',
    description: `all operations fit one order that respects real time (${chosen.name}: ${chosen.description})`,
    ...(typeof model === 'string'
      ? { spec: { checker: 'linearizable', options: { model, ...options } } }
      : {}),
    check(input, budget, found) {
      const fitting = model === 'kv' && hasVersionedCalls(input.history) ? versionedKv : chosen;
      return judge(fitting, input, options, budget, found);
    },
  };
}

function registeredModel(model: ModelName, options: ModelOptions): Model {
  if (!Object.hasOwn(models, model))
    throw usageError(`unknown model ${model}`, nearestHint(model, modelNames));
  if (options.initial !== undefined && !registerModelNames.has(model))
    throw usageError(`the model ${model} has no initial value to choose`);
  if (options.nilMatchesAny !== undefined && !registerModelNames.has(model))
    throw usageError(`the model ${model} has no option nilMatchesAny; the registers have it`);
  if (options.staleReads !== undefined && model !== 'decree')
    throw usageError(`the model ${model} has no option staleReads; decree has it`);
  return models[model](options);
}

/**
 * Decides the history, and then explains its violations. Explaining can be slow, so `found` first
 * gets a preliminary result.
 */
function judge(
  model: Model,
  input: CheckInput,
  { engine = 'dsp', failedIsEvidence = false, counterexamples = true }: LinearizableOptions,
  budget: Budget,
  found: PartialResultListener = () => undefined,
): CheckResult {
  const { history } = input;
  const limits = searchLimitsOf(budget);
  try {
    const decided = decide(model, history, { engine, failedIsEvidence }, budget);
    if (decided.isVacuous) return vacuousResult(decided.operations);
    // A user's own model may be inconsistent, so its violations are reported only once proven.
    if (decided.violations.length > 0 && model.isOwn !== true) found(unexplained(decided));
    return explain(engine, input, decided, limits, counterexamples);
  } catch (thrown) {
    if (!(thrown instanceof BudgetEnded)) throw thrown;
    return unread(entryCount(history));
  }
}

/** Returns the preliminary result, before counterexamples are computed. */
function unexplained(decided: Decided): CheckResult {
  const { parts, violations } = decided;
  // The earliest violation. Its `partIndex` is the index of its object in `parts`.
  const { partIndex } = violations.reduce((a, b) => (entryOf(b) < entryOf(a) ? b : a));
  const summary = `${onKey(parts[partIndex]!.key)}no order of the operations explains all results`;
  const finding = {
    type: 'not-linearizable',
    title: unclassified,
    kind: 'safety',
    summary,
    entries: [],
  } as const;
  return violatedResult(decided, violations.length, [finding]);
}

/**
 * Builds the final result. A violation counts only if its finding is of the kind `safety`; one that
 * could not be confirmed is a note, and leaves the verdict unknown.
 */
function explain(
  engine: EngineName,
  { history, isSummaryOnly = false }: CheckInput,
  decided: Decided,
  limits: Omit<SearchLimits, 'stepsMax'>,
  counterexamples: boolean,
): CheckResult {
  const { parts, violations, refuted } = decided;
  const findings = violationFindings(engine, parts, violations, limits, counterexamples);
  const proven = findings.filter(({ kind }) => kind === 'safety');
  if (proven.length > 0) {
    const unconfirmedCount = findings.length - proven.length;
    const count = violations.length - unconfirmedCount;
    if (!counterexamples) return violatedResult(decided, count, proven);
    const search = {
      engine: engines[engine],
      limits,
      explain: explainer(engine, parts, limits, true),
    };
    const all = findingsOfEveryKind(history, decided, proven, search, isSummaryOnly);
    const isCutShort =
      performance.now() > limits.deadlineMs ||
      decided.undecided.some(({ outcome }) => outcome.by !== 'steps');
    return violatedResult(decided, count, isCutShort ? [...all, unfinishedNote()] : all);
  }
  // No violation is proven. `refuted` has the objects for which an engine returned an invalid
  // order.
  const notes = [...findings, ...refuted.map((part) => refutation(engine, part))];
  const disputes = notes.filter(({ type }) => type === 'engines-disagree');
  if (disputes.length > 0) return disputed(decided, disputes);
  if (notes.length > 0) return unproven(decided, notes);
  return decided.undecided.length > 0 ? undecided(decided) : linearizableResult(decided);
}
