/**
 * The `delivery` checker, for queues whose consumers receive a message and then acknowledge it.
 *
 * A queue owes a message from its enqueue until a consumer has it, and again if that consumer's
 * acknowledgement fails. A `receive` removes nothing, so one that got no response excuses no loss.
 * It may hide a message for a while, though, so the loss counts only once the queue has been
 * empty for the time that a redelivery may take.
 */
import { firstWhere } from '../../src/core/data/sorted.ts';
import type { Finding } from '../../src/core/findings/verdict.ts';
import type { Operation } from '../../src/core/history/operation.ts';
import { deliveries, type Delivery } from '../../src/core/model/promises.ts';
import { durationText } from '../../src/core/text/duration.ts';
import { grouped } from '../../src/core/text/numbers.ts';
import { nsPerMs } from '../../src/core/time.ts';
import type { Claim, ClaimJudgement } from '../claims/definition.ts';
import { violation } from '../claims/findings.ts';
import {
  enumOption,
  numberOption,
  readCheckerOptions,
  type RawCheckerOptions,
} from '../claims/options.ts';
import { counted, truncatedJson } from '../claims/shown.ts';

export const defaultRedeliveryMs = 60_000;

interface Rules {
  readonly guarantee: Delivery;
  readonly redeliveryMs: number;
}

interface Message {
  readonly element: unknown;
  readonly enqueue: Operation | undefined;
  readonly receipts: readonly Operation[];
  readonly acknowledgements: readonly Operation[];
}

export function deliveryFrom(options: RawCheckerOptions): Claim {
  const { guarantee = 'at-least-once', redeliveryMs = defaultRedeliveryMs } = readCheckerOptions(
    'delivery',
    options,
    {
      guarantee: enumOption(deliveries),
      redeliveryMs: numberOption,
    },
  );
  return {
    name: 'delivery',
    description: `messages that are received and acknowledged are delivered ${guarantee.replaceAll('-', ' ')}`,
    reads: ['enqueue', 'receive', 'acknowledge'],
    objects: 'by-key',
    judge: (operations) => judge(operations, { guarantee, redeliveryMs }),
    held: ({ messagesReceived = 0, messagesRedelivered = 0 }) =>
      `${counted(messagesReceived, 'message')} received, ${grouped(messagesRedelivered)} of them again`,
    violated: { 'lost-message': (count) => `${counted(count, 'message')} were lost` },
  };
}

function judge(
  operations: readonly Operation[],
  { guarantee, redeliveryMs }: Rules,
): ClaimJudgement {
  const messages = messagesIn(operations);
  const owed = guarantee === 'at-most-once' ? [] : messages.filter(isOwed);
  const receives = operations.filter(({ f }) => f === 'receive');
  const empties = receives.filter(isEmpty);
  const waits = emptyRunsIn(receives).filter((run) => lastsFor(run[0]!, run.at(-1)!, redeliveryMs));
  const losses = owed.flatMap((message) => lossOf(message, empties, waits, redeliveryMs) ?? []);
  const received = messages.filter(({ receipts }) => receipts.length > 0);
  return {
    findings: [
      ...losses,
      ...received.flatMap(
        (message) => inventionOf(message) ?? duplicateOf(message, guarantee) ?? [],
      ),
    ],
    figures: {
      messagesReceived: received.length,
      messagesRedelivered: received.filter(({ receipts }) => receipts.length > 1).length,
    },
    ...(received.length === 0 && { vacuous: 'no message was received' }),
    ...(losses.length < owed.length && {
      undecided: 'a message was missing when the run ended, and may still come',
    }),
  };
}

function messagesIn(operations: readonly Operation[]): Message[] {
  const withElement = operations.filter(
    (each) => each.f !== 'receive' || (each.outcome === 'ok' && !isEmpty(each)),
  );
  const byElement = Map.groupBy(withElement, ({ f, input, output }) =>
    f === 'receive' ? output : input,
  );
  return Array.from(byElement, ([element, same]) => ({
    element,
    enqueue: same.find(({ f }) => f === 'enqueue'),
    receipts: same.filter(({ f }) => f === 'receive'),
    acknowledgements: same.filter(({ f }) => f === 'acknowledge'),
  }));
}

const isEmpty = ({ outcome, output }: Operation): boolean => outcome === 'ok' && output === null;

const isOwed = ({ enqueue, receipts, acknowledgements }: Message): boolean =>
  enqueue?.outcome === 'ok' &&
  acknowledgements.filter(({ outcome }) => outcome === 'fail').length >= receipts.length;

/** Runs of empty receives. A receive without a response ends one, as it may hide a message. */
function emptyRunsIn(receives: readonly Operation[]): Operation[][] {
  const runs: Operation[][] = [[]];
  for (const receive of receives) {
    if (receive.outcome === 'info') runs.push([]);
    else if (isEmpty(receive)) runs.at(-1)!.push(receive);
  }
  return runs.filter((run) => run.length > 0);
}

const lastsFor = (first: Operation, last: Operation, durationMs: number): boolean =>
  last.callNs - first.returnNs >= durationMs * nsPerMs;

const firstAfter = (receives: readonly Operation[], index: number): Operation | undefined =>
  receives[firstWhere(0, receives.length, (position) => receives[position]!.invokeIndex > index)];

/** `waits` are the runs of empty receives that are long enough for a redelivery. */
function lossOf(
  { element, enqueue, acknowledgements }: Message,
  empties: readonly Operation[],
  waits: readonly (readonly Operation[])[],
  redeliveryMs: number,
): Finding | undefined {
  const owedFrom = Math.max(
    ...[enqueue!, ...acknowledgements].map(({ completeIndex }) => completeIndex!),
  );
  const [first, last] =
    waits
      .map((run) => [firstAfter(run, owedFrom), run.at(-1)!] as const)
      .find(([from, to]) => from !== undefined && lastsFor(from, to, redeliveryMs)) ?? [];
  if (!first || !last) return undefined;
  const what =
    acknowledgements.length === 0
      ? 'was never delivered'
      : 'was not acknowledged, and never delivered again';
  const summary = `message ${truncatedJson(element)} ${what}, although the queue stayed empty for ${durationText(last.callNs - first.returnNs)}`;
  return violation('lost-message', summary, [
    firstAfter(empties, owedFrom)!,
    enqueue!,
    ...acknowledgements,
  ]);
}

function inventionOf({ element, enqueue, receipts: [first] }: Message): Finding | undefined {
  if (enqueue && enqueue.outcome !== 'fail' && enqueue.invokeIndex < first!.completeIndex!)
    return undefined;
  const why = enqueue?.outcome === 'fail' ? 'its enqueue failed' : 'it had not been enqueued';
  return violation(
    'unexpected-element',
    `message ${truncatedJson(element)} was delivered, although ${why}`,
    enqueue ? [first!, enqueue] : [first!],
  );
}

/** Exactly once, a message may come again until an acknowledgement of it has succeeded. */
function duplicateOf(
  { element, receipts, acknowledgements }: Message,
  guarantee: Delivery,
): Finding | undefined {
  if (guarantee === 'at-least-once' || receipts.length < 2) return undefined;
  const what = `message ${truncatedJson(element)} was delivered again`;
  if (guarantee === 'at-most-once') return violation('duplicated-element', what, receipts);
  const settled = acknowledgements.find(({ outcome }) => outcome === 'ok');
  const again = settled && receipts.find(({ invokeIndex }) => invokeIndex > settled.completeIndex!);
  return (
    again && violation('duplicated-element', `${what} after its acknowledgement`, [again, settled])
  );
}
