/** `delivery`: how often a queue delivers each message. */
import { deliveries, type Delivery } from '../model/promises.ts';
import type { CheckerSpec } from '../seams/checker.ts';
import type { PromiseDefinition } from './definition.ts';
import { mayBeByDesign } from './losses.ts';
import { isAmong } from './values.ts';

const checkers = ['delivery', 'total-queue'];

export const delivery: PromiseDefinition<Delivery> = {
  what: 'A [queue](docs/guides/drivers.md#queues) delivers each message this often',
  values: "`'at-most-once'`, `'at-least-once'`, `'exactly-once'`",
  assumed: "`'at-least-once'` in the workload `delivery`, and `'exactly-once'` in `queue`",
  needs: 'the workload `delivery` or `queue`',

  expected: `one of ${deliveries.join(', ')}`,
  words: deliveries,
  accepts: (value) => isAmong(deliveries, value),
  samples: deliveries,

  optionsOf: (value) => ({ delivery: value }),
  fromOptions: (options) => deliveries.find((each) => each === options['delivery']),
  checkers,
  isJudgedBy: ({ checks }, value) => checks.some((check) => guaranteeOf(check) === value),
  isTestedBy: ({ kind }) => kind !== 'calm',

  isBrokenBy: ({ checker }) => checkers.includes(checker),
  isDoubtedBy: ({ checker }) => checkers.includes(checker),
  weakerFor(violation, value) {
    if (violation.isLoss) return mayBeByDesign(violation) ? 'at-most-once' : undefined;
    const isRepeated = violation.finding.type === 'duplicated-element' && value === 'exactly-once';
    return isRepeated ? 'at-least-once' : undefined;
  },
};

function guaranteeOf({ checker, options = {} }: CheckerSpec): unknown {
  if (checker === 'delivery') return options['guarantee'] ?? 'at-least-once';
  if (checker !== 'total-queue') return undefined;
  const mayLose = options['mayLose'] === true;
  if (options['duplicatesAreViolations'] === true) return mayLose ? 'at-most-once' : 'exactly-once';
  return mayLose ? undefined : 'at-least-once';
}
