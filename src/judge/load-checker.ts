/** Creates a checker from its spec, and loads only the code that it needs. */
import { linearizableFrom } from '../../checkers/linearizability/options.ts';
import type { Checker, CheckerSpec } from '../core/seams/checker.ts';
import type { Workload } from '../core/seams/workload.ts';

/**
 * `workloads` has the user-defined checkers. The default checker of history files is created
 * without the registry, which takes longer to load than a short history takes to check.
 */
export async function loadChecker(
  spec: CheckerSpec,
  workloads: () => Promise<Readonly<Record<string, Workload>>>,
): Promise<Checker> {
  if (spec.checker === 'linearizable') return linearizableFrom(spec.options ?? {});
  const { checkerOf } = await importAllCheckers();
  return checkerOf(spec, workloads);
}

export const importAllCheckers = () => import('../config/definitions/checker-of-spec.ts');
