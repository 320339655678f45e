/**
 * Wrong wall clocks for any server that runs as a process of this host: implements the runtime
 * seam's `Clocks` in the memory of the node's processes; see `tracer/main.ts`.
 *
 * A node's clock stays as it is while the node is dead or frozen. Programs that it starts have it
 * from their first instruction.
 */
import { correctClock, NodeClock, type ClockState } from '../../../nodes/sdk/node-clock.ts';
import type { NodeId } from '../../core/model/ids.ts';
import { usesEnv } from '../../core/model/roles.ts';
import type { ClockReading, Clocks } from '../../core/seams/host-faults.ts';
import type { ClusterSpec } from '../../core/seams/runtime.ts';
import { hostDate, nsPerMs, trueTimeNow } from '../../core/time.ts';
import { clockCapabilities } from '../capabilities.ts';
import { refuseUnchangeable } from './refuse.ts';
import { decodeSettings, encodeSettings } from './settings.ts';
import { startTracer } from './start-tracer.ts';

export interface ProcessClocks extends Clocks, AsyncDisposable {
  /** Precedes the command of a node that is started on this host, and waits for `started`. */
  readonly launcher: readonly string[];
  /** Aborted when the clocks cannot be kept up; the run must end without a verdict then. */
  readonly lost: AbortSignal;
  /** To be called at once when a node's process was started, with or without the launcher. */
  started(node: NodeId, leader: number): void;
  /** Throws an environment error if a node runs a program whose clock cannot be changed. */
  check(): Promise<void>;
}

/**
 * For runs with faults of servers' clocks; undefined for others. Throws an environment error if
 * this host's processes cannot have clocks of their own.
 */
export const clocksOfServers = async ({
  system,
  needs,
  topology,
}: ClusterSpec): Promise<ProcessClocks | undefined> =>
  !usesEnv(system) && needs.some((need) => clockCapabilities.includes(need))
    ? processClocks(topology.nodes)
    : undefined;

export async function processClocks(nodes: readonly NodeId[]): Promise<ProcessClocks> {
  await using starting = new AsyncDisposableStack();
  const tracer = starting.use(await startTracer());
  const epochMs = hostDate().getTime() - trueMsNow();
  const correct = correctClock(epochMs);
  const planned = new Map(nodes.map((node) => [node, { state: correct, changes: 0 }]));
  const settingsOf = (node: NodeId): Buffer => {
    const { state, changes } = planned.get(node)!;
    return encodeSettings(state, changes);
  };
  const set = (node: NodeId) => tracer.api.set(node, settingsOf(node));
  await Promise.all(nodes.map(set));

  const change = async (node: NodeId, fault: (clock: NodeClock) => void): Promise<void> => {
    const { state, changes } = planned.get(node)!;
    const clock = new NodeClock(state, trueMsNow);
    fault(clock);
    planned.set(node, { state: clock.state, changes: changes + 1 });
    await set(node);
  };

  const resources = starting.move();
  return {
    launcher: tracer.launcher,
    lost: tracer.lost,
    // `lost` reports a failure.
    started: (node, leader) => void tracer.api.attach(node, leader).catch(() => {}),
    check: async () => refuseUnchangeable(await tracer.api.read()),
    offset: (node, offsetMs) => change(node, (clock) => clock.offset(offsetMs)),
    drift: (node, rate) => change(node, (clock) => clock.drift(rate)),
    strobe: (node, offsetMs, periodMs) => change(node, (clock) => clock.strobe(offsetMs, periodMs)),
    heal: (node) => change(node, (clock) => clock.heal()),
    async read(node) {
      const running = (await tracer.api.read()).filter((each) => each.node === node);
      if (running.length === 0)
        return { ...readingOf(planned.get(node)!.state, trueMsNow()), isPlanned: true };
      // If the processes disagree, the reading must not confirm the plan.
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
