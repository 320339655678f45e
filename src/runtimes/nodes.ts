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
import type { ClusterSpec, Nodes } from '../core/seams/runtime.ts';
import { hostDate } from '../core/time.ts';
import { createMutex } from '../network/links/mutex.ts';
import { crashBytesMax, crashLineIn } from './crash-line.ts';
import { relaunching, withWorkers } from './dependent-node.ts';
import { outputSizes, outputsSince, type OutputSizes } from './error-line.ts';
import { Exits } from './exits.ts';
import { diedAtStart } from './failed-start.ts';
import {
  allowingSlowStart,
  type Question,
  type Startup,
  untilFinished,
  untilReady,
  untilReadyOrLater,
} from './readiness.ts';
import { type HealthChecks, type NodeHealth, nodeHealth } from './health.ts';
import type { RunningNode, Launch } from './running-node.ts';
import { startInOrder } from './start-order.ts';
import { startupTimesOf } from './startup-times.ts';
import { terminate } from './terminate.ts';

/** What starting and stopping nodes needs from their disks. */
export type NodeDisks = Pick<DiskInjector, 'emptyDisk'> & Partial<DiskInjector>;

export interface LaunchedNodes extends Nodes, AsyncDisposable {
  /** `checkGuarded` is called for the nodes of `ClusterSpec.guard`. */
  startAll(signal: AbortSignal, checkGuarded?: (node: NodeId) => Promise<void>): Promise<void>;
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
  onReady: (node: NodeId) => void = () => {},
): LaunchedNodes {
  const running = new Map<NodeId, RunningNode>();
  const outputAtStart = new Map<NodeId, OutputSizes>();
  const readyAt = new Map<NodeId, Date>();
  let closed = false;
  /** Restarted nodes that are not ready yet. A pause ends `restarting`, but not `startingUp`. */
  const restarting = new Set<RunningNode>();
  const startingUp = new WeakSet<RunningNode>();
  const killed = new WeakSet<RunningNode>();
  const expectedEnds = new Set<RunningNode | NodeId | undefined>();
  const exits = new Exits(spec, checks.clock);
  const inTurn = mutexPerNode(spec.topology.nodes);
  const times = startupTimesOf(spec, checks.clock);
  const health = nodeHealth(spec, checks, running, (node, asked) => {
    if (!startingUp.delete(asked)) return;
    readyAt.set(node, hostDate());
    times?.ready(asked);
    exits.ready(node);
    onRestarted?.(node);
    onReady(node);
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
    if (exits.services.includes(node)) expectedEnds.delete(node);
    else expectedEnds.add(node);
    const started = await launchIt(node);
    if (expectedEnds.has(node)) expectedEnds.add(started);
    running.set(node, started);
    void started.ended.then((how) => {
      if (expectedEnds.has(started) || hasFaultyDisk(node)) return;
      const error = crashLineIn(outputsOf(started, folder, before, crashBytesMax), how);
      if (exits.exited(node, how, error)) void exits.tryRestart(node, restart(node, started));
    });
    return started;
  };

  /** `crashed` is the process that the node's policy replaces, unless a nemesis comes first. */
  const restart = async (node: NodeId, crashed?: RunningNode): Promise<void> => {
    const { clock } = checks;
    const { dependsOn = [], readyMade } = roleAt(spec, node);
    const retries =
      dependsOn.length > 0 ||
      (exits.policyOf(node) !== undefined && (!readyMade || crashed !== undefined));
    const isStartingUp = (started: RunningNode) => startingUp.has(started);
    const onExit = (failed: RunningNode, how: string): void => {
      if (expectedEnds.has(node) || hasFaultyDisk(node)) return;
      exits.relaunched(node, how, crashLineIn(startupOf(node, failed).output(), how));
    };
    const policy = exits.policyOf(node) && { crashed, delayMs: exits.delayMsOf(node), onExit };
    const launchUntilReady = () => relaunching(() => launchOnce(node), isStartingUp, clock, policy);
    const started = await inTurn(node, async () => {
      const present = running.get(node);
      if (crashed && (closed || killed.has(crashed))) return undefined;
      if (present !== undefined && present !== crashed && restarting.has(present)) return present;
      const fresh = await start(node, retries ? launchUntilReady : launchOnce);
      restarting.add(fresh);
      startingUp.add(fresh);
      times?.restarted(node, fresh);
      readyAt.delete(node);
      void fresh.ended.then(() => restarting.delete(fresh));
      return fresh;
    });
    if (started === undefined) return;
    const isWaiting = async () =>
      isStartingUp(started) &&
      !expectedEnds.has(started) &&
      (await health.status(node)) === undefined;
    // A nemesis cannot wait as long as a slow start takes.
    const isSlow = spec.awaitsSlowStarts && times!.firstStartMs(node) > spec.readyTimeoutMs / 2;
    const mayBeLate = retries || isSlow === true;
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
    if (!(await untilReady(startup, ask, signal))) return;
    readyAt.set(startup.node, hostDate());
    onReady(startup.node);
  };

  return {
    get ids() {
      return exits.services;
    },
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
    restart: (node) => restart(node),
    ...(times && { restarts: () => times.restarts() }),
    whileDead,
    mayExit: (node) => void expectedEnds.add(running.get(node)).add(node),
    areSettled: () => haveSettled(spec, exits.services, health),
    supervision: exits.supervision((node) => running.get(node)!.state(), restart),
    onUnexpectedExit: exits.listen,
    startAll(signal, checkGuarded) {
      const startOnce = async (node: NodeId, isJob: boolean): Promise<void> => {
        signal.throwIfAborted();
        const started = await inTurn(node, () => start(node));
        const startup = allowingSlowStart(startupOf(node, started), spec, running);
        if (isJob) return untilFinished(startup, signal);
        const starting = ready(startup, health.firstRequest, signal);
        times?.measureFirst(node, starting);
        return starting;
      };
      if (!exits.isSupervised) return startInOrder(spec, startOnce, checkGuarded);
      const startSupervised = (node: NodeId, isJob: boolean): Promise<void> =>
        exits.firstStart(node, async () => {
          const earlier = running.get(node);
          const failure = await startOnce(node, isJob).catch((error: unknown) => ({ error }));
          const started = running.get(node);
          const how = started === earlier ? undefined : await exitStatusOf(started!);
          if (failure && (how === undefined || closed)) throw failure.error;
          if (how === undefined || (isJob && !failure)) return undefined;
          if (!isJob && exits.isPeriodic(node, how))
            return void exits.tryRestart(node, restart(node, started));
          // A node can exit while its first response is on the way.
          return {
            how,
            error: failure?.error ?? diedAtStart(startupOf(node, started!), how, undefined),
          };
        });
      return startInOrder(spec, startSupervised, checkGuarded);
    },
    [Symbol.asyncDispose]() {
      closed = true;
      return allSettled(spec.topology.nodes.filter((node) => isOwn(spec, node)).map(kill));
    },
  };
}

/** Undefined while it runs. */
const exitStatusOf = ({ ended }: RunningNode): Promise<string | undefined> =>
  Promise.race([ended, Promise.resolve(undefined)]);

const isOwn = (spec: ClusterSpec, node: NodeId): boolean => !roleAt(spec, node).external;

async function haveSettled(
  spec: ClusterSpec,
  ids: readonly NodeId[],
  { status }: NodeHealth,
): Promise<boolean> {
  const responses = await Promise.all(ids.map(status));
  const statuses = responses.filter((each) => each !== undefined);
  return areSettled(spec, ids, statuses);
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
