/** What the evidence of a fault at a log line adds: that it came late, or why it did not come. */
import type { CountedDiskCall, DiskCall, LateLine } from '../src/core/faults/crash-point.ts';
import type { Cluster } from '../src/core/seams/runtime.ts';
import { nearest } from '../src/core/text/nearest.ts';
import { crashPointsOf } from './reach-point.ts';

export const lateLineReasons: Readonly<Record<LateLine, string>> = {
  container: "a container's output is seen late, and cannot be held",
  buffered: 'the node buffers its log, so lines are seen late',
  verbose: 'the node logs so much that its output is seen late, and cannot be held',
};

/** A remark in parentheses, to follow the description of the point. Usually it is empty. */
export async function lineNote(cluster: Cluster, { call, files }: DiskCall): Promise<string> {
  if (call !== 'line') return '';
  const seen = await linesOf(cluster);
  const same = seen.filter((line) => line.files === files);
  const late = same.find((line) => line.late !== undefined)?.late;
  if (late !== undefined) return ` (${lateLineReasons[late]})`;
  if (same.length > 0) return '';
  if (seen.length === 0) return ' (the nodes have logged nothing)';
  const kinds = seen.map((line) => line.files);
  const similar = kinds.find((kind) => kind.startsWith(files)) ?? nearest(files, kinds);
  return ` (not in the run's line-kinds.txt${similar === undefined ? '' : `, which has ${similar}`})`;
}

async function linesOf(cluster: Cluster): Promise<CountedDiskCall[]> {
  const calls = cluster.topology.nodes.map((node) => crashPointsOf(cluster).calls(node));
  return (await Promise.all(calls)).flat().filter(({ call }) => call === 'line');
}
