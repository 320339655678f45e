/**
 * Trials: one operation of each kind, by one client. The warm-up and the recovery phase repeat them
 * until the system serves clients.
 */
import type { RecoveryProgress } from '../../../checkers/availability/recovery-progress.ts';
import type { Plan } from '../../core/model/plan.ts';
import type { Generator } from '../../core/seams/generator.ts';
import type { TrialPhase } from '../../core/seams/workload.ts';
import { type Clock, nsPerSecond } from '../../core/time.ts';
import { limit } from '../../core/generator/limit.ts';
import { perThread } from '../../core/generator/per-thread.ts';
import { sequence } from '../../core/generator/sequence.ts';
import { nothing } from '../../core/generator/step.ts';
import { sleep } from '../../core/generator/time-limit.ts';
import { workloadContext } from './generators.ts';
import type { ResolvedPlan } from '../plan/resolved-plan.ts';

/** Returns a new trial on each call, so that no two trials of a run write the same value. */
export type Trials = (phase: TrialPhase) => Generator;

/** Far above the values that the load writes to one key. */
const firstNumber = 1_000_000;
const pauseSeconds = 0.1;

export function trialsOf(plan: Plan, resolved: ResolvedPlan): Trials {
  const { workload } = resolved;
  let count = 0;
  return (phase) => {
    const ordinal = count++;
    const unique = firstNumber + 2 * ordinal;
    const context = workloadContext(plan, resolved, `trial/${unique}`);
    return (
      workload.trial?.(context, unique, phase, ordinal) ??
      limit(2, workload.recovery({ ...context, concurrency: 1 }, unique))
    );
  };
}

/**
 * Every client repeats its trial until it has recovered. None begins after the bound, but one that
 * has begun is completed, so that every kind is tried. Unlike other generators, this one reads
 * state outside itself: whether a client is done depends on what the others have shown.
 */
export function recoveryTrials(
  {
    plan,
    resolved,
    trials,
  }: { readonly plan: Plan; readonly resolved: ResolvedPlan; readonly trials: Trials },
  progress: RecoveryProgress,
  clock: Clock,
): Generator {
  const deadlineNs = clock.now() + plan.recoveryBoundSeconds * nsPerSecond;
  const others =
    resolved.workload.trialsMayBlock === true
      ? needOfOtherClients(plan, progress, clock)
      : undefined;
  const turn = (thread: number, n: number): Generator | undefined => {
    if (n === 0) return trials('recover');
    if (clock.now() >= deadlineNs) return undefined;
    const need = progress.isRecovered(thread) ? (others?.() ?? 'nothing') : 'trial';
    if (need === 'nothing') return undefined;
    if (n % 2 === 1) return sleep(pauseSeconds);
    return need === 'trial' ? trials('recover') : nothing;
  };
  return perThread({
    begin: (thread) => (typeof thread === 'number' ? sequence((n) => turn(thread, n)) : nothing),
    first: 'next-in-turn',
  });
}

/**
 * What the other clients need from one that has recovered. It may hold what they wait for, such as
 * a lock, which its next trial releases. Clients that get no response are waiting for their node
 * instead.
 */
function needOfOtherClients({ concurrency }: Plan, progress: RecoveryProgress, clock: Clock) {
  const threads = Array.from({ length: concurrency }, (_, thread) => thread);
  let waiting = threads;
  let checkedNs = -Infinity;
  let need: 'trial' | 'wait' | 'nothing' = 'wait';
  return () => {
    // Thousands of clients call this, so the result is cached briefly.
    if (clock.now() - checkedNs < (pauseSeconds / 2) * nsPerSecond) return need;
    checkedNs = clock.now();
    waiting = waiting.filter((thread) => !progress.isRecovered(thread));
    if (waiting.length === 0) return (need = 'nothing');
    return (need = waiting.some((thread) => progress.isAnswered(thread)) ? 'trial' : 'wait');
  };
}
