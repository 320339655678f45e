/**
 * The nodes of one cluster in any runtime: implements the runtime seam's `Nodes` with a function
 * that launches one node.
 *
 * A node is ready when it answers the controller's status request. Unexpected exits are reported.
 * Operations on one node run one after the other: a kill during a start kills the started process,
 * and a second restart waits for the first, as when two nemeses heal at once.
 */
import { join } from 'node:path';
import { harnessError } from '../core/errors.ts';
import type { NodeId } from '../core/model/ids.ts';
import { areSettled, roleAt, usesEnv } from '../core/model/roles.ts';
import { rulesOf } from '../core/model/rules.ts';
import type { Disks } from '../core/seams/host-faults.ts';
import type { ClusterSpec, ExitListener, Nodes } from '../core/seams/runtime.ts';
import { hostDate } from '../core/time.ts';
import { serviceNodes } from '../core/model/topology.ts';
import { createMutex } from '../network/links/mutex.ts';
import { crashBytesMax, crashLineIn } from './crash-line.ts';
import { relaunching, withWorkers } from './dependent-node.ts';
import { outputSizes, outputsSince, type OutputSizes } from './error-line.ts';
import {
  allowingSlowStart,
  type Question,
  type Startup,
  untilFinished,
  untilReady,
  untilReadyOrLater,
} from './readiness.ts';
import { type HealthChecks, nodeHealth } from './health.ts';
import type { RunningNode, Launch } from './running-node.ts';
import { startInOrder } from './start-order.ts';
import { startupTimesOf } from './startup-times.ts';
import { terminate } from './terminate.ts';

/** What starting and stopping nodes needs from their disks. */
export type NodeDisks = Pick<DiskInjector, 'emptyDisk'> & Partial<DiskInjector>;

export interface LaunchedNodes extends Nodes, AsyncDisposable {
  startAll(signal: AbortSignal): Promise<void>;
  /** The node's process may exit by itself from now on, also one that is being started. */
  mayExit(node: NodeId): void;
  /** Kills the node and runs `act` before the node can be started again. */
  readonly whileDead: WhileDead;
}

type WhileDead = <T>(node: NodeId, act: () => Promise<T>) => Promise<T>;

/**
 * From when on files in a data folder count as the node's data. What a server writes during startup
 * may be a pid file, or come from its configuration, while its data is elsewhere.
 */
export const dataSince = ({ system }: ClusterSpec, readyAt: Date): Date =>
  usesEnv(system) ? new Date(0) : readyAt;

export const nodeFolder = (runFolder: string, node: NodeId): string =>
  join(runFolder, 'nodes', node);

/**
 * All nodes of the spec, not started yet. Disposal kills those that dsp has started.
 */
