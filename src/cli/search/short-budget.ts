/** Says how much time a first round needs, from the part of it that fitted into the budget. */
import { isCalm } from '../../core/findings/sweep-table.ts';
import type { Plan } from '../../core/model/plan.ts';
import { furtherWorkloadsOf } from '../../run/promises/needed-workloads.ts';
import { isBranch } from '../../run/plan/sweep-settings.ts';
import { clusterFolders, readCluster } from '../../store/clusters.ts';

/** The final reads, the crash images and the first starts follow the steps. */
const margin = 1.5;
const roundedTo = 30;

export function shortBudgetText(plan: Plan, folder: string, budgetSeconds: number): string {
  const clusters = clusterFolders(folder)
    .map(readCluster)
    .filter((cluster) => !isBranch(cluster.plan));
  const rows = clusters.flatMap(({ plan: { workload }, verdict: { sweep = [] } }) =>
    sweep
      .filter((row) => row.outcome !== 'not-tried' && !isCalm(row))
      .map(({ id, outcome }) => ({ key: `${workload} ${id}`, workload, outcome })),
  );
  const countOf = (some: typeof rows): number => new Set(some.map(({ key }) => key)).size;
  const done = countOf(rows.filter(({ outcome }) => !['cut-off', 'not-run'].includes(outcome)));
  const begun = new Set(rows.map(({ workload }) => workload)).size;
  const all = Math.round((countOf(rows) / (begun || 1)) * (1 + furtherWorkloadsOf(plan).length));
  const problem = `--budget-seconds ${budgetSeconds} is too short for the first round`;
  if (done === 0)
    return `${problem}, which did not finish one step; dsp sweep --depth first shows what it needs`;
  const needed = Math.ceil((margin * budgetSeconds * all) / done / roundedTo) * roundedTo;
  return `${problem}, which needs about ${needed} s: ${done} of its ${all} steps ran`;
}
