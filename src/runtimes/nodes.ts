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
import type { NodeId } from '../core/ids.ts';
import { areSettled, roleAt, usesEnv } from '../core/roles.ts';
import type { HealthRequest, Role } from '../core/seams/role.ts';
import type { ClusterSpec, ExitListener, Nodes, NodeState } from '../core/seams/runtime.ts';
import type { NodeAddress, NodeStatus } from '../core/seams/system.ts';
import { type Clock, hostClock, hostDate, nsPerMs, sleep } from '../core/time.ts';
import { serviceNodes } from '../core/topology.ts';
import { createMutex } from '../links/mutex.ts';
import type { DiskInjector } from './cluster.ts';
import { crashBytesMax, crashLineIn } from './crash-line.ts';
import { asWorker, relaunching } from './dependent-node.ts';
import { errorLineIn, outputSizes, outputsSince, type OutputSizes } from './error-line.ts';
import { diedAtStart, didNotAnswer, jobFailed, jobTimedOut } from './failed-start.ts';
import { startInOrder } from './start-order.ts';

const readyPollMs = 20;
const dependentPollMs = 100;
const dependentWaitMs = 2000;

/** A node that has been started and may not be ready yet. */
export interface RunningNode {
  /** The address at which it answers the controller, without a link. */
  readonly address: NodeAddress;
  /** Resolves with the exit status when it has ended: `exit code 3`, `SIGKILL`. */
  readonly ended: Promise<string>;
  /** Looked up at each call, never cached. */
  state(): Promise<NodeState>;
  /** Resolves when all its processes have ended. */
  kill(): Promise<void>;
  pause(): Promise<void>;
  resume(): Promise<void>;
  /** Rejects while a starting node is not healthy by a check of its own. */
  checkHealth?(): Promise<void>;
  /** What it has logged; by default read from the files of its output. */
  output?(): string;
}

type Ask<Answer> = (running: RunningNode, timeoutMs: number, node: NodeId) => Promise<Answer>;

/** How the controller requests a node's status, and the clock for its timeouts. */
export interface HealthChecks {
  readonly clock: Clock;
  /** Rejects when the node has not answered in time. */
  readonly status: Ask<NodeStatus>;
  /** Replaces `status` until the nodes are set up, for systems with a `setUp`. */
  readonly canBeSetUp?: Ask<unknown>;
}

/** What starting and stopping nodes needs from their disks. */
export type NodeDisks = Pick<DiskInjector, 'emptyDisk'> & Partial<DiskInjector>;

/** Starts a stopped node on its existing disk. */
export type Launch = (node: NodeId) => Promise<RunningNode>;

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
 * All nodes of the spec, not started yet. Disposal kills those that run.
 */
