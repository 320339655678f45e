/** A recorder for three started nodes, whose logs and clock a test controls. */
import { appendFileSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { etcd } from '../../../nodes/etcd/system.ts';
import { eventLabels } from '../../../nodes/patterns/registry.ts';
import type { EventSources } from '../../core/model/system-events.ts';
import { topologyOf } from '../../core/model/topology.ts';
import type { Traced, TraceEventName } from '../../core/model/trace.ts';
import type { TrueTimeNs } from '../../core/time.ts';
import { tracePath } from '../../store/trace-ends.ts';
import { readTraceFiles } from '../../store/traces.ts';
import { TraceRecorder } from './recorder.ts';

export function recordedNodes(sources: EventSources = {}) {
  const runFolder = mkdtempSync(join(tmpdir(), 'dsp-recorder-'));
  const topology = topologyOf({ nodes: 3 });
  const system = { roles: etcd.roles, patterns: ['generation-clock'], ...sources };
  let nowNs = 0;
  const clock = { now: () => ++nowNs as TrueTimeNs };
  const recorder = new TraceRecorder(
    {},
    { system, topology, runFolder },
    { clock, isVirtual: false },
  );
  for (const node of topology.nodes) recorder.onLaunch(node);
  return {
    recorder,
    runFolder,
    clock,
    log(text: string | Uint8Array, file = 'n1/stderr.log'): void {
      appendFileSync(join(runFolder, 'nodes', file), text);
      recorder.poll();
    },
    /** The events of n1 as a checker reads them; by default those that dsp did not add itself. */
    events(name?: TraceEventName): Traced[] {
      const trace = readTraceFiles([{ path: tracePath(runFolder, 'n1'), name: 'n1' }]);
      const all = [...trace.of(...([...eventLabels.keys()] as TraceEventName[]))];
      return all.filter(({ event, seen }) => (name ? event === name : seen?.source !== 'dsp'));
    },
    [Symbol.dispose](): void {
      recorder[Symbol.dispose]();
      rmSync(runFolder, { recursive: true });
    },
  };
}
