/**
 * Wrong wall clocks for any server that runs as a process of this host: implements the runtime
 * seam's `Clocks` in the memory of the node's processes; see `patch.ts`.
 *
 * A node's clock stays as it is while the node is dead or frozen. Programs that it starts get it
 * within milliseconds.
 */
import { correctClock, NodeClock, type ClockState } from '../../../nodes/sdk/node-clock.ts';
import type { NodeId } from '../../core/ids.ts';
import { usesEnv } from '../../core/roles.ts';
import type { ClockReading, Clocks } from '../../core/seams/host-faults.ts';
import type { ClusterSpec } from '../../core/seams/runtime.ts';
import { hostDate, nsPerMs, trueTimeNow } from '../../core/time.ts';
import { clockCapabilities } from '../capabilities.ts';
import { NodeProcesses } from './node-processes.ts';
import { patchClocks, places, readSettings } from './patch.ts';
import { refuseUnchangeable, type Updated } from './refuse.ts';
import { decodeSettings, encodeSettings } from './settings.ts';

/** How often new processes are looked for. */
const watchMs = 20;
/** A new process may soon become another program, as a shell does; an old one rarely does. */
const roundsYoung = 50;
const roundsBetweenChecks = 10;

export interface ProcessClocks extends Clocks, Disposable {
  /** To be called at once when a node's process was started. */
  started(node: NodeId, leader: number): void;
  /** Throws an environment error if a node runs a program whose clock cannot be changed. */
  check(): void;
}

/**
 * For runs with faults of servers' clocks; undefined for others. Throws an environment error if
 * this host's processes cannot have clocks of their own.
 */
export const clocksOfServers = ({
  system,
  needs,
  topology,
}: ClusterSpec): ProcessClocks | undefined =>
  !usesEnv(system) && needs.some((need) => clockCapabilities.includes(need))
    ? processClocks(topology.nodes)
    : undefined;

export function processClocks(nodes: readonly NodeId[]): ProcessClocks {
  places();
  const epochMs = hostDate().getTime() - trueMsNow();
  const correct = correctClock(epochMs);
  const planned = new Map(nodes.map((node) => [node, { state: correct, changes: 0 }]));
  const settingsOf = (node: NodeId): Buffer => {
    const { state, changes } = planned.get(node)!;
    return encodeSettings(state, changes);
  };
  const processes = new NodeProcesses();
  const update = (isDue: (pid: number) => boolean = () => true): readonly Updated[] => {
    const settings = new Map(nodes.map((node) => [node, settingsOf(node)]));
    return [...processes.find()]
      .filter(([pid]) => isDue(pid))
      .map(([pid, node]) => ({ pid, node, patched: patchClocks(pid, settings.get(node)!) }));
  };
  let round = 0;
  const watch = setInterval(() => {
    round += 1;
    update((pid) => round % roundsBetweenChecks === 0 || processes.roundsOf(pid) < roundsYoung);
  }, watchMs);

  const change = async (node: NodeId, fault: (clock: NodeClock) => void): Promise<void> => {
    const { state, changes } = planned.get(node)!;
    const clock = new NodeClock(state, trueMsNow);
    fault(clock);
    planned.set(node, { state: clock.state, changes: changes + 1 });
    update();
  };

  return {
    started: (node, leader) => processes.add(node, leader),
    check: () => refuseUnchangeable(update()),
    offset: (node, offsetMs) => change(node, (clock) => clock.offset(offsetMs)),
    drift: (node, rate) => change(node, (clock) => clock.drift(rate)),
    strobe: (node, offsetMs, periodMs) => change(node, (clock) => clock.strobe(offsetMs, periodMs)),
    heal: (node) => change(node, (clock) => clock.heal()),
    async read(node) {
      const running = update().filter((each) => each.node === node);
      const inMemory = settingsInMemory(running);
      if (inMemory.length === 0)
        return { ...readingOf(planned.get(node)!.state, trueMsNow()), isPlanned: true };
      // If the processes disagree, the reading must not confirm the plan.
      const differing = inMemory.filter((each) => each?.equals(settingsOf(node)) !== true);
      const [settings] = differing.length > 0 ? differing : inMemory;
      const state = settings === undefined ? correct : decodeSettings(settings, epochMs);
      return readingOf(state, trueMsNow());
    },
    [Symbol.dispose]: () => clearInterval(watch),
  };
}

const trueMsNow = (): number => trueTimeNow() / nsPerMs;

/** The settings of each live process; undefined for one that has the kernel's own clock. */
const settingsInMemory = (processes: readonly Updated[]): (Buffer | undefined)[] =>
  processes.flatMap(({ pid, patched }) => {
    if (patched === 'gone') return [];
    const settings = readSettings(pid);
    // A process that was just patched and has no settings has ended, or is another program by now.
    return patched === 'done' && settings === undefined ? [] : [settings];
  });

function readingOf(state: ClockState, atMs: number): ClockReading {
  const clock = new NodeClock(state, () => atMs);
  return { trueMs: clock.trueDate(), wallMs: clock.wallNow() };
}