export function launchedNodes(
  spec: ClusterSpec,
  launch: Launch,
  { clock, status: ask, canBeSetUp }: HealthChecks,
  { hasFaultyDisk = () => false, emptyDisk, onRestarted }: NodeDisks,
): LaunchedNodes {
  const ids = serviceNodes(spec.topology);
  const running = new Map<NodeId, RunningNode>();
  /** The size of each node's output at its last start. */
  const outputBefore = new Map<NodeId, OutputSizes>();
  /** The error of each node's last status request, if it failed. */
  const unanswered = new Map<NodeId, unknown>();
  const readyAt = new Map<NodeId, Date>();
  let closed = false;
  let lastLeader: Pick<NodeStatus, 'leader' | 'generation'> | undefined;
  /** Restarted nodes that are not ready yet. A pause ends `restarting`, but not `startingUp`. */
  const restarting = new Set<RunningNode>();
  const startingUp = new WeakSet<RunningNode>();
  const healthy = new WeakSet<RunningNode>();
  const expectedEnds = new Set<RunningNode | NodeId | undefined>();
  const unexpectedEnds: Parameters<ExitListener>[] = [];
  const listeners: ExitListener[] = [];
  const inTurn = mutexPerNode(spec.topology.nodes);

  const killNow = async (node: NodeId): Promise<void> => {
    const victim = running.get(node);
    if (victim === undefined) return;
    expectedEnds.add(victim);
    restarting.delete(victim);
    await victim.kill();
  };
  const kill = (node: NodeId) => inTurn(node, () => killNow(node));
  const whileDead: WhileDead = (node, act) => inTurn(node, () => killNow(node).then(act));

  const isWorker = (node: NodeId) => roleAt(spec, node).ports === undefined;
  const launchOnce: Launch = (node) =>
    isWorker(node) ? launch(node).then((started) => asWorker(started, clock)) : launch(node);
  const launchUntilReady: Launch = (node) =>
    relaunching(
      () => launchOnce(node),
      (started) => startingUp.has(started),
      clock,
    );
  const hasDependencies = (node: NodeId) => (roleAt(spec, node).dependsOn ?? []).length > 0;

  /** Launches the node. An earlier process of it that still runs is replaced. */
  const start = async (node: NodeId, launchIt = launchOnce): Promise<RunningNode> => {
    await killNow(node);
    if (closed) throw harnessError(`${node} was to be started after the end of its cluster`);
    const folder = nodeFolder(spec.runFolder, node);
    const before = outputSizes(folder);
    outputBefore.set(node, before);
    if (ids.includes(node)) expectedEnds.delete(node);
    else expectedEnds.add(node);
    const started = await launchIt(node);
    if (expectedEnds.has(node)) expectedEnds.add(started);
    running.set(node, started);
    void started.ended.then((how) => {
      if (expectedEnds.has(started) || hasFaultyDisk(node)) return;
      const error = crashLineIn(outputsOf(started, folder, before, crashBytesMax), how);
      unexpectedEnds.push([node, how, error]);
      for (const listener of listeners) listener(node, how, error);
    });
    return started;
  };

  const restart = async (node: NodeId): Promise<void> => {
    const started = await inTurn(node, async () => {
      const present = running.get(node);
      if (present !== undefined && restarting.has(present)) return present;
      const fresh = await start(node, hasDependencies(node) ? launchUntilReady : launchOnce);
      restarting.add(fresh);
      startingUp.add(fresh);
      readyAt.delete(node);
      void fresh.ended.then(() => restarting.delete(fresh));
      return fresh;
    });
    const waiting = hasDependencies(node) ? readyOrWaiting(node, started) : ready(node, started);
    await waiting.finally(() => restarting.delete(started));
  };

  /** A node may wait for others that a fault keeps down, so it is watched in the background. */
  const readyOrWaiting = async (node: NodeId, started: RunningNode): Promise<void> => {
    const isStarting = () => startingUp.has(started) && !expectedEnds.has(started) && !closed;
    const watch = async () => {
      while (isStarting() && (await status(node)) === undefined)
        await sleep(clock, dependentPollMs * nsPerMs);
    };
    const waited = Promise.withResolvers<void>();
    const cancel = clock.after(dependentWaitMs * nsPerMs, waited.resolve);
    await Promise.race([watch(), waited.promise]).finally(cancel);
  };

  /** A node's own check is needed until it has passed once. */
  const checkHealth = async (started: RunningNode): Promise<void> => {
    if (!healthy.has(started)) await started.checkHealth?.();
    if ((await started.state()) !== 'running') throw new Error('it is not running');
  };

  const status = async (node: NodeId): Promise<NodeStatus | undefined> => {
    const asked = running.get(node);
    if (asked === undefined) return undefined;
    try {
      if (isWorker(node) || (asked.checkHealth && !healthy.has(asked))) await checkHealth(asked);
      const answer = await ask(asked, spec.statusTimeoutMs, node);
      healthy.add(asked);
      if (startingUp.delete(asked)) {
        readyAt.set(node, hostDate());
        onRestarted?.(node);
      }
      const { leader, generation } = answer;
      if (leader !== undefined && generation >= (lastLeader?.generation ?? generation))
        lastLeader = { leader, generation };
      return answer;
    } catch (error) {
      unanswered.set(node, error);
      return undefined;
    }
  };

  /**
   * Resolves when the node answers, is paused by a nemesis that will resume it, or ended because of
   * its disk. Throws when it ends otherwise or takes too long.
   */
  const ready = async (node: NodeId, started: RunningNode, wait: Wait = {}): Promise<void> => {
    const start = { node, system: spec.system, folder: nodeFolder(spec.runFolder, node) };
    const deadline = clock.now() + spec.readyTimeoutMs * nsPerMs;
    let ended: string | undefined;
    const end = started.ended.then((how) => void (ended = how));
    // A user's status code may wait forever for a server that has ended. That cannot happen with
    // dsp's own nodes and code.
    const { question = status, signal } = wait;
    const ask = usesEnv(spec.system) ? question : orEnd(question, end);
    while ((await ask(node)) === undefined) {
      signal?.throwIfAborted();
      if (ended !== undefined && hasFaultyDisk(node)) return;
      if (ended !== undefined)
        throw diedAtStart(
          start,
          ended,
          errorLineIn(outputsOf(started, start.folder, outputBefore.get(node)!)),
        );
      if ((await started.state()) === 'paused') return;
      if (clock.now() > deadline)
        throw didNotAnswer(start, spec.readyTimeoutMs, unanswered.get(node));
      await sleep(clock, readyPollMs * nsPerMs);
    }
    readyAt.set(node, hostDate());
  };

  /** Resolves when the job has exited with 0. */
  const finished = async (
    node: NodeId,
    started: RunningNode,
    signal: AbortSignal,
  ): Promise<void> => {
    const job = { node, system: spec.system, folder: nodeFolder(spec.runFolder, node) };
    const deadline = clock.now() + spec.readyTimeoutMs * nsPerMs;
    let ended: string | undefined;
    void started.ended.then((how) => (ended = how));
    for (;;) {
      if (ended === 'exit code 0') return;
      if (ended !== undefined)
        throw jobFailed(
          job,
          ended,
          errorLineIn(outputsOf(started, job.folder, outputBefore.get(node)!)),
        );
      if (clock.now() > deadline) throw jobTimedOut(job, spec.readyTimeoutMs);
      await sleep(clock, readyPollMs * nsPerMs, signal);
    }
  };

  return {
    ids,
    kill,
    empty: (node) => whileDead(node, () => emptyDisk(node, readyAt.get(node) ?? hostDate())),
    status,
    lastKnownLeader: () => lastLeader?.leader,
    state: async (node) => (await running.get(node)?.state()) ?? 'dead',
    pause: (node) => inTurn(node, async () => running.get(node)?.pause()),
    resume: (node) => inTurn(node, async () => running.get(node)?.resume()),
    restart,
    whileDead,
    mayExit: (node) => void expectedEnds.add(running.get(node)).add(node),
    async areSettled() {
      const answers = await Promise.all(ids.map(status));
      return areSettled(
        spec,
        ids,
        answers.filter((each) => each !== undefined),
      );
    },
    onUnexpectedExit(listener) {
      for (const exit of unexpectedEnds) listener(...exit);
      listeners.push(listener);
    },
    startAll(signal) {
      const askNew = async (node: NodeId) => {
        const started = running.get(node)!;
        if (started.checkHealth) await checkHealth(started);
        return canBeSetUp!(started, spec.statusTimeoutMs, node);
      };
      const question = canBeSetUp && answered(askNew, unanswered);
      return startInOrder(spec, async (node, isJob) => {
        signal.throwIfAborted();
        const started = await inTurn(node, () => start(node));
        return isJob ? finished(node, started, signal) : ready(node, started, { question, signal });
      });
    },
    [Symbol.asyncDispose]() {
      closed = true;
      return allSettled(spec.topology.nodes.map(kill));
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

/** The request that decides whether a node is ready; undefined means that there was no answer. */
type Question = (node: NodeId) => Promise<unknown>;

interface Wait {
  /** By default the status request. */
  readonly question?: Question | undefined;
  readonly signal?: AbortSignal;
}

/** Wraps a request: if it fails, the result is undefined and the error is stored. */
const answered =
  (question: Question, unanswered: Map<NodeId, unknown>): Question =>
  async (node) => {
    try {
      await question(node);
      return true;
    } catch (error) {
      unanswered.set(node, error);
      return undefined;
    }
  };

/** Wraps a request: it is abandoned when the node ends. */
const orEnd =
  (question: Question, end: Promise<void>): Question =>
  (node) =>
    Promise.race([question(node), end]);

/** Requests the status at the nodes' addresses, with timeouts in the host's time. */
export function atTheirAddresses(
  spec: ClusterSpec,
  addressOf?: (node: NodeId) => NodeAddress,
): HealthChecks {
  const ask =
    <Answer>(requestOf: (role: Role) => HealthRequest<Answer>): Ask<Answer> =>
    ({ address }, timeoutMs, node) =>
      requestOf(roleAt(spec, node))(addressOf?.(node) ?? address, timeoutMs, node, spec.options);
  return {
    clock: hostClock,
    status: ask(({ status }) => status),
    ...(spec.system.setUp && { canBeSetUp: ask(({ canBeSetUp, status }) => canBeSetUp ?? status) }),
  };
}

const outputsOf = (
  started: RunningNode,
  folder: string,
  before: OutputSizes,
  bytesMax?: number,
): string[] =>
  started.output === undefined ? outputsSince(folder, before, bytesMax) : [started.output()];
