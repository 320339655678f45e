/** `reads`: how old a read may be. */
import { staleReadTitle, titleOf } from '../findings/finding-title.ts';
import type { Finding } from '../findings/verdict.ts';
import { readLevels, type Reads } from '../model/promises.ts';
import type { CheckerSpec } from '../seams/checker.ts';
import type { PromiseDefinition } from './definition.ts';
import { mayBeByDesign, showsLosses } from './losses.ts';
import { hasOnly, isAmong } from './values.ts';

/** The steps that wait until a bound has passed, and then read what was written before. */
export const boundSteps = { cutOff: 'cut-off-reads', connected: 'late-reads' } as const;

const checkers = [
  'linearizable',
  'fresh-reads',
  'set-full',
  'counter',
  'session-guarantees',
  'causal',
  'converged',
];

/** Any stale read can cause these, so only `'linearizable'` rules them out. */
const sessionAnomalies = new Set([
  'read-your-writes',
  'monotonic-reads',
  'writes-follow-reads',
  'causally-stale-read',
]);

export const reads: PromiseDefinition<Reads> = {
  what: 'A read is [no older than this](docs/guides/your-own-system.md#reads)',
  values: "`'linearizable'`, `'read-after-write'`, `{ staleMsMax: 500 }`, `'eventual'`",
  assumed:
    "`'linearizable'`; `'read-after-write'` in the workload `counter`; `'eventual'` with the stock clients for Redis, NATS, Kafka and SQL",
  needs:
    'the workload `register`, `set` or `counter`, and for `staleMsMax`, a step that outlasts the bound',
  untested: 'no step that could break it was completed',

  expected: `${readLevels.join(', ')} or { staleMsMax: 500 }`,
  words: readLevels,
  accepts: (value) => isAmong(readLevels, value) || hasOnly('staleMsMax', value),
  samples: [...readLevels, { staleMsMax: 4000 }],

  optionsOf: (value) => ({
    'stale-ms-max': optionOf(value),
    ...(value !== 'linearizable' && { guarantees: 'monotonic-writes', 'keeps-writes': 'true' }),
  }),
  fromOptions: (options) => readsOfOption(options['stale-ms-max']),
  checkers,
  isJudgedBy: (workload, value) =>
    workload.checks.some((check) => optionCheckedBy(check) === optionOf(value)) &&
    // Nodes also agree if none of them ever shows a write.
    (value !== 'eventual' || showsLosses(workload)),

  isTestedBy: ({ kind }, value) =>
    typeof value === 'object' ? isAmong(Object.values(boundSteps), kind) : kind !== 'calm',

  isBrokenBy: ({ checker, finding }, value) =>
    checkers.includes(checker) && (value === 'linearizable' || !sessionAnomalies.has(finding.type)),
  isDoubtedBy: ({ checker, finding }) =>
    [...checkers, 'lost-commits'].includes(checker) && !sessionAnomalies.has(finding.type),
  weakerFor: (violation, value) =>
    value !== 'eventual' &&
    isStaleRead(violation.finding) &&
    !violation.isLoss &&
    mayBeByDesign(violation)
      ? 'eventual'
      : undefined,
};

export const isStaleRead = (finding: Finding): boolean =>
  titleOf(finding) === staleReadTitle || ['stale-read', 'counter-too-low'].includes(finding.type);

/** The value of the workloads' option `stale-ms-max`. */
function optionOf(value: Reads): string {
  if (typeof value === 'object') return String(value.staleMsMax);
  return { linearizable: '0', 'read-after-write': value, eventual: 'unlimited' }[value];
}

/** Undefined if the option is absent or invalid. */
export function readsOfOption(option: string | undefined): Reads | undefined {
  if (option === 'unlimited') return 'eventual';
  if (option === 'read-after-write') return option;
  const staleMsMax = option?.trim() === '' ? NaN : Number(option);
  if (staleMsMax === 0) return 'linearizable';
  return Number.isFinite(staleMsMax) && staleMsMax > 0 ? { staleMsMax } : undefined;
}

/** The value of `stale-ms-max` to which a check holds the reads. */
function optionCheckedBy({ checker, options = {} }: CheckerSpec): string | undefined {
  const { staleMsMax, staleReads, staleIsViolation, acknowledgedOnly, monotonic } = options;
  if (checker === 'converged') return 'unlimited';
  if (checker === 'linearizable') return staleReads === true ? undefined : '0';
  const isLimited =
    checker === 'fresh-reads' ||
    (checker === 'set-full' && staleIsViolation === true) ||
    (checker === 'counter' && options['eventual'] !== true);
  if (!isLimited) return undefined;
  if (typeof staleMsMax === 'number' && staleMsMax > 0) return String(staleMsMax);
  const ordersReads = checker === 'set-full' ? acknowledgedOnly !== true : monotonic === true;
  return ordersReads ? '0' : 'read-after-write';
}
