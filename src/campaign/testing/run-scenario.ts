/** `runScenario`: runs a scenario from the user's own test suite. */
import type { ScenarioDefinition } from '../../core/seams/scenario.ts';
import type { RunScenarioOptions, TestRun } from './test-run.ts';

/**
 * Runs the scenario on fresh clusters, like `dsp test --scenario`. Resolves with the first run that
 * is `invalid`, or else with the last of `runs` valid ones. Rejects if too many are `unknown`, so a
 * scenario that was not reached never passes.
 */
export async function runScenario(
  scenario: ScenarioDefinition,
  options: RunScenarioOptions = {},
): Promise<TestRun> {
  // Loaded here, because a configuration file imports this module too and needs none of it.
  const { runScenarioInTurn } = await import('./scenario-runs.ts');
  return runScenarioInTurn(scenario, options);
}
