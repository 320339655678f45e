/** Compares a simulated run with its replay, cluster by cluster. */
import { join } from 'node:path';
import { clusterFolder, clusterFolders } from '../../store/clusters.ts';
import { compareRuns, type Comparison, linesInFolder } from '../recording/same-run.ts';

/** Covers the clusters that both have: the replay of one cluster's folder goes on to the next. */
export function compareClusters(recorded: string, replayed: string): Comparison {
  const again = clusterFolders(replayed);
  const total = { same: true as const, historyLines: 0, traceLines: 0 };
  for (const [index, folder] of clusterFolders(recorded).slice(0, again.length).entries()) {
    const comparison = compareRuns(linesInFolder(folder), linesInFolder(again[index]!));
    if (!comparison.same) {
      const file = join(clusterFolder('', index + 1), comparison.difference.file);
      return { same: false, difference: { ...comparison.difference, file } };
    }
    total.historyLines += comparison.historyLines;
    total.traceLines += comparison.traceLines;
  }
  return total;
}
