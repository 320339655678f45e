/**
 * `traces.json`: the length of each node's trace after all nodes had ended. A node that is killed
 * cannot mark the end of its trace, so the controller records it.
 *
 * The file is missing in runs of earlier versions, in unfinished runs, and in those whose
 * controller was killed.
 */
import { existsSync, renameSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { topologyOf, type ClusterSize } from '../core/model/topology.ts';
import { count, object, readJson } from './read-json.ts';
import { runFiles } from './run-folder.ts';

interface TraceEnds {
  readonly format: 'dsp-traces';
  readonly version: 1;
  /** By node; nodes that never traced anything are missing. */
  readonly bytes?: Readonly<Record<string, number>>;
}

/** Records the lengths when it is disposed of. All nodes must have ended by then. */
export const traceEnds = (folder: string, plan: ClusterSize): Disposable => ({
  [Symbol.dispose]() {
    const path = join(folder, runFiles.traces);
    const ends: TraceEnds = {
      format: 'dsp-traces',
      version: 1,
      bytes: lengthsOf(folder, plan),
    };
    writeFileSync(`${path}.tmp`, `${JSON.stringify(ends)}\n`);
    renameSync(`${path}.tmp`, path);
  },
});

function lengthsOf(folder: string, plan: ClusterSize): Record<string, number> {
  const paths = topologyOf(plan).nodes.map((node) => [node, tracePath(folder, node)] as const);
  const existing = paths.filter(([, path]) => existsSync(path));
  return Object.fromEntries(existing.map(([node, path]) => [node, statSync(path).size]));
}

/** The path of a node's trace, the same in every runtime. */
export const tracePath = (folder: string, node: string): string =>
  join(folder, runFiles.nodes, node, 'trace.jsonl');

/** The lengths by node; undefined for a run without them. */
export function readTraceEnds(folder: string): TraceEnds['bytes'] | undefined {
  const path = join(folder, runFiles.traces);
  return existsSync(path) ? readJson(path, schema).bytes : undefined;
}

const schema: z.ZodType<TraceEnds> = object({
  format: z.literal('dsp-traces', '"dsp-traces"'),
  version: z.literal(1, '1'),
  bytes: z.record(z.string(), count, 'an object of lengths').exactOptional(),
});
