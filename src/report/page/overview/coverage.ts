/** Counts what a run has and has not tested, for the picture on the first screen. */
import { effectNotes, notTested } from '../../../core/findings/effect-notes.ts';
import { accountOf, appliesToSystem } from '../../../core/findings/sweep-account.ts';
import type { StepResult, StepStatus } from '../../../core/findings/sweep-table.ts';
import type { TriedCounts } from '../../../core/model/sweep.ts';
import type { Report, ReportFault } from '../../model.ts';
import { type ShownExploration, type SubjectResult } from '../../text/exploration.ts';
import { formatCount } from '../format.ts';
import { blindSpotsOf, familiesOf } from '../step-families.ts';

export interface Share {
  /** Decides the colour. */
  readonly kind: StepStatus | 'tried' | 'equal' | 'left';
  readonly label: string;
  readonly count: number;
}

export interface Bar {
  readonly name: string;
  /** What has passed or was tried comes first. */
  readonly shares: readonly Share[];
}

export interface Coverage {
  readonly totals: readonly Bar[];
  /** The steps by family, also those that do not apply to the system. */
  readonly families: readonly Bar[];
  /** The names of what no step covers. */
  readonly blindSpots: readonly string[];
  /** Sentences about whatever else was not tested. */
  readonly gaps: readonly string[];
}

export type CoverageSources = Pick<
  Report,
  'sweep' | 'sweepPoints' | 'exploration' | 'trials' | 'faults' | 'findings' | 'plan'
>;

export function coverageOf(report: CoverageSources): Coverage {
  const { sweep, exploration, faults, findings } = report;
  let coverage: Coverage;
  if (sweep) coverage = sweepCoverage(sweep, report);
  else if (exploration) coverage = explorationCoverage(exploration, report);
  else coverage = faultCoverage(faults);
  const notes = findings
    .filter(({ type }) => type === notTested || type === effectNotes.untested)
    .map(({ summary }) => summary);
  return {
    ...coverage,
    totals: coverage.totals.filter((bar) => sizeOf(bar) > 0),
    gaps: [...new Set([...coverage.gaps, ...notes])],
  };
}

export const sizeOf = ({ shares }: Bar): number =>
  shares.reduce((sum, { count }) => sum + count, 0);

/** `12 tried, 3 equal, 240 left (94 %)` */
export function sharesText(bar: Bar): string {
  const textOf = ({ kind, label, count }: Share): string =>
    `${formatCount(count)} ${label}${kind === 'left' ? ` (${percent(count, sizeOf(bar))} %)` : ''}`;
  return bar.shares
    .filter(({ count }, index) => count > 0 || index === 0)
    .map(textOf)
    .join(', ');
}

/** Rounding must not turn a few into none, or most into all. */
const percent = (part: number, whole: number): number =>
  part === whole ? 100 : Math.min(99, Math.max(1, Math.round((100 * part) / whole)));

function sweepCoverage(
  rows: readonly StepResult[],
  { sweepPoints, plan }: CoverageSources,
): Coverage {
  const families = familiesOf(rows).map(({ name, steps }) => ({
    name,
    statuses: steps.map(({ status }) => status),
  }));
  const all = accountOf(rows)
    .filter(appliesToSystem)
    .map(({ status }) => status);
  const isSelection = plan.some(({ name }) => /^options\.sweep\.(only|scenario)$/.test(name));
  return {
    totals: [
      statusBar('Steps', all),
      ...(sweepPoints ? [triedBar('Crash points', sweepPoints.points)] : []),
      ...(sweepPoints ? [triedBar('Crash states', sweepPoints.states)] : []),
    ],
    families: families.map(({ name, statuses }) => statusBar(name, statuses)),
    blindSpots: blindSpotsOf(rows).map(({ fault }) => fault),
    gaps: isSelection ? ['the rest of the sweep: only the steps that you selected ran'] : [],
  };
}

const statusOfSubject: Readonly<Partial<Record<SubjectResult, StepStatus>>> = {
  passed: 'passed',
  warning: 'passed',
  violation: 'failed',
};

function explorationCoverage(
  { subjects, endpoints = [], remarks }: ShownExploration,
  { trials }: CoverageSources,
): Coverage {
  const statuses = subjects.map(({ result }) => statusOfSubject[result] ?? 'not-tested');
  // An endpoint that changes nothing has nothing to test.
  const writing = endpoints.filter(({ status }) => status !== 'no-change');
  const tried = writing.filter(({ status }) => status === 'tested').length;
  return {
    totals: [
      statusBar('Requests and pairs', statuses),
      ...(trials ? [triedBar('Interleavings', trials.races)] : []),
      ...(trials ? [triedBar('Injected failures', trials.failures)] : []),
      triedBar('Endpoints', { tried, equal: 0, left: writing.length - tried }),
    ],
    families: [],
    blindSpots: [],
    gaps: remarks.filter(({ name }) => name === 'untested').map(({ value }) => value),
  };
}

const faultShares = [
  { outcome: 'installed', kind: 'tried', label: 'took effect' },
  { outcome: 'ineffective', kind: 'not-tested', label: 'hit nothing' },
  { outcome: 'indeterminate', kind: 'not-tested', label: 'not confirmed' },
  { outcome: 'skipped', kind: 'skipped', label: 'skipped' },
] as const;

/** A run with random faults has no steps, and no single fault passes or fails. */
function faultCoverage(faults: readonly ReportFault[]): Coverage {
  const barOf = (name: string, some: readonly ReportFault[]): Bar => ({
    name,
    shares: faultShares.map(({ outcome, kind, label }) => ({
      kind,
      label,
      count: some.filter((fault) => fault.outcome === outcome).length,
    })),
  });
  const families = Map.groupBy(faults, ({ family }) => family);
  const hit = new Set(
    faults.filter(({ outcome }) => outcome === 'installed').map(({ family }) => family),
  );
  return {
    totals: [barOf('Faults', faults)],
    families: Array.from(families, ([family, same]) => barOf(family, same)),
    blindSpots: [],
    gaps: [
      hit.size === 0 ? 'any fault: none took effect' : `faults other than ${[...hit].join(', ')}`,
    ],
  };
}

const statusBar = (name: string, statuses: readonly StepStatus[]): Bar => ({
  name,
  shares: (['passed', 'failed', 'not-tested', 'skipped'] as const).map((kind) => ({
    kind,
    label: kind.replace('-', ' '),
    count: statuses.filter((status) => status === kind).length,
  })),
});

const triedBar = (name: string, counts: TriedCounts): Bar => ({
  name,
  shares: (['tried', 'equal', 'left'] as const).map((kind) => ({
    kind,
    label: kind,
    count: counts[kind],
  })),
});
