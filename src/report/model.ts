/**
 * The report value: everything that a report shows, as data, before any rendering.
 *
 * `make-report.ts` computes it from a run's folder; the page only draws it and never computes
 * anything that could change a verdict. Times are whole microseconds since the run's origin.
 * Strings are plain text of bounded length, with control characters already made visible
 * (`core/text/visible-text.ts`). So that a report of 100,000 operations stays at a few megabytes,
 * operations are packed into columns (`columns.ts`) and repeated strings are stored once.
 */
import type { DiskSection } from '../core/findings/disk-evidence.ts';
import type { PointCounts } from '../core/findings/point-counts.ts';
import type { PromiseResult } from '../core/findings/promise-results.ts';
import type { Interleaving } from '../core/findings/statements.ts';
import type { StepResult } from '../core/findings/sweep-table.ts';
import type { TriedCounts } from '../core/model/sweep.ts';
import type { RunCounts } from '../store/verdict-file.ts';
import type { FindingBrief } from './brief/model.ts';
import type { FindingEvidence } from './evidence-model.ts';
import type { FaultEffect, Leadership, LogLine, StoryMoment } from './node-model.ts';
import type { ReportPattern } from './pattern-model.ts';
import type { DrawnSequence } from './sequence-model.ts';
import type { SpaceTime } from './space-time/model.ts';
import type { ShownExploration, ShownTrial } from './text/exploration.ts';
import type { Mark, TimeRange } from './time-model.ts';

export interface Report {
  readonly format: 'dsp-report';
  readonly version: 1;
  /** A run of dsp, or a history file of another tool. */
  readonly source: 'run' | 'file';
  /**
   * `entries`: the history has no times, so entry n is drawn at n milliseconds and labelled as an
   * entry.
   */
  readonly clock: 'time' | 'entries';
  readonly title: ReportTitle;
  readonly verdict: ReportVerdict;
  /** The command that repeats this run; undefined for a history file. */
  readonly replay: string | undefined;
  /** Whether that command is certain to repeat it, which on real processes it is not. */
  readonly repeatsExactly?: boolean;
  /** The command that checks the history again. */
  readonly recheck: string;
  /** The command that shrinks an invalid run. */
  readonly shrink: string | undefined;
  readonly counts: RunCounts;
  /** Only for a sweep, a run that tests one fault after another: the result of each step. */
  readonly sweep?: readonly StepResult[];
  /** How many of the points and crash states that a cluster's sweep saw it has tried. */
  readonly sweepPoints?: PointCounts;
  /** For a sweep with `--tries`: how often it tried, and what that shows. */
  readonly tries?: string;
  readonly search?: SearchView;
  readonly promises?: readonly PromiseResult[];
  /** Only for a run of `dsp explore`. */
  readonly exploration?: ShownExploration | undefined;
  /** How many of its interleavings and injected failures an exploration has tried. */
  readonly trials?: Readonly<Record<'races' | 'failures', TriedCounts>>;
  /** How long the system may take to recover from a fault; absent for a history file. */
  readonly recoveryBoundSeconds?: number;
  /** A sweep waits longer than that, unless the user has set it. */
  readonly isBoundOnlyWarning?: true;
  /**
   * The range of the time axes: from just before the first operation or fault to the last entry.
   */
  readonly range: TimeRange;
  readonly phases: readonly ReportPhase[];
  readonly faults: readonly ReportFault[];
  /** Absent for a system without roles. The timeline has a lane for each of their nodes. */
  readonly roles?: readonly ReportRole[];
  /** One lane is one client thread: the processes that used it one after the other. */
  readonly lanes: readonly ReportLane[];
  readonly operations: OperationColumns;
  readonly functions: readonly FunctionFigures[];
  readonly series: Series;
  readonly checks: readonly ReportCheck[];
  /** The declared patterns, and those of violated invariants. Absent without any. */
  readonly patterns?: readonly ReportPattern[];
  /** The most severe first. */
  readonly findings: readonly ReportFinding[];
  /** One for each distinct violation of a run, up to a limit. */
  readonly briefs?: readonly FindingBrief[];
  /** Only for a sweep of several clusters. */
  readonly clusters?: readonly ReportCluster[];
  /** Trace events that explain a timeline: elections, starts, refusals. */
  readonly marks: readonly Mark[];
  readonly leaders: readonly Leadership[];
  readonly plan: readonly Fact[];
  readonly versions: readonly Fact[];
  readonly files: readonly ReportFile[];
  /** What this report omits, or could not read: one sentence each. */
  readonly notices: readonly string[];
  /** A smaller run with the same failure. `isSmallest` is true if shrinking ran to completion. */
  readonly smallRun?: Readonly<{ report: Report; cluster: string; isSmallest: boolean }>;
}

export interface ReportCluster {
  readonly verdict: string;
  /** Its own report, relative to this one. */
  readonly path: string;
  /** Whether this report has its history. */
  readonly isShown: boolean;
}

export interface ReportTitle {
  /** For a run its system, workload and nemesis; for a file its name and the checker. */
  readonly names: readonly string[];
  /** Short facts such as `seed 1` and `5 nodes`. */
  readonly particulars: readonly string[];
  /** The duration; absent without times. */
  readonly seconds: number | undefined;
}

export interface ReportVerdict {
  readonly word: 'valid' | 'invalid' | 'unknown' | 'error';
  /** `safety`, `vacuous`, …; absent for valid and error. */
  readonly detail: string | undefined;
  readonly summary: string;
  /** The failure of the harness or its environment, and what to do about it. */
  readonly error: string | undefined;
  readonly hint: string | undefined;
  readonly interrupted: boolean;
}

export interface ReportPhase extends TimeRange {
  readonly name: string;
}

