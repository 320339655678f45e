/**
 * Groups failed runs by fingerprint, the line of text that identifies a kind of failure. A run with
 * several kinds of failure is in several groups.
 */
import { present } from '../core/data/present.ts';
import { kindFromVerdict, verdictIn, type FailureKind } from './fingerprint.ts';
import type { CampaignRow } from './row.ts';

export type GroupedRun = Omit<CampaignRow, 'wallSeconds' | 'cpuSeconds'>;

export interface Example extends Pick<
  CampaignRow,
  'cell' | 'seed' | 'summary' | 'replay' | 'folder'
> {
  readonly operations?: number;
}

export interface FailureGroup {
  readonly fingerprint: string;
  readonly runs: number;
  readonly first: Example;
  /** The run with the fewest operations. */
  readonly smallest: Example;
}

export interface FailureGroups {
  add(run: GroupedRun): void;
  /** Sorted by verdict, violations first, and then by frequency. */
  all(): FailureGroup[];
}

/** The run's failures, followed by its warnings. */
export const kindsOfRun = (run: GroupedRun): readonly FailureKind[] => [
  ...failuresOf(run),
  ...(run.warnings ?? []),
];

function failuresOf(run: GroupedRun): readonly FailureKind[] {
  if (run.verdict === 'valid') return [];
  const kinds = run.failureKinds?.filter((kind) => !isSweepStop(kind, run)) ?? [];
  // A run that crashed lists no kinds, so derive one from its verdict.
  return kinds.length > 0 ? kinds : [kindFromVerdict(run)];
}

/**
 * Whether a kind only says that a sweep, which tests one fault after another, stopped at a
 * violation. That is not a separate failure. But the command fails even if `--known` excuses the
 * violation, because steps remain untested.
 */
export const isSweepStop = (
  { fingerprint }: FailureKind,
  { verdict }: Pick<CampaignRow, 'verdict'>,
): boolean => verdict === 'invalid' && fingerprint === 'unknown sweep undecided';

export const hasUnfinishedSteps = (run: GroupedRun): boolean =>
  run.failureKinds?.some((kind) => isSweepStop(kind, run)) === true;

export function openGroups(): FailureGroups {
  const groups = new Map<string, FailureGroup>();
  return {
    add(run) {
      const { cell, seed, replay, folder } = run;
      const optional = present({ folder, operations: run.counts?.operations });
      for (const { fingerprint, summary } of kindsOfRun(run)) {
        const example: Example = { cell, seed, summary, replay, ...optional };
        const { runs = 0, first = example, smallest = example } = groups.get(fingerprint) ?? {};
        const newSmallest = sizeOf(example) < sizeOf(smallest) ? example : smallest;
        groups.set(fingerprint, { fingerprint, runs: runs + 1, first, smallest: newSmallest });
      }
    },
    all: () => [...groups.values()].toSorted((a, b) => rank(a) - rank(b) || b.runs - a.runs),
  };
}

const sizeOf = ({ operations }: Example): number => operations ?? Infinity;

const rank = ({ fingerprint }: FailureGroup): number =>
  ['invalid', 'error', 'unknown', 'warning'].indexOf(verdictIn(fingerprint));

/** `10 × invalid set-full lost · first seed 3 · smallest run: seed 7, 412 operations`. */
export function groupLine({ runs, fingerprint, first, smallest }: FailureGroup): string {
  if (runs === 1) return `1 × ${fingerprint} · seed ${first.seed}`;
  const line = `${runs} × ${fingerprint} · first seed ${first.seed}`;
  return smallest.operations === undefined
    ? line
    : `${line} · smallest run: seed ${smallest.seed}, ${smallest.operations} operations`;
}
