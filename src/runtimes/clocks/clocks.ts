/**
 * Clock skew for any server that runs as a process of this host. Implements `Clocks` with a tracer
 * process that patches the clock functions in the memory of the node's processes; see
 * `tracer/main.ts`.
 *
 * A node keeps its skew while it is dead or paused. Programs that the node starts see the skewed
 * clock from their first instruction.
 */
import { correctClock, NodeClock, type ClockState } from '../../../nodes/sdk/node-clock.ts';
import type { NodeId } from '../../core/model/ids.ts';
import { usesEnv } from '../../core/model/roles.ts';
import type { ClockReading, Clocks } from '../../core/seams/host-faults.ts';
import type { ClusterSpec } from '../../core/seams/runtime.ts';
import { hostDate, nsPerMs, trueTimeNow } from '../../core/time.ts';
import { clockCapabilities } from '../capabilities.ts';
import { hasLeakSanitizer } from './leak-sanitizer.ts';
import { refuseUnchangeable } from './refuse.ts';
import { decodeSettings, encodeSettings } from './settings.ts';
import { startTracer, type TracerProcess } from './start-tracer.ts';

export interface ProcessClocks extends Clocks, AsyncDisposable {
  /** A prefix for the command of a node on this host. It delays the program until `started`. */
  readonly launcher: readonly string[];
  /** Aborted when the skew can no longer be maintained. The run must then end without a verdict. */
  readonly lost: AbortSignal;
  readonly tracer: TracerProcess['api'];
  /** Must be called right after a node's process was spawned, with or without the launcher. */
  started(node: NodeId, leader: number): void;
  /**
   * Throws an environment error if a node runs a program whose clock cannot be changed. Also finds
   * the nodes that have LeakSanitizer.
   */
  check(): Promise<void>;
}

/**
 * Starts the tracer if the run has clock faults on servers, and returns undefined otherwise. dsp's
 * own demo programs (`usesEnv`) need no tracer. Throws an environment error if this host cannot
 * skew the clock of a process.
 */
export const clocksOfServers = async (spec: ClusterSpec): Promise<ProcessClocks | undefined> =>
  tracesClocks(spec) ? processClocks(spec.topology.nodes) : undefined;

export const tracesClocks = ({ system, needs }: ClusterSpec): boolean =>
  !usesEnv(system) && needs.some((need) => clockCapabilities.includes(need));

export async function processClocks(nodes: readonly NodeId[]): Promise<ProcessClocks> {
  await using starting = new AsyncDisposableStack();
  const tracer = starting.use(await startTracer());
  // True time is this host's monotonic clock. `epochMs` is the date at which it was zero.
  const epochMs = hostDate().getTime() - trueMsNow();
  const correct = correctClock(epochMs);
  // The clock that each node should have, and how often it has been changed.
  const planned = new Map(nodes.map((node) => [node, { state: correct, changes: 0 }]));
  const settingsOf = (node: NodeId): Buffer => {
    const { state, changes } = planned.get(node)!;
    return encodeSettings(state, changes);
  };
  const sendSettings = (node: NodeId) => tracer.api.set(node, settingsOf(node));
  await Promise.all(nodes.map(sendSettings));

  const change = async (node: NodeId, fault: (clock: NodeClock) => void): Promise<void> => {
    const { state, changes } = planned.get(node)!;
    const clock = new NodeClock(state, trueMsNow);
    fault(clock);
    planned.set(node, { state: clock.state, changes: changes + 1 });
    await sendSettings(node);
  };

  const sanitized = new Set<NodeId>();
  const check = async (): Promise<void> => {
    const processes = await tracer.api.read();
    refuseUnchangeable(processes);
    for (const { node, pid } of processes) if (await hasLeakSanitizer(pid)) sanitized.add(node);
  };

  const resources = starting.move();
  return {
    launcher: tracer.launcher,
    lost: tracer.lost,
    tracer: tracer.api,
    // The rejection is ignored here, because `lost` reports the same failure.
    started: (node, leader) => void tracer.api.attach(node, leader).catch(() => {}),
    check,
    nodesWithoutLeakDetection: () => nodes.filter((node) => sanitized.has(node)),
    offset: (node, offsetMs) => change(node, (clock) => clock.offset(offsetMs)),
    drift: (node, rate) => change(node, (clock) => clock.drift(rate)),
    strobe: (node, offsetMs, periodMs) => change(node, (clock) => clock.strobe(offsetMs, periodMs)),
    heal: (node) => change(node, (clock) => clock.heal()),
    async read(node) {
      const running = (await tracer.api.read()).filter((each) => each.node === node);
      if (running.length === 0)
        return { ...readingOf(planned.get(node)!.state, trueMsNow()), isPlanned: true };
      // If any process has other settings than planned, report those, so the mismatch is not
      // hidden.
      const differing = running.find((each) => each.settings?.equals(settingsOf(node)) !== true);
      const { settings } = differing ?? running[0]!;
      const state = settings === undefined ? correct : decodeSettings(settings, epochMs);
      return readingOf(state, trueMsNow());
    },
    [Symbol.asyncDispose]: () => resources.disposeAsync(),
  };
}

const trueMsNow = (): number => trueTimeNow() / nsPerMs;

function readingOf(state: ClockState, atMs: number): ClockReading {
  const clock = new NodeClock(state, () => atMs);
  return { trueMs: clock.trueDate(), wallMs: clock.wallNow() };
}
