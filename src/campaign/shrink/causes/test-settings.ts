/**
 * The settings with which a scenario tests the same system as a recorded plan. The candidates are
 * planned from these, as the regression test is, so the measured rate is that of the test.
 */
import { isDeepStrictEqual } from 'node:util';
import { configSchema } from '../../../config/schema.ts';
import { checkSecondsOf } from '../../../config/settings.ts';
import { modeNameOf } from '../../../core/model/mode-traits.ts';
import type { Plan } from '../../../core/model/plan.ts';
import { traitsOf } from '../../../core/model/runtime-traits.ts';
import { sweepScenario } from '../../../core/model/scenarios.ts';
import { withoutTries } from '../../../core/model/sweep-tries.ts';
import { sweepKeepGoing, sweepName, sweepOnly } from '../../../core/model/sweep.ts';
import type { Definitions } from '../../../run/plan/definitions.ts';
import { withDefaultOptions } from '../../../run/plan/plan.ts';
import { fixedSettings, sweepSkip } from '../../../run/plan/sweep-settings.ts';
import type { RunTestOptions } from '../../testing/test-run.ts';

const selections = new Set([sweepOnly, sweepScenario, sweepKeepGoing, 'sweep.shard']);
/** An audit uses these to change the leader, but a system need not survive them. */
const auditFamilies = ['partition', 'pause'];
/** Replaces a configured time limit, which is meant for other runs. */
const timeLimitSeconds = 600;

export function settingsForTest(plan: Plan, definitions: Definitions): RunTestOptions {
  const { system, workload, nodes, given } = plan;
  const { hasHostProxies, usesImages } = traitsOf(plan.runtime);
  const defaults: Readonly<Record<string, unknown>> = configSchema.parse({});
  const optional: RunTestOptions = {
    runtime: plan.runtime,
    rate: plan.rateOpsPerSec === 0 ? 'max' : plan.rateOpsPerSec,
    ...(fixedSettings(plan).includes('concurrency') && { concurrency: plan.concurrency }),
    ...(given?.settings.includes('timeLimit') && { timeLimit: timeLimitSeconds }),
    bug: [...plan.bugs],
    ...(hasHostProxies && { toxiproxy: plan.toxiproxy }),
    ...(usesImages && { image: plan.images }),
    network: plan.network ?? 'auto',
    operationTimeoutMs: plan.operationTimeoutMs,
    readyTimeoutMs: plan.readyTimeoutMs,
    statusTimeoutMs: plan.statusTimeoutMs,
    recoveryBoundSeconds: plan.recoveryBoundSeconds,
    quietSeconds: plan.quietSeconds,
    ...(plan.checkBudgetSeconds !== checkSecondsOf(plan.timeLimitSeconds) && {
      checkBudgetSeconds: plan.checkBudgetSeconds,
    }),
    checkMemoryMegabytes: plan.checkMemoryMegabytes,
    option: optionsOf(plan, definitions),
  };
  const needed = Object.entries(optional).filter(
    ([key, value]) => given?.settings.includes(key) || !isDeepStrictEqual(value, defaults[key]),
  );
  // A file that the plan names and does not need has not been confirmed by the user.
  const config = definitions.file && given?.config;
  return { ...(config && { config }), system, workload, nodes, ...Object.fromEntries(needed) };
}

export const withTestOptions = (
  settings: RunTestOptions,
  options: Plan['options'],
): RunTestOptions => ({ ...settings, option: { ...settings.option, ...options } });

/** Without those that select steps, and those of random faults. */
function optionsOf(plan: Plan, definitions: Definitions): Plan['options'] {
  const sweep = { ...plan, nemeses: [sweepName], options: {} };
  const read = Object.entries(withDefaultOptions(sweep, withoutTries(plan).options, definitions));
  const options = Object.fromEntries(read.filter(([name]) => !selections.has(name)));
  const unused = auditFamilies.filter((family) => !plan.nemeses.includes(family));
  if (modeNameOf(plan) === 'sweep' || unused.length === 0) return options;
  return { ...options, [sweepSkip]: unused.join() };
}
