/** The load phase of a cluster's sweep: the interpreter runs the driver while the steps use it. */
import type { ActiveRun } from '../../run/phases/active-run.ts';
import { workloadContext } from '../../run/phases/generators.ts';
import { beginLoad, type Load } from '../../run/phases/load.ts';
import { StepControls } from '../controls.ts';
import { environmentOf } from '../environment.ts';
import { noteSmallWrites, padValuesAtDiskFaults } from './large-writes.ts';
import { ClusterSweep } from './subject.ts';

export const clusterSweepLoadOf = (run: ActiveRun): Load => ({
  includesRecovery: false,
  hasStopped: () => false,
  async run() {
    const { plan, resolved, interpreter } = run;
    const { until, mark } = beginLoad(run, { holdsStatements: run.actions !== undefined });
    const operations = resolved.workload.generator(workloadContext(plan, resolved, 'load'));
    const loadEnded = new AbortController();
    const signal = AbortSignal.any([until, loadEnded.signal]);
    const controls = new StepControls(environmentOf(run, signal), operations);
    const sweep = new ClusterSweep(run, controls);
    padValuesAtDiskFaults(run);
    interpreter.markPhase('load', mark);
    // An interruption rejects the step that is running, which is not a failure.
    const failure = sweep
      .runSteps()
      .then(() => noteSmallWrites(run, controls.environment))
      .then(
        () => undefined,
        (error: unknown) => (signal.aborted ? undefined : { error }),
      )
      .finally(() => controls.driver.end());
    const loading = interpreter.interpret(controls.driver, until).finally(() => loadEnded.abort());
    await (run.actions?.during(loading) ?? loading);
    // A random reset would reopen a watch or a session that the faults have left stuck.
    if (run.rules.patternScenarios) run.cluster.allowResets?.(false);
    const failed = await failure;
    if (failed !== undefined) throw failed.error;
    await run.loadWatch?.end();
  },
});
