/**
 * The `total-queue` checker: every acknowledged element is dequeued, and every dequeued element was
 * enqueued. The order is not checked.
 *
 * An element that was never dequeued is lost only if the queue was later seen empty, by a drain or
 * by a dequeue that found nothing; until then it may still be in the queue. Nor is it lost if a
 * dequeue of unknown outcome may have removed it by then.
 */
import { grouped } from '../../src/core/text/numbers.ts';
import type { Operation } from '../../src/core/history/operation.ts';
import type { Finding } from '../../src/core/findings/verdict.ts';
import type { Claim, ClaimJudgement } from '../claims/definition.ts';
import { beganAfter, note, violation } from '../claims/findings.ts';
import { type RawCheckerOptions, readCheckerOptions, booleanOption } from '../claims/options.ts';
import { counted, share, shownList } from '../claims/shown.ts';
import { atom, describeAtom } from '../linearizability/models/values.ts';
import { elementsIn, type QueueElement, operationsFindingEmpty } from './elements.ts';
import { type Missing, missingFrom } from './losses.ts';

/** `duplicatesAreViolations`: an element may be dequeued only as often as it was enqueued. */
export function totalQueueFrom(options: RawCheckerOptions): Claim {
  const { duplicatesAreViolations = false, mayLose = false } = readCheckerOptions(
    'total-queue',
    options,
    {
      duplicatesAreViolations: booleanOption,
      mayLose: booleanOption,
    },
  );
  return {
    name: 'total-queue',
    description: duplicatesAreViolations
      ? 'every acknowledged enqueue is dequeued exactly once'
      : 'every acknowledged enqueue is dequeued at least once',
    reads: ['enqueue', 'dequeue', 'drain'],
    objects: 'by-key',
    judge: (operations) => judge(operations, duplicatesAreViolations, mayLose),
    held: ({ elementsAcknowledged = 0, elementsTaken = 0, elementsPerhapsTaken = 0 }) =>
      [
        `${counted(elementsAcknowledged, 'acknowledged element')}, ${grouped(elementsTaken)} dequeued`,
        ...(elementsPerhapsTaken > 0
          ? [`${elementsPerhapsTaken} possibly dequeued, in responses that were lost`]
          : []),
      ].join(', '),
  };
}

function judge(
  operations: readonly Operation[],
  duplicatesAreViolations: boolean,
  mayLose: boolean,
): ClaimJudgement {
  const elements = [...elementsIn(operations).values()];
  const missing = missingFrom(operations, elements);
  const isLoss = missing !== undefined && missing.lost > 0;
  const duplicated = elements.flatMap((each) => duplicationOf(each) ?? []);
  const makeFinding = duplicatesAreViolations ? violation : note;
  const count = elements.filter(({ acknowledged }) => acknowledged.length > 0).length;
  return {
    findings: [
      ...(isLoss && !mayLose ? [lostFinding(missing, count)] : []),
      ...elements
        .filter(({ taken, put }) => taken.length > 0 && !wasPut(taken, put))
        .map(unexpected),
      ...duplicated.map(({ summary, evidence }) =>
        makeFinding('duplicated-element', summary, evidence),
      ),
    ],
    figures: {
      elementsAcknowledged: count,
      elementsTaken: elements.filter(({ taken }) => taken.length > 0).length,
      elementsLost: isLoss ? missing.lost : 0,
      elementsPerhapsTaken: isLoss ? 0 : (missing?.enqueues.length ?? 0),
      elementsDuplicated: duplicated.length,
    },
    ...vacuityOf(elements, operationsFindingEmpty(operations).at(-1)),
  };
}

function vacuityOf(
  elements: readonly QueueElement[],
  empty: Operation | undefined,
): Pick<ClaimJudgement, 'vacuous'> {
  if (!elements.some(({ acknowledged }) => acknowledged.length > 0))
    return { vacuous: 'no enqueue was acknowledged' };
  const undelivered = elements.filter(
    ({ acknowledged, taken }) => acknowledged.length > taken.length,
  );
  const wasSeenEmptyAfter = undelivered.every(({ acknowledged }) =>
    acknowledged.every((each) => empty !== undefined && each.completeIndex! < empty.invokeIndex),
  );
  if (!wasSeenEmptyAfter)
    return {
      vacuous:
        'the queue was not seen empty after the last enqueues, so the missing elements may still be in it',
    };
  return elements.some(({ taken }) => taken.length > 0)
    ? {}
    : { vacuous: 'no dequeue returned an element' };
}

/** Whether some enqueue began before every operation that returned the element had ended. */
const wasPut = (taken: readonly Operation[], put: readonly Operation[]): boolean =>
  put.some((enqueue) => taken.every(({ completeIndex }) => enqueue.invokeIndex < completeIndex!));

/**
 * Reports the lost elements. It names all missing ones, and says "at least" if dequeues of unknown
 * outcome may have removed some of them, because it is unknown which.
 */
function lostFinding({ empty, enqueues, lost }: Missing, acknowledged: number): Finding {
  // Each element's first enqueue. The list is reversed because a Map keeps the last value of a key.
  const firsts = new Map(enqueues.toReversed().map((each) => [atom(each.input), each]));
  const are = lost === 1 ? 'is' : 'are';
  const atLeast = lost === firsts.size ? '' : 'at least ';
  const evidence = [...firsts.values()].toReversed();
  const names = shownList(evidence.map(({ input }) => input));
  return violation(
    'lost-element',
    `${atLeast}${share(lost, acknowledged, 'acknowledged element')} ${are} lost: no dequeue returned ${names}, and the queue was seen empty`,
    [empty, ...evidence],
  );
}

function unexpected({ element, taken, put, failed }: QueueElement): Finding {
  const why =
    put.length > 0 || beganAfter(failed, taken[0]!)
      ? 'before it was enqueued'
      : failed.length > 0
        ? 'although its enqueue failed'
        : 'but was never enqueued';
  const name = describeAtom(element);
  return violation('unexpected-element', `element ${name} was dequeued ${why}`, [
    ...taken,
    ...put,
    ...failed,
  ]);
}

/**
 * Describes the first moment at which the element had been returned more often than enqueues of it
 * had begun. Returns undefined if there was none.
 */
function duplicationOf({ element, taken, put }: QueueElement) {
  const takes = taken.toSorted((a, b) => a.completeIndex! - b.completeIndex!);
  // The i-th return needs an i-th enqueue that began before it. `unexpected` covers the first.
  const surplusIndex = takes.findIndex(
    ({ completeIndex }, i) => i > 0 && !(put[i] && put[i].invokeIndex < completeIndex!),
  );
  if (put.length === 0 || surplusIndex < 0) return undefined;
  const putsUntil = put.filter(
    ({ invokeIndex }) => invokeIndex < takes[surplusIndex]!.completeIndex!,
  );
  const summary = `element ${describeAtom(element)} had been dequeued ${surplusIndex + 1} times when it had been enqueued ${putsUntil.length} times at most`;
  return { summary, evidence: [...takes, ...put] };
}
