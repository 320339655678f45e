/** `isolation`: the level that transactions keep. */
import type { PromiseDefinition } from './definition.ts';

const withOrders = (level: string): string[] => [
  level,
  `strong-session-${level}`,
  level === 'serializable' ? 'strict-serializable' : `strong-${level}`,
];

/** Those that a history can be proved to satisfy: `decidedLevels` of the checkers. */
const levels = [
  ...withOrders('read-uncommitted'),
  ...withOrders('read-committed'),
  'consistent-view',
  'repeatable-read',
  ...withOrders('snapshot-isolation'),
  ...withOrders('serializable'),
];

const checkers = ['list-append', 'rw-register', 'weak-isolation', 'bank', 'scans', 'long-fork'];

/**
 * The levels that a workload can tell from the next weaker ones. `append` can do so for all. `bank`
 * cannot for `serializable`, for example, because write skew changes no total.
 */
const levelsOfWorkloads: Readonly<Record<string, readonly string[]>> = {
  'write-read': levels,
  'write-skew': levels,
  'long-fork': levels,
  bank: levels,
  scan: levels,
};

const commonLevels = ['serializable', 'snapshot-isolation', 'repeatable-read', 'read-committed'];

export const isolation: PromiseDefinition<string> = {
  what: 'Transactions keep this isolation level',
  values: "a level, such as `'snapshot-isolation'`",
  assumed:
    "`'strict-serializable'`, or what the [SQL client](docs/guides/drivers.md#isolation) assumes",
  needs: 'a workload of transactions that shows its anomalies, such as `append`',

  expected: "a level such as 'serializable'",
  words: levels,
  // The option `consistency` also takes other levels, and other names.
  accepts: (value) => typeof value === 'string' && value !== '',
  samples: levels,

  optionsOf: (value) => ({ consistency: value }),
  fromOptions: (options) => options['consistency'],
  checkers,
  isJudgedBy: ({ name, checks }, value) =>
    checks.some(({ checker }) => checkers.includes(checker)) &&
    (!Object.hasOwn(levelsOfWorkloads, name) || levelsOfWorkloads[name]!.includes(value)),
  isTestedBy: ({ kind }) => kind !== 'calm',

  isBrokenBy: ({ checker }) => checkers.includes(checker),
  isDoubtedBy: ({ checker }) => checkers.includes(checker),
  weakerFor({ checks, isLoss }) {
    const broken = checks.flatMap((check) =>
      check.isolation ? [...check.isolation.not, ...check.isolation.alsoNot] : [],
    );
    if (isLoss || broken.length === 0) return undefined;
    return commonLevels.find((level) => !broken.includes(level));
  },
};
