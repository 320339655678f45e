/** What the promises about acknowledged writes share: which checks and faults concern a loss. */
import { isLostWrite } from '../findings/finding-title.ts';
import { missingAppendOf } from '../findings/isolation.ts';
import type { CheckResult, Finding } from '../findings/verdict.ts';
import type { Promises } from '../model/promises.ts';
import type { CheckerSpec } from '../seams/checker.ts';
import { whyUndecided } from './checks.ts';
import type { JudgingWorkload, Violation } from './definition.ts';

const lossTypes = new Set(['lost-element', 'lost-record', 'lost-value', 'lost-message']);

export const isLoss = (finding: Finding): boolean =>
  isLostWrite(finding) ||
  lossTypes.has(finding.type) ||
  missingAppendOf(finding)?.anomaly === 'lost';

/** The families of faults after which a node depends on what it has stored. */
export const isCrash = (family: string): boolean =>
  ['power-loss', 'kill', 'restart', 'failed-write'].includes(family);

/** The families of faults in which a running node may be replaced. */
export const isSeparation = (family: string): boolean =>
  ['partition', 'pause', 'bad-link', 'hung-disk'].includes(family);

/**
 * Whether the violation may be what the system does by design. After a crash, a wrong clock or a
 * damaged disk it may as well be lost data that looks like a stale read or a weak isolation level.
 */
export const mayBeByDesign = ({ families }: Violation): boolean =>
  families.every((family) => isSeparation(family) || family === 'slow-disk');

type Options = NonNullable<CheckerSpec['options']>;
const always = (): boolean => true;

/** The checkers that fail if acknowledged writes vanish, and the options with which they do. */
const checkersOfLosses: Readonly<Record<string, (options: Options) => boolean>> = {
  // Slots are decided in bursts, so a crash may meet no recent decision.
  linearizable: ({ model }) => model !== 'decree',
  'lost-commits': always,
  'set-full': always,
  counter: always,
  'unique-ids': always,
  'total-queue': ({ mayLose }) => mayLose !== true,
  delivery: ({ guarantee }) => guarantee !== 'at-most-once',
  log: always,
  watch: always,
  revisions: always,
  'list-append': ({ consistency = 'strict-serializable' }) => consistency === 'strict-serializable',
  'rw-register': ({ consistency = 'strict-serializable' }) => consistency === 'strict-serializable',
  scans: always,
  'external-times': always,
  siblings: always,
  once: always,
};

export const showsLosses = ({ checks }: JudgingWorkload): boolean =>
  checks.some(
    ({ checker, options = {} }) =>
      Object.hasOwn(checkersOfLosses, checker) && checkersOfLosses[checker]!(options),
  );

/** Some losses show only in the final reads, which a run that failed may have left out. */
export const whyLossesUnjudged = (checks: readonly CheckResult[]): string | undefined =>
  whyUndecided(checks, [...Object.keys(checkersOfLosses), 'converged']);

/** Other checks would take an allowed loss for a stale read, or for a broken isolation level. */
export const tellsLossesApart = (checks: readonly CheckerSpec[]): boolean =>
  checks.every(
    ({ checker, options }) =>
      checker === 'converged' || (checker === 'set-full' && options?.['eventual'] === true),
  );

/**
 * A store that claims to behave like one copy has not chosen to lose writes when it replaces a
 * leader. Such a loss is a bug in its election or replication, which no weaker promise describes.
 */
export const claimsOneCopy = ({ reads, isolation }: Promises): boolean =>
  reads === 'linearizable' || reads === 'read-after-write' || isolation === 'strict-serializable';
