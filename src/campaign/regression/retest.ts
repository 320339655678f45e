/** Replays a plan in this process, and searches its variations if it does not fail. */
import { harnessError } from '../../core/errors.ts';
import type { Plan } from '../../core/model/plan.ts';
import { traitsOf } from '../../core/model/runtime-traits.ts';
import { modeNameOf } from '../../core/model/mode-traits.ts';
import { type Definitions, definitionsFor } from '../../run/plan/definitions.ts';
import { resolvePlan } from '../../run/plan/plan.ts';
import { runPlan } from '../../run/run.ts';
import { judgeSimulated, simulate } from '../../run/simulate.ts';
import { temporaryFolder } from '../../runtimes/leftovers/temporary-folder.ts';
import { readHistory } from '../../store/read-history.ts';
import { toBriefVerdict, type StopSignals } from '../workers/perform.ts';
import type { ReplayOptions } from './replay-options.ts';
import { type ReplayedRun, type RetestResult, searchVariations } from './search.ts';
import { variations } from './variations.ts';

/**
 * The defaults of the search. Their budgets fit generated tests that pass no options, which time
 * out after 60 s if simulated, and otherwise after 120 s or more.
 */
const defaults = {
  simulated: { rounds: 3, budgetSeconds: 50 },
  real: { rounds: 1, budgetSeconds: 120 },
};

/**
 * Decides whether the plan's failure still occurs. Rejects if a run fails without a verdict, or the
 * signal aborts.
 */
export async function retest(
  plan: Plan,
  options: ReplayOptions,
  stops: StopSignals = { signal: AbortSignal.any([]), stopNow: AbortSignal.any([]) },
): Promise<RetestResult> {
  const startMs = performance.now();
  const runtimeDefaults = traitsOf(plan.runtime).isVirtual ? defaults.simulated : defaults.real;
  const {
    finding,
    rounds = runtimeDefaults.rounds,
    budgetSeconds = runtimeDefaults.budgetSeconds,
  } = options;
  const definitions = await definitionsFor(plan, process.cwd());
  const play = async (each: Plan): Promise<ReplayedRun> => {
    const played = await playOnce(each, definitions, stops);
    stops.signal.throwIfAborted();
    const { verdict, error, summary } = played.verdict;
    if (verdict === 'error') throw harnessError(`the plan could not be run: ${error ?? summary}`);
    return played;
  };
  const { verdict } = await play(plan);
  if (verdict.verdict === 'invalid') return { outcome: 'failed', plan, verdict };

  const { schedule, roles = [] } = plan;
  // A cluster that dsp did not start must not get any faults besides those in the plan.
  const mayVary = rounds > 0 && !roles.some(({ external }) => external);
  const shouldSearch = schedule !== undefined && mayVary;
  // The seed of an earlier version's plan gives another run today, which may just miss the bug.
  const hasLostItsRun =
    modeNameOf(plan) === 'random' && schedule === undefined && plan.originalRules !== undefined;
  const shouldReseed = (modeNameOf(plan) === 'sweep' || hasLostItsRun) && mayVary;
  // A fault that hit nothing makes the run vacuous, but further runs can still reach a result.
  const mayRetry = (shouldSearch || shouldReseed) && verdict.reason === 'vacuous';
  if (verdict.verdict === 'unknown' && !mayRetry) return resultOf(plan, verdict);
  // These have no schedule to vary, so they are repeated with other seeds.
  if (shouldReseed) {
    const hasTime = () => performance.now() - startMs < budgetSeconds * 1000;
    let result = resultOf(plan, verdict);
    for (let round = 1; round <= rounds && hasTime(); round++) {
      const other = { ...plan, seed: `${plan.seed}~${round}` };
      const next = resultOf(other, (await play(other)).verdict);
      if (next.outcome === 'failed') return next;
      if (result.outcome === 'inconclusive') result = next;
    }
    return result;
  }
  if (!shouldSearch) return { outcome: 'passed', plan, verdict };
  const resolved = resolvePlan(plan, definitions);
  const recorded = { ...plan, schedule };
  const result = await searchVariations(recorded, {
    finding,
    rounds,
    budgetSeconds,
    variations: (round) => variations(recorded, resolved, round),
    play,
    elapsedSeconds: () => (performance.now() - startMs) / 1000,
  });
  // If everything passed, report the plan's own run, with the search's message.
  const bothPass = result.outcome === 'passed' && verdict.verdict === 'valid';
  return bothPass ? { ...result, plan, verdict } : result;
}

function resultOf(plan: Plan, verdict: ReplayedRun['verdict']): RetestResult {
  if (verdict.verdict === 'invalid') return { outcome: 'failed', plan, verdict };
  if (verdict.verdict === 'valid') return { outcome: 'passed', plan, verdict };
  const message = `the plan's run could not be judged: ${verdict.summary}`;
  return { outcome: 'inconclusive', message };
}

async function playOnce(
  plan: Plan,
  definitions: Definitions,
  { signal, stopNow }: StopSignals,
): Promise<ReplayedRun> {
  if (traitsOf(plan.runtime).isVirtual) {
    const run = await simulate(plan, definitions, { signal });
    return {
      verdict: toBriefVerdict(await judgeSimulated(plan, run, definitions)),
      history: run.history,
    };
  }
  using scratch = temporaryFolder();
  const options = { definitions, outFolder: scratch.path, keep: false, signal, stopNow };
  const { verdict, folder } = await runPlan(plan, options);
  if (verdict.verdict === 'error') return { verdict: toBriefVerdict(verdict) };
  const { header, entries } = readHistory(folder);
  return { verdict: toBriefVerdict(verdict), history: { header, entries: [...entries] } };
}
