/**
 * Where the requests of an exploration come from: a workload's actions (`action-source.ts`), or
 * recorded traffic (`traffic/traffic-source.ts`). The planner, the trials and the oracle are the
 * same for both.
 */
import type { ExploreMarks, UntestedSubject } from '../../core/model/explore.ts';
import type { ServiceTimer } from '../../core/seams/statement-scheduler.ts';
import type { DatabaseSchema } from './footprint.ts';
import type { SeriesChoice } from './quotas/series.ts';
import type { Preparer } from './request-preparer.ts';
import type { Unexplorable } from './seams.ts';
import type { PlannedSubject } from './subjects.ts';
import type { SurveyedRequest } from './survey.ts';

/** What the explorer offers a source. */
export interface SourceHost {
  /** Records why a subject cannot pass. */
  readonly markInconclusive: (subject: string, type: string, why: string) => void;
  /** Does the same for an `Unexplorable`, and rethrows any other error. */
  readonly giveUp: (subject: string, error: unknown) => void;
  /** `activity` says what is being done, such as `replaying request 120 of 997`. */
  readonly showProgress: (subject: string, activity?: string) => void;
  /** Whether the time limit leaves too little to start anything. */
  readonly isOutOfTime: () => boolean;
}

/** What the watch of the idle service has shown. */
export interface IdleService {
  readonly schema: DatabaseSchema;
  readonly timers: readonly ServiceTimer[];
  /** The tables and columns that change without any request. */
  readonly backgroundWrites: readonly string[];
}

export interface SourcePlan {
  /** All subjects, including those that the flags leave out, the likeliest to have a bug first. */
  readonly subjects: readonly PlannedSubject[];
  /** The actions that run after each execution, to show what clients would see. */
  readonly readers: readonly string[];
  /** It may ignore more than that of the idle service. */
  readonly schema: DatabaseSchema;
}

/** What happened in the trials. */
export interface TrialResults {
  /** The readers whose results have shown another action's change. */
  readonly provenReaders: ReadonlySet<string>;
  /** The ids of the subjects of which a trial has run. */
  readonly tried: ReadonlySet<string>;
  /** By subject, a cause that the source excuses. */
  readonly excused: ReadonlyMap<string, string>;
}

export interface SourceSummary extends Pick<ExploreMarks['explore-ended'], 'traffic'> {
  readonly untested: readonly UntestedSubject[];
  /** What else this run has not tested. Each phrase gets a line in the results. */
  readonly limits: readonly string[];
  /** What no run with this kind of source tests. */
  readonly methodLimits?: readonly string[];
}

export interface RequestSource {
  readonly preparer: Preparer;
  /** The requests of the last survey. */
  readonly surveyed: readonly SurveyedRequest[];
  /** Those of them that `--only` selects. */
  readonly selected: readonly SurveyedRequest[];
  /** Whether the effects of the warm-up are still in the databases. */
  readonly keepsWarmUp: boolean;
  /** It waits for no slow work, so a slow timer calls for no new plan. */
  readonly skipsSlowWork?: boolean;
  /** Runs once, before the idle service is watched. */
  open?(): Promise<void>;
  /** Surveys the requests afresh, and lists their subjects. */
  plan(idle: IdleService): Promise<SourcePlan>;
  /** How a surveyed request can be repeated, to find its quotas. */
  seriesOf(request: SurveyedRequest): SeriesChoice;
  /** Takes the subjects that were planned at those quotas. */
  addSubjects?(subjects: readonly PlannedSubject[]): void;
  /** Looks for the requests that cause these late writes. If it finds one, a new plan is due. */
  traceDelayedWrites(writes: readonly ServiceTimer[]): Promise<boolean>;
  /** Whether a subject with this type of `Unexplorable` is only listed as not tested. */
  excuses(type: Unexplorable['type']): boolean;
  /** Other requests to try instead of these excused subjects, under the same ids or new ones. */
  findSubstitutes?(inconclusive: readonly string[]): Promise<PlannedSubject[]>;
  /** Marks what only the end of the trials shows to be inconclusive. */
  conclude(results: TrialResults): void;
  /** Says what the source has not tested. It is also called after an interruption. */
  summarize(results: TrialResults): SourceSummary;
}
