/**
 * The `counter` checker: every read lies between the increments that were certainly counted before
 * it and those that may have been counted by its end.
 *
 * An increment of unknown outcome may count at any time after its invocation, or never. If reads
 * may be stale, only increments that are old enough count as certain. Where the amounts allow it,
 * each read is also checked exactly (`digits.ts`). Reads that go back and forth between possible
 * values are reported only with `monotonic`.
 */
import type { Operation } from '../../src/core/history/operation.ts';
import { grouped } from '../../src/core/text/numbers.ts';
import type { Finding } from '../../src/core/findings/verdict.ts';
import { nsPerMs } from '../../src/core/time.ts';
import type { Claim, ClaimJudgement } from '../claims/definition.ts';
import { note, violation, withStory } from '../claims/findings.ts';
import {
  numberOption,
  readCheckerOptions,
  booleanOption,
  type RawCheckerOptions,
} from '../claims/options.ts';
import { counted, share } from '../claims/shown.ts';
import { type BoundedRead, type Bounds, boundsOf } from './bounds.ts';
import { digitsOf, type WrongDigit, wrongDigit } from './digits.ts';
import { finalReadsOf } from './final-reads.ts';
import { readsGoingBack } from './going-back.ts';
import { hiddenDuplicates } from './hidden-duplicates.ts';

/**
 * `staleMsMax`: for how long reads may miss earlier increments [0]. `eventual`: they may miss them
 * for any time, and only the final reads need all. `monotonic`: while there are only increments, no
 * read may be lower than one that ended before it began.
 */
export function counterFrom(options: RawCheckerOptions): Claim {
  const {
    staleMsMax = 0,
    eventual = false,
    monotonic = false,
  } = readCheckerOptions('counter', options, {
    staleMsMax: numberOption,
    eventual: booleanOption,
    monotonic: booleanOption,
  });
  const staleNsMax = eventual ? Infinity : staleMsMax * nsPerMs;
  return {
    name: 'counter',
    description: 'every read is between the lowest and the highest count that the increments allow',
    reads: ['add', 'inc', 'dec', 'read'],
    objects: 'by-key',
    judge(recorded, _, ending) {
      const operations = ending.hasPhases ? recorded : recorded.map(withNilAsZero);
      const finalReads = new Set(eventual ? finalReadsOf(operations, ending) : []);
      const bounds = boundsOf(operations, staleNsMax, finalReads);
      const judgement = judge(operations, bounds);
      if (!monotonic || judgement.findings.length > 0) return judgement;
      return { ...judgement, findings: readsGoingBack(operations, bounds) };
    },
    held: ({ reads = 0, readsExact = 0, boundsWidthMax = 0 }) =>
      readsExact === 0
        ? `${counted(reads, 'read')} within bounds that are at most ${boundsWidthMax} apart`
        : `${counted(reads, 'read')} within their bounds, ${grouped(readsExact)} of them checked add by add`,
    caveats: ({ adds = 0, addsUnverified = 0 }) =>
      addsUnverified === 0
        ? []
        : [
            note(
              'wide-bounds',
              `the bounds were too wide to show a duplicate of ${share(addsUnverified, adds, 'add')}`,
              [],
            ),
          ],
    violated: {
      'counter-too-low': (count, { reads = 0 }) => `${share(count, reads, 'read')} are too low`,
      'counter-too-high': (count, { reads = 0 }) => `${share(count, reads, 'read')} are too high`,
    },
  };
}

/** Other tools' clients read nil from a counter whose key does not exist yet. */
const withNilAsZero = (operation: Operation): Operation =>
  operation.f === 'read' && operation.output === null ? { ...operation, output: 0 } : operation;

function judge(operations: readonly Operation[], bounds: Bounds): ClaimJudgement {
  const { reads, acknowledged } = bounds;
  const adds = operations.filter(({ f }) => f !== 'read');
  const digits = digitsOf(adds, acknowledged);
  // An add has a digit if its amount is a new power of three, so that the count shows how often it
  // was applied. Only reads that end before the first add without a digit can be checked exactly.
  const firstWithoutDigit = adds[digits.length];
  const isExact = ({ operation }: BoundedRead): boolean =>
    operation.completeIndex! < (firstWithoutDigit?.invokeIndex ?? Infinity);
  return {
    findings: reads.flatMap((read) => {
      const exact = isExact(read) ? wrongDigit(read, digits) : undefined;
      const finding = outOfBounds(read);
      return finding === undefined ? (exact?.finding ?? []) : withCulprit(finding, exact);
    }),
    figures: {
      operations: operations.length,
      reads: reads.length,
      readsExact: firstWithoutDigit === undefined ? reads.length : 0,
      boundsWidthMax: reads.reduce((max, { lower, upper }) => Math.max(max, upper - lower), 0),
      adds: adds.filter(({ outcome }) => outcome !== 'fail').length,
      addsUnverified: firstWithoutDigit === undefined ? 0 : hiddenDuplicates(adds, bounds),
    },
    ...vacuityOf(bounds),
  };
}

function outOfBounds({ operation: read, value, lower, upper }: BoundedRead): Finding | undefined {
  if (value >= lower && value <= upper) return undefined;
  const expected = lower === upper ? `${lower}` : `${lower} to ${upper}`;
  const type = value < lower ? 'counter-too-low' : 'counter-too-high';
  return violation(type, `client ${read.process} read ${value}, expected ${expected}`, [read]);
}

/**
 * Extends the finding of a read out of bounds with the add that the exact check blames. It does so
 * only if both checks agree on the direction of the error: for a value outside the bounds, the
 * digits may point the opposite way.
 */
function withCulprit(finding: Finding, exact: WrongDigit | undefined): Finding {
  if (exact?.finding.type !== finding.type || exact.finding.entries.length < 2) return finding;
  return withStory({ ...finding, entries: exact.finding.entries }, `That sum ${exact.problem}.`);
}

/**
 * Says why the reads prove nothing, if so. They prove something if one had to include an add, or if
 * the last one was up to date although it was allowed to be stale.
 */
function vacuityOf({ reads, acknowledged }: Bounds): Pick<ClaimJudgement, 'vacuous'> {
  if (reads.length === 0) return { vacuous: 'no read succeeded' };
  if (acknowledged.length === 0) return { vacuous: 'no add was acknowledged' };
  return reads.at(-1)!.isCurrent || reads.some(({ required }) => required > 0)
    ? {}
    : { vacuous: 'no read had to include an acknowledged add' };
}
