/**
 * The `set` checker: the last read has every element whose add was acknowledged before it, and only
 * elements that a client tried to add.
 *
 * A single read decides, so it must come after the adds, without faults. `set-full` checks the
 * elements over time.
 */
import type { Operation } from '../../src/core/history/operation.ts';
import type { Finding } from '../../src/core/findings/verdict.ts';
import type { Claim, ClaimJudgement } from '../claims/definition.ts';
import type { HistoryEnding } from '../claims/ending.ts';
import type { Meter } from '../meter.ts';
import { violation } from '../claims/findings.ts';
import { counted, share, whoAndWhen } from '../claims/shown.ts';
import { describeAtom } from '../linearizability/models/values.ts';
import {
  type Element,
  setElementsOf,
  setReadsOf,
  type SetRead,
  neverAddedElements,
} from './elements.ts';

export const set: Claim = {
  name: 'set',
  description:
    'the last read has every element that was acknowledged before it, and none that was never added',
  reads: ['add', 'read'],
  objects: 'by-key',
  judge,
  held: ({ elementsAcknowledged = 0, elementsRecovered = 0 }) =>
    `the last read has all of ${counted(elementsAcknowledged, 'acknowledged element')}, and ${elementsRecovered} of unknown adds`,
  violated: {
    'lost-element': (count, { elementsAcknowledged = 0 }) =>
      `${share(count, elementsAcknowledged, 'acknowledged element')} are lost`,
  },
};

function judge(
  operations: readonly Operation[],
  _meter: Meter,
  ending: HistoryEnding,
): ClaimJudgement {
  const elements = setElementsOf(operations);
  const last = setReadsOf(operations, ending).at(-1);
  const figures = { elementsAttempted: elements.size };
  if (last === undefined) return { findings: [], figures, vacuous: 'no read succeeded' };
  const expected = [...elements.values()].filter((each) => mustBeIn(each, last));
  const lost = expected.filter(({ element }) => !last.elements.has(element));
  // Elements that are in the set although the outcome of their add is unknown.
  const recovered = [...elements.values()].filter(
    ({ element, added, acknowledged }) =>
      added !== undefined && acknowledged === undefined && last.elements.has(element),
  );
  const isTested =
    expected.length > 0 || last.elements.values().some((each) => elements.get(each)?.acknowledged);
  return {
    findings: [
      ...lost.map((each) => lostFinding(each, last)),
      ...neverAddedElements([last], elements),
    ],
    figures: {
      ...figures,
      elementsAcknowledged: expected.length,
      elementsLost: lost.length,
      elementsRecovered: recovered.length,
    },
    ...(isTested ? {} : { vacuous: 'no add was acknowledged before the last read' }),
  };
}

const mustBeIn = ({ acknowledged }: Element, { operation }: SetRead): boolean =>
  acknowledged !== undefined && acknowledged.completeIndex! < operation.invokeIndex;

const lostFinding = ({ element, acknowledged }: Element, { operation }: SetRead): Finding =>
  violation(
    'lost-element',
    `element ${describeAtom(element)}, added by ${whoAndWhen(acknowledged!)}, is not in the last read`,
    [operation, acknowledged!],
  );
