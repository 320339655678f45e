/** The coverage of the task that has just ended. Loaded only if a task asks for it. */
import { recordedCounts } from '../../runtimes/coverage/recorded.ts';
import { type FileCoverage, runCoverage } from '../../runtimes/coverage/run-coverage.ts';
import { simulatedCounts } from '../../runtimes/coverage/simulated.ts';
import { coverageFilterOf } from '../../runtimes/coverage/wanted.ts';
import type { Plan } from '../../core/model/plan.ts';
import type { Definitions } from '../../run/plan/definitions.ts';
import { clusterFolders } from '../../store/clusters.ts';

/** `folder` is the run's folder if its nodes were real processes, and undefined if simulated. */
export async function taskCoverage(
  plan: Plan,
  { systems }: Definitions,
  folder: string | undefined,
): Promise<FileCoverage[]> {
  // Selects the source files that count as the system's code.
  const wanted = coverageFilterOf(systems[plan.system]!);
  if (folder !== undefined)
    return runCoverage(
      clusterFolders(folder).flatMap((each) => Array.from(recordedCounts(each, wanted))),
    );
  return runCoverage(await simulatedCounts(wanted));
}
