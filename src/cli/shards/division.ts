/** Reads from the flags of `dsp test` how many shards a sweep has, and where they run. */
import { growingJobs } from '../../campaign/shards/growing-jobs.ts';
import { localShards } from '../../campaign/shards/local-shards.ts';
import { type ShardSource, splitPlan } from '../../campaign/shards/shard-source.ts';
import { usageError } from '../../core/errors.ts';
import { modeNameOf } from '../../core/model/mode-traits.ts';
import type { Plan } from '../../core/model/plan.ts';
import type { Definitions } from '../../run/plan/definitions.ts';
import { checkPlan, resolvePlan } from '../../run/plan/plan.ts';
import { modeOfRun } from '../../run/modes/registry.ts';
import { coordinatorFlags } from '../campaign/queue-flags.ts';
import { coordinatorLimits, takeQueueSettings } from '../campaign/queue-settings.ts';
import { wholeNumberFlag } from '../numbers.ts';
import type { OneRunOptions } from '../one-run.ts';
import { printMessage } from '../output.ts';
import type { ParsedFlags } from '../select-pattern.ts';
import { clustersMaxOf, isWholeClusterSweep, whyOneCluster } from './default-jobs.ts';

export interface Division {
  readonly parts: number;
  /** For the title of the progress: `4 jobs`. */
  readonly name: string;
  readonly isLocal: boolean;
  readonly source: ShardSource;
  /**
   * No flag has asked for it. Its source gets the whole plan, and one cluster takes over if several
   * cannot share the host.
   */
  readonly isDefault?: true;
}

type DivisionOptions = Pick<OneRunOptions, 'definitions' | 'keep' | 'stopOnViolation'>;

/** A sweep has about this many steps that can run apart. */
const partsMax = 64;

/** Undefined if this process runs the whole plan. */
export function divisionOf(
  flags: ParsedFlags,
  plan: Plan,
  options: DivisionOptions,
): Division | undefined {
  const division = flags['shards'] === undefined ? amongJobs(flags) : amongWorkers(flags, options);
  if (division === undefined) return undefined;
  if (modeNameOf(plan) !== 'sweep')
    throw usageError(
      `${division.isLocal ? '--jobs' : '--shards'}: only a sweep has steps to divide`,
      'dsp sweep; dsp campaign makes runs with random faults side by side',
    );
  checkPlan(splitPlan(plan, division.parts)[0]!, options.definitions);
  return division;
}

/** The most jobs that dsp may start unasked. */
export const jobsLimit = (): number =>
  wholeNumberFlag('DSP_JOBS_MAX', process.env['DSP_JOBS_MAX'] || String(partsMax), 1, partsMax, 1);

/** For a run that no flag divides. */
export function defaultDivisionOf(
  flags: ParsedFlags,
  plan: Plan,
  options: DivisionOptions,
): Division | undefined {
  // The kept disks of further clusters would not be where scripts look for them.
  if (modeNameOf(plan) !== 'sweep' || flags['jobs'] !== undefined || options.keep) return undefined;
  const limit = jobsLimit();
  const { definitions } = options;
  const resolved = resolvePlan(plan, definitions);
  if (limit === 1 || !isWholeClusterSweep(plan, resolved)) return undefined;
  const why = whyOneCluster(plan, resolved);
  if (why !== undefined) {
    if (flags['quiet'] !== true) printMessage(`note: one cluster runs at a time: ${why}`);
    return undefined;
  }
  const clustersMax = Math.min(limit, clustersMaxOf(plan));
  const source: ShardSource = ([whole], work) =>
    growingJobs(whole!, work, { clustersMax, definitions });
  return { parts: 1, name: `up to ${clustersMax} jobs`, isLocal: true, source, isDefault: true };
}

/** Lists the steps of each shard, or else those of the plan. Empty unless it is a sweep. */
export function stepLinesOf(
  plan: Plan,
  division: Division | undefined,
  definitions: Definitions,
): string[] {
  return (division ? splitPlan(plan, division.parts) : [plan]).flatMap((each) => {
    const resolved = resolvePlan(each, definitions);
    return modeOfRun(each, resolved).planning.listSteps?.(each, resolved) ?? [];
  });
}

function amongJobs(flags: ParsedFlags): Division | undefined {
  const stray = Object.keys(coordinatorFlags).find((name) => flags[name] !== undefined);
  if (stray !== undefined) throw usageError(`--${stray} needs --shards`, 'for example --shards 8');
  const text = (flags['jobs'] as string | undefined) ?? '1';
  return localJobs(wholeNumberFlag('--jobs', text, 1, partsMax, 4));
}

function localJobs(parts: number): Division | undefined {
  if (parts === 1) return undefined;
  return { parts, name: `${parts} jobs`, isLocal: true, source: localShards };
}

function amongWorkers(flags: ParsedFlags, { keep, stopOnViolation }: DivisionOptions): Division {
  const settings = takeQueueSettings(flags);
  if (settings === undefined)
    throw usageError(
      '--shards needs --queue',
      '--jobs 4 runs four shards here, and --shard 2/4 one',
    );
  const parts = wholeNumberFlag('--shards', flags['shards'] as string, 1, partsMax, 8);
  if (flags['jobs'] !== undefined)
    throw usageError(
      '--jobs cannot be combined with a queue: this machine runs no shard',
      'give --workers to dsp worker',
    );
  if (stopOnViolation)
    throw usageError(
      '--stop-on-violation cannot be combined with a queue: each shard runs to its own end',
    );
  if (keep) throw usageError('--keep cannot be combined with a queue: workers send no disks');
  const { address } = settings;
  const limits = coordinatorLimits(flags, settings);
  const source: ShardSource = async (plans, work) => {
    const { connect } = await import('../../campaign/queue/server.ts');
    const { queuedShards } = await import('../../campaign/shards/queued-shards.ts');
    const { onNote } = work;
    using server = await connect(address, { awaySecondsMax: limits.idleSeconds, onNote });
    return await queuedShards(plans, work, { server, ...limits });
  };
  return { parts, name: `workers at ${address.shown}`, isLocal: false, source };
}