export function launchedNodes(
  spec: ClusterSpec,
  launch: Launch,
  checks: HealthChecks,
  { hasFaultyDisk = () => false, emptyDisk, onRestarted }: NodeDisks,
): LaunchedNodes {
  const ids = serviceNodes(spec.topology);
  const running = new Map<NodeId, RunningNode>();
  const outputAtStart = new Map<NodeId, OutputSizes>();
  const readyAt = new Map<NodeId, Date>();
  let closed = false;
  /** Restarted nodes that are not ready yet. A pause ends `restarting`, but not `startingUp`. */
  const restarting = new Set<RunningNode>();
  const [startingUp, killed] = [new WeakSet<RunningNode>(), new WeakSet<RunningNode>()];
  const expectedEnds = new Set<RunningNode | NodeId | undefined>();
  const exits = exitLog();
  const inTurn = mutexPerNode(spec.topology.nodes);
  const times = startupTimesOf(spec, checks.clock);
  const health = nodeHealth(spec, checks, running, (node, asked) => {
    if (!startingUp.delete(asked)) return;
    readyAt.set(node, hostDate());
    times?.ready(asked);
    onRestarted?.(node);
  });
  const launchOnce = withWorkers(spec, launch, checks.clock);

  const killNow = async (node: NodeId): Promise<void> => {
    const victim = running.get(node);
    if (victim === undefined) return;
    expectedEnds.add(victim);
    killed.add(victim);
    restarting.delete(victim);
    await victim.kill();
  };
  const kill = (node: NodeId) => inTurn(node, () => killNow(node));
  const whileDead: WhileDead = (node, act) => inTurn(node, () => killNow(node).then(act));

  /** Launches the node. An earlier process of it that still runs is replaced. */
  const start = async (node: NodeId, launchIt: Launch = launchOnce): Promise<RunningNode> => {
    if (isOwn(spec, node)) await killNow(node);
    if (closed) throw harnessError(`${node} was to be started after the end of its cluster`);
    const folder = nodeFolder(spec.runFolder, node);
    const before = outputSizes(folder);
    outputAtStart.set(node, before);
    if (ids.includes(node)) expectedEnds.delete(node);
    else expectedEnds.add(node);
    const started = await launchIt(node);
    if (expectedEnds.has(node)) expectedEnds.add(started);
    running.set(node, started);
    void started.ended.then((how) => {
      if (expectedEnds.has(started) || hasFaultyDisk(node)) return;
      const error = crashLineIn(outputsOf(started, folder, before, crashBytesMax), how);
      exits.report(node, how, error);
    });
    return started;
  };

  const restart = async (node: NodeId): Promise<void> => {
    const { clock } = checks;
    const hasDependencies = (roleAt(spec, node).dependsOn ?? []).length > 0;
    const isStartingUp = (started: RunningNode) => startingUp.has(started);
    const launchUntilReady = () => relaunching(() => launchOnce(node), isStartingUp, clock);
    const started = await inTurn(node, async () => {
      const present = running.get(node);
      if (present !== undefined && restarting.has(present)) return present;
      const fresh = await start(node, hasDependencies ? launchUntilReady : launchOnce);
      restarting.add(fresh);
      startingUp.add(fresh);
      times?.restarted(node, fresh);
      readyAt.delete(node);
      void fresh.ended.then(() => restarting.delete(fresh));
      return fresh;
    });
    const isWaiting = async () =>
      isStartingUp(started) &&
      !expectedEnds.has(started) &&
      (await health.status(node)) === undefined;
    // A nemesis cannot wait as long as a slow start takes.
    const isSlow = spec.awaitsSlowStarts && times!.firstStartMs(node) > spec.readyTimeoutMs / 2;
    const mayBeLate = hasDependencies || isSlow === true;
    const waiting = mayBeLate
      ? untilReadyOrLater(isWaiting, clock)
      : ready(startupOf(node, started), health.status);
    await waiting.finally(() => {
      restarting.delete(started);
      // After a pause or a timeout, nothing else would notice that the node has become ready.
      if (!mayBeLate && times?.isStarting(started))
        void untilReadyOrLater(
          async () => !closed && times.isStarting(started) && isWaiting(),
          clock,
        );
    });
  };

  const startupOf = (node: NodeId, started: RunningNode): Startup => {
    const folder = nodeFolder(spec.runFolder, node);
    return {
      node,
      system: spec.system,
      folder,
      started,
      clock: checks.clock,
      timeoutMs: spec.readyTimeoutMs + (started.startPeriodMs ?? 0),
      output: () => outputsOf(started, folder, outputAtStart.get(node)!),
      lastError: () => health.lastError(node),
      hasFaultyDisk: () => hasFaultyDisk(node),
    };
  };

  const ready = async (startup: Startup, ask: Question, signal?: AbortSignal): Promise<void> => {
    if (await untilReady(startup, ask, signal)) readyAt.set(startup.node, hostDate());
  };

  return {
    ids,
    kill,
    async terminate(node, graceSeconds) {
      const victim = running.get(node);
      if (victim === undefined) return undefined;
      if (startingUp.has(victim) && (await health.status(node)) === undefined) return undefined;
      // Only the signal takes a turn: other faults may strike during the grace period.
      return inTurn(node, async () => {
        if (killed.has(victim) || (await victim.state()) !== 'running') return undefined;
        expectedEnds.add(victim);
        return terminate(victim, roleAt(spec, node), {
          graceSeconds,
          followsImages: rulesOf(spec).followsImages,
          clock: checks.clock,
          kill: () => inTurn(node, async () => (killed.has(victim) ? undefined : victim.kill())),
          wasKilled: () => killed.has(victim),
        });
      });
    },
    empty: (node) => whileDead(node, () => emptyDisk(node, readyAt.get(node) ?? hostDate())),
    status: health.status,
    lastKnownLeader: health.lastKnownLeader,
    address: (node) => checks.addressOf?.(node) ?? running.get(node)!.address,
    state: async (node) => (await running.get(node)?.state()) ?? 'dead',
    pause: (node) => inTurn(node, async () => running.get(node)?.pause()),
    resume: (node) => inTurn(node, async () => running.get(node)?.resume()),
    restart,
    ...(times && { restarts: () => times.restarts() }),
    whileDead,
    mayExit: (node) => void expectedEnds.add(running.get(node)).add(node),
    async areSettled() {
      const answers = await Promise.all(ids.map(health.status));
      return areSettled(
        spec,
        ids,
        answers.filter((each) => each !== undefined),
      );
    },
    onUnexpectedExit: exits.listen,
    startAll(signal) {
      return startInOrder(spec, async (node, isJob) => {
        signal.throwIfAborted();
        const started = await inTurn(node, () => start(node));
        const startup = allowingSlowStart(startupOf(node, started), spec, running);
        if (isJob) return untilFinished(startup, signal);
        const starting = ready(startup, health.firstRequest, signal);
        times?.measureFirst(node, starting);
        return starting;
      });
    },
    [Symbol.asyncDispose]() {
      closed = true;
      return allSettled(spec.topology.nodes.filter((node) => isOwn(spec, node)).map(kill));
    },
  };
}