/** A fault. Its range is from when it took effect until it was known to be healed. */
export interface ReportFault extends TimeRange {
  readonly family: string;
  /** `halves, blackhole`: a short text to show beside a band. */
  readonly label: string;
  /** The links that it cut: `n1 n2 | n3`. */
  readonly cut?: string;
  /** The nodes that it affected, in a system with roles. */
  readonly nodes?: readonly string[];
  readonly effects?: readonly FaultEffect[];
  /** `ineffective`: it was installed, and hit nothing. */
  readonly outcome: 'installed' | 'ineffective' | 'skipped' | 'indeterminate';
  /** Why it hit nothing. */
  readonly why?: string;
  /** Index of the nemesis's invocation in the history. */
  readonly entry: number;
  /** The history's details about it, and the evidence of its installation and healing, as JSON. */
  readonly evidence: readonly Fact[];
}

export interface ReportRole {
  readonly name: string;
  readonly nodes: readonly string[];
}

export interface ReportLane {
  /** The clients that ran on it, in order. */
  readonly processes: readonly number[];
}

/** Operations in the order of their invocations; each column is packed by `packColumn`. */
export interface OperationColumns {
  readonly count: number;
  /** Entry index of the invocation, as the difference to the previous one. */
  readonly invokeIndexSteps: string;
  /** Entries from the invocation to the completion; 0 without a completion. */
  readonly completeIndexOffsets: string;
  /** Time of the invocation, as the difference to the previous one. */
  readonly callUsSteps: string;
  /** Until the client got its response or gave up; -1 if the history ends first. */
  readonly durationsUs: string;
  /** The client's number. */
  readonly processes: string;
  /** Index in `lanes`. */
  readonly lanes: string;
  /** Index in `texts`. */
  readonly functions: string;
  /** 0 ok, 1 fail, 2 info. */
  readonly outcomes: string;
  /** Index in `texts`; 0 for none, as in the following columns. */
  readonly keys: string;
  readonly nodes: string;
  /** The arguments. */
  readonly inputs: string;
  /** The response, or the error's code. */
  readonly results: string;
  /** All strings that the columns refer to; the first is empty. */
  readonly texts: readonly string[];
}

export interface FunctionFigures {
  readonly name: string;
  readonly ok: number;
  readonly fail: number;
  readonly info: number;
  /** Latency of its `ok` operations; absent if there are none. */
  readonly latencyUs: LatencyFigures | undefined;
}

export interface LatencyFigures {
  readonly p50: number;
  readonly p95: number;
  readonly p99: number;
  readonly max: number;
}

/**
 * Figures over time. Throughput counts an operation at its completion, latency at its invocation.
 */
export interface Series {
  readonly startUs: number;
  readonly bucketUs: number;
  readonly okPerSec: readonly number[];
  readonly failPerSec: readonly number[];
  readonly infoPerSec: readonly number[];
  /** Median of `ok` operations; null in a bucket without any. */
  readonly p50Us: readonly (number | null)[];
  readonly p95Us: readonly (number | null)[];
  readonly p99Us: readonly (number | null)[];
}

export interface ReportCheck {
  readonly checker: string;
  readonly verdict: 'valid' | 'invalid' | 'unknown';
  /** `invalid (safety)`. */
  readonly description: string;
  readonly summary: string;
  /** True if the check found nothing in the history that it could judge. */
  readonly judgedNothing: boolean;
  readonly figures: readonly Fact[];
}

export interface ReportFinding {
  readonly checker: string;
  readonly type: string;
  readonly kind: 'safety' | 'liveness' | 'note';
  readonly warning?: true;
  /** For a violated invariant, the name of its pattern. */
  readonly pattern?: string;
  /** The id of its step in `sweep`. */
  readonly step?: string;
  /** See `Finding.steps` and `Finding.cluster`. */
  readonly steps?: readonly string[];
  readonly cluster?: number;
  readonly summary: string;
  /** See `Finding.declarations`. */
  readonly declarations?: readonly string[];
  /** The sentences under the summary. */
  readonly story: readonly string[];
  /** What the faults before it did to the disks, the likeliest cause first. */
  readonly disks?: readonly DiskSection[];
  /**
   * Extra rows for its picture: the moments of its clues (hints at the cause), or the period of a
   * stall.
   */
  readonly moments: readonly StoryMoment[];
  readonly logs: readonly LogLine[];
  /** Present if its operations have timestamps; see `src/core/text/timestamps.ts`. */
  readonly timestampOriginUs?: number | undefined;
  /** Indexes in the operation columns, the most important first. */
  readonly operations: readonly number[];
  /** Indexes in `faults`. */
  readonly faults: readonly number[];
  /** How many more operations it refers to than are listed here. */
  readonly operationsLeftOut: number;
  readonly evidence: FindingEvidence;
  /** Only for a finding about actions. */
  readonly sequence?: DrawnSequence | undefined;
  /** The database statements behind it. */
  readonly interleaving?: Interleaving | undefined;
  /**
   * Only for a finding of `dsp explore`: the trial, one forced order of statements, that failed.
   */
  readonly trial?: ShownTrial | undefined;
  /** The messages around it; absent if the run has none, or none close to it. */
  readonly spaceTime: SpaceTime | undefined;
}

export interface Fact {
  readonly name: string;
  readonly value: string;
}

export interface ReportFile {
  /** Relative to the report, with `/`. */
  readonly path: string;
  readonly bytes: number;
}

/** The result of a sweep with `--budget-seconds`, in words. */
export interface SearchView {
  readonly coverage: string;
  readonly findings: readonly {
    readonly summary: string;
    readonly needs: string;
    readonly command?: string;
  }[];
  readonly problems: readonly string[];
}
