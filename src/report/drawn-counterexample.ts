/**
 * Converts the details of a `not-linearizable` finding into the form that the page draws. Lists are
 * bounded, and omitted items are counted.
 *
 * The `blocked` operation is the one that no order can explain. A partial is an order of operations
 * that is legal until it gets stuck. The finding names operations by the history index of their
 * invocation, and the drawn form by `place`, an index into its own `operations`.
 */
import type {
  CounterexampleOperation,
  LinearizabilityCounterexample,
  PartialLinearization,
} from '../core/findings/counterexample.ts';
import type { Finding } from '../core/findings/verdict.ts';
import { counterexampleIn } from './details-schema.ts';
import type { DrawnCounterexample, DrawnOperation, DrawnPartial } from './evidence-model.ts';
import type { ShownOperations } from './shown-operations.ts';
import { textOfLine } from './text-table.ts';

const operationsMax = 300;
const partialsMax = 30;

export function counterexampleOf(finding: Finding): LinearizabilityCounterexample | undefined {
  const { type, details } = finding;
  return type === 'not-linearizable' ? counterexampleIn(details) : undefined;
}

/** If there are too many operations, keeps a window that includes the blocked one. */
export function drawnCounterexample(
  counterexample: LinearizabilityCounterexample,
  shown: ShownOperations,
): DrawnCounterexample {
  const { model, key, operations, initial, partials, blocked, smallest } = counterexample;
  const blockedIndex = operations.findIndex((operation) => operation.invokeIndex === blocked);
  const from = Math.max(
    0,
    Math.min(blockedIndex - operationsMax + 1, operations.length - operationsMax),
  );
  const kept = operations.slice(from, from + operationsMax);
  const indexByInvocation = new Map(kept.map((operation, i) => [operation.invokeIndex, i]));
  return {
    model: textOfLine(model, 80),
    key: key === undefined ? undefined : textOfLine(String(key), 80),
    operations: kept.map((operation) => drawnOperation(operation, shown)),
    initial: initial === undefined ? undefined : textOfLine(initial, 160),
    partials: partials
      .map(({ order, states, stuck = [{ invokeIndex: blocked, why: unexplained }] }) => ({
        order,
        states,
        stuck,
      }))
      .filter(({ stuck }) => indexByInvocation.has(stuck[0]!.invokeIndex))
      .slice(0, partialsMax)
      .map((partial) => drawnPartial(partial, indexByInvocation)),
    exhaustive: counterexample.exhaustive !== false,
    blocked: indexByInvocation.get(blocked) ?? -1,
    smallest,
    operationsLeftOut: operations.length - kept.length,
  };
}

/**
 * Converts one operation. It prefers the times from the report's history, because those are made up
 * if the history file had none. `placeOf` gives an index into `shown`, the report's operations.
 */
function drawnOperation(
  {
    invokeIndex,
    process,
    callNs,
    returnNs,
    outcome,
    description,
    supporting,
  }: CounterexampleOperation,
  { shown, indexOfEntry }: ShownOperations,
): DrawnOperation {
  const operation = indexOfEntry(invokeIndex) ?? -1;
  const inReport = shown[operation];
  return {
    operation,
    process: textOfLine(String(process), 40),
    callNs: inReport?.callNs ?? callNs,
    returnNs: returnNs === undefined ? undefined : (inReport?.endNs ?? returnNs),
    outcome,
    description: textOfLine(description, 160),
    supporting: supporting === true,
  };
}

/** The reason shown for a stuck operation in verdicts of dsp 0.1, which include none. */
const unexplained = 'cannot take effect here';

function drawnPartial(
  { order, states, stuck }: Required<PartialLinearization>,
  indexByInvocation: ReadonlyMap<number, number>,
): DrawnPartial {
  return {
    steps: order.flatMap((invokeIndex, i) => {
      const place = indexByInvocation.get(invokeIndex);
      const state = textOfLine(states[i] ?? '?', 160);
      return place === undefined ? [] : [{ number: i + 1, place, state }];
    }),
    stuck: stuck.flatMap(({ invokeIndex, why }) => {
      const place = indexByInvocation.get(invokeIndex);
      return place === undefined ? [] : [{ place, why: textOfLine(why, 400) }];
    }),
  };
}
