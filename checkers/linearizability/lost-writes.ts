/** Gives the violations that are lost writes (`../lost-writes`) their title and counterexample. */
import { lostWrite } from '../../src/core/findings/finding-title.ts';
import { unfinishedNote } from '../../src/core/findings/unfinished-check.ts';
import type { Finding } from '../../src/core/findings/verdict.ts';
import type { HistoryEntries } from '../../src/core/history/entry-columns.ts';
import { invokedAt } from '../lost-writes/accesses.ts';
import { lostWriteFinding } from '../lost-writes/finding.ts';
import {
  firstLossOfEachStep,
  type LostWrite,
  lostWritesIn,
  type StoredType,
} from '../lost-writes/lost-writes.ts';
import { registerVisibility, unknownVisibility } from '../lost-writes/visibility.ts';
import { BudgetEnded, type Meter } from '../meter.ts';
import { proofOf } from './anomalies.ts';
import type { Decided } from './decide.ts';
import type { ExplainViolation } from './findings.ts';
import type { Model } from './model.ts';
import { modelCallOf, type Problem } from './problem.ts';
import { kept, relax } from './relax.ts';

export interface RegisterLosses {
  readonly findings: readonly Finding[];
  /** The invocation indexes of the reads that the losses explain. */
  readonly reads: ReadonlySet<number>;
}

export function registerLosses(
  history: HistoryEntries,
  { parts, violations }: Decided,
  explain: ExplainViolation,
  meter: Meter,
): RegisterLosses {
  const { model } = violations[0]!.problem;
  const none: RegisterLosses = { findings: [], reads: new Set() };
  if (model.isOwn === true || !['register', 'cas-register', 'kv'].includes(model.name)) return none;
  let losses: LostWrite[];
  try {
    losses = lostWritesIn(history, storedTypeOf(model), meter);
  } catch (thrown) {
    if (!(thrown instanceof BudgetEnded)) throw thrown;
    return { ...none, findings: [unfinishedNote()] };
  }
  if (losses.length === 0) return none;
  const toFinding = (loss: LostWrite): Finding => {
    const partIndex = parts.findIndex(({ key }) => key === loss.write.key);
    const problem = proofOfLoss(parts[partIndex]!.problem(), loss);
    const furthestEvent = problem.events.length - 1;
    const { details, entries } = explain({ partIndex, problem, furthestEvent }, new Set());
    const finding = lostWriteFinding(loss, losses.length);
    const evidence = [...new Set([...finding.entries, ...entries])];
    return { ...finding, type: 'not-linearizable', title: lostWrite, entries: evidence, details };
  };
  return {
    findings: firstLossOfEachStep(losses, history).map(toFinding),
    reads: new Set(losses.flatMap(({ misses }) => misses.map(invokedAt))),
  };
}

function storedTypeOf(model: Model): StoredType {
  // An append has no declared effect, and may store any value.
  const anyValue = Symbol('any value');
  return {
    accessesOf(operation) {
      const { key } = operation;
      const call = modelCallOf(model, operation, false);
      if (call === undefined) return [];
      const effect = model.effect!(call) ?? { leaves: anyValue };
      return 'leaves' in effect
        ? [{ kind: 'write', key, value: effect.leaves }]
        : [{ kind: 'read', key, value: effect.needs }];
    },
    visibilityOf: (key) =>
      key.writes.some(({ value }) => value === anyValue)
        ? unknownVisibility
        : registerVisibility(key, model.initial),
  };
}

/** Weakens the problem to the loss, so that earlier violations of the key cannot mask it. */
function proofOfLoss(problem: Problem, { read, write }: LostWrite): Problem {
  const { operations, events, effects } = problem;
  const operation = operations.findIndex(({ invokeIndex }) => invokeIndex === invokedAt(read));
  const witness = operations.findIndex(({ invokeIndex }) => invokeIndex === invokedAt(write));
  const retention = proofOf(problem, { operation, witness, event: events.indexOf(~operation) });
  // If the write of the old value had not returned, its first read shows that it came first.
  const firstRead = events.find(
    (event) => event < 0 && effects!.needs[~event] === effects!.needs[operation],
  )!;
  if (operations[~firstRead]!.completeIndex! < invokedAt(write)) retention[~firstRead] = kept;
  return relax(problem, retention).problem;
}