const isOwn = (spec: ClusterSpec, node: NodeId): boolean => !roleAt(spec, node).external;

/** A listener also learns of the exits before it. */
function exitLog(): Readonly<{ report: ExitListener; listen: Nodes['onUnexpectedExit'] }> {
  const exits: Parameters<ExitListener>[] = [];
  const listeners: ExitListener[] = [];
  return {
    report(...exit) {
      exits.push(exit);
      for (const listener of listeners) listener(...exit);
    },
    listen(listener) {
      for (const exit of exits) listener(...exit);
      listeners.push(listener);
    },
  };
}

function mutexPerNode(nodes: readonly NodeId[]) {
  const mutexes = new Map(nodes.map((node) => [node, createMutex()]));
  return <T>(node: NodeId, work: () => Promise<T>): Promise<T> => mutexes.get(node)!(work);
}

/** Rejects with the first error when all have ended. */
async function allSettled(ends: readonly Promise<void>[]): Promise<void> {
  const outcomes = await Promise.allSettled(ends);
  const failed = outcomes.find((outcome) => outcome.status === 'rejected');
  if (failed !== undefined) throw failed.reason;
}

const outputsOf = (
  started: RunningNode,
  folder: string,
  before: OutputSizes,
  bytesMax?: number,
): string[] =>
  started.output === undefined ? outputsSince(folder, before, bytesMax) : [started.output()];

export interface DiskInjector {
  disks(nodes: Pick<LaunchedNodes, 'whileDead' | 'mayExit'>): Disks;
  /** Whether the node's disk has a fault that may make it exit. */
  readonly hasFaultyDisk: (node: NodeId) => boolean;
  /**
   * Removes everything from the disk of a dead node. False if it had written nothing there.
   * `readyAt` is the host's date at the end of the node's last startup.
   */
  readonly emptyDisk: (node: NodeId, readyAt: Date) => Promise<boolean>;
  /** Called when a restarted node has finished its startup. */
  readonly onRestarted?: (node: NodeId) => void;
  /** Ends the set-up: makes everything on all disks durable. */
  settle?(): Promise<void>;
}
