/**
 * The mode of `--nemesis sweep` for a service: one fault at a time, on each role and link (ADR 31).
 * It has the phases and checkers of a random run, with another load.
 */
import { nemeses } from '../../../nemeses/registry.ts';
import { effectsChecker } from '../../core/model/effects.ts';
import type { Plan } from '../../core/model/plan.ts';
import { traitsOf } from '../../core/model/runtime-traits.ts';
import type { CheckerSpec } from '../../core/seams/checker.ts';
import type { ResolvedPlan } from '../../run/plan/resolved-plan.ts';
import { clientNodes } from '../../core/model/topology.ts';
import type { ActiveRun, ClientSettings } from '../../run/phases/active-run.ts';
import { beginLoad, type Load } from '../../run/phases/load.ts';
import type { RunContext } from '../../run/phases/run-context.ts';
import { testUnderFaults } from '../../run/phases/under-faults.ts';
import { validateSweep } from '../../run/plan/sweep-settings.ts';
import { validateShard } from '../../run/shards/refusals.ts';
import { sweepJudging, sweepPlanning } from '../../run/sweeps/common-mode.ts';
import { firstTimeoutMs, threadCount } from './calibration.ts';
import { sweepFamilies } from './steps-faults.ts';
import { listSteps, validateSteps } from './steps.ts';
import { Sweep } from './sweep.ts';
import type { Mode } from '../../run/modes/mode.ts';
import { randomMode } from '../../run/modes/random.ts';

export const serviceSweepMode: Mode = {
  planning: {
    ...sweepPlanning,
    validate(plan, resolved) {
      validateSweep(plan);
      validateShard(plan, resolved);
      validateSteps(plan, resolved);
    },
    listSteps,
    checks: sweepChecks,
    catalogue: () => sweepFamilies.map((family) => nemeses[family]),
  },
  running: {
    controlsCluster: false,
    clientSettings: serviceClients,
    test: (run) => testUnderFaults(run, sweepLoadOf),
  },
  judging: sweepJudging,
  replayCommand: (settings) => randomMode.replayCommand(settings),
};

/** The sweep of a real service also judges the effects of actions, so it needs no other check. */
function sweepChecks(plan: Plan, resolved: ResolvedPlan): readonly CheckerSpec[] {
  const checks = randomMode.planning.checks(plan, resolved);
  const { workload } = resolved;
  if (traitsOf(plan.runtime).isVirtual) return checks;
  const complaint = checks.find(({ options }) => options?.['checksNothing'] === true);
  const { idempotent = [], intents = {} } = workload;
  const options = {
    isOnlyCheck: complaint !== undefined,
    idempotent,
    ...(Object.keys(intents).length > 0 && { intents }),
  };
  return [
    ...checks.map((check) => (check === complaint ? { checker: check.checker } : check)),
    { checker: effectsChecker, options },
  ];
}

/**
 * The most clients that the sweep can use, and its first timeout. It measures the service first,
 * and then chooses how many it does use.
 */
function serviceClients({ resolved, cluster }: RunContext): ClientSettings {
  const settings = resolved.sweep!;
  return {
    concurrency: threadCount(settings, clientNodes(cluster.topology).length),
    operationTimeoutMs: settings.operationTimeoutMs ?? firstTimeoutMs,
    keepsHistory: true,
  };
}

function sweepLoadOf(run: ActiveRun): Load {
  const sweep = new Sweep(run);
  return {
    includesRecovery: true,
    hasStopped: () => sweep.hasStopped,
    async run() {
      if (!run.isVirtual) await sweep.prepare();
      // Holds (delays of database statements that provoke races) start off. Each step turns them on
      // for as long as it needs them.
      const { until, mark } = beginLoad(run, { holdsStatements: false });
      run.interpreter.markPhase('load', mark);
      await sweep.run(until);
      return run.loadWatch?.end();
    },
  };
}
