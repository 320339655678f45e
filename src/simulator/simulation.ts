/**
 * A cluster simulated in this process: node programs on simulated disks, clocks and links, in
 * virtual time. The result depends only on the seed and on the calls made to this class.
 *
 * The `sim` runtime runs whole clusters on it. Tests of single parts use it directly.
 */
import type { ClientEnv } from '../../nodes/kit/node-connection.ts';
import { exitMessage, exitStatusFor } from '../../nodes/kit/exit-report.ts';
import { correctClock, NodeClock } from '../../nodes/sdk/node-clock.ts';
import type { Env } from '../../nodes/sdk/env.ts';
import type { NodeProgram, NodeSettings } from '../../nodes/sdk/program.ts';
import type { AssertionChannel } from '../assert/protocol.ts';
import { diskModelOf } from '../core/faults/disk-model.ts';
import type { PowerLoss } from '../core/faults/power-loss.ts';
import { clientsHost, type HostId, type NodeId } from '../core/model/ids.ts';
import { exitedWith } from '../core/model/node-exit.ts';
import { seededRandom, type Random } from '../core/random.ts';
import type { NodeState } from '../core/seams/runtime.ts';
import { nsPerMs, type MonotonicTimeMs } from '../core/time.ts';
import type { Traced } from '../core/model/trace.ts';
import { virtualEpochMs, VirtualTime } from './clock/virtual-time.ts';
import { quietConditions, type Conditions } from './conditions.ts';
import type { SimulatedDisk } from '../runtimes/disks/model/disk.ts';
import { programDisk } from '../runtimes/disks/model/program-disk.ts';
import type { SimulatedHostId } from './network/link.ts';
import type { NetworkProcess } from './network/medium.ts';
import { SimulatedNetwork } from './network/network.ts';
import type { NodeOutput } from './output.ts';
import { nodeEnv } from './process/node-env.ts';
import { NodeProcess } from './process/node-process.ts';

/**
 * A node's program. `env` gives it clocks, timers, randomness, connections and files. `process` is
 * for programs that need more, such as signals.
 */
export type SimulatedProgram = (
  env: Env,
  settings: NodeSettings,
  process: NodeProcess,
) => ReturnType<NodeProgram>;

export interface SimulationOptions {
  readonly seed: number | string;
  readonly program: SimulatedProgram;
  readonly settings: NodeSettings;
  /** Defaults to the conditions of a quiet host. */
  readonly conditions?: Partial<Conditions>;
  /** By default a clock that starts at 0. */
  readonly time?: VirtualTime;
  /** By default the simulation's own `trace` and `logs`. */
  readonly output?: NodeOutput;
  /** If absent, the nodes' assertions and failpoints do nothing. */
  readonly assertionsOf?: ((node: NodeId) => AssertionChannel) | undefined;
  /** Called for every node that exits without being killed, with its status: `exit code 70`. */
  readonly onExit?: (node: NodeId, status: string) => void;
}

export class Simulation {
  readonly time: VirtualTime;
  readonly network: SimulatedNetwork;
  /** All traces of the nodes, in order, unless `output` receives them. */
  readonly trace: Traced[] = [];
  readonly logs: string[] = [];
  readonly #options: SimulationOptions;
  readonly #output: NodeOutput;
  readonly #random: Random;
  readonly #hosts: ReadonlyMap<NodeId, Host>;

  constructor(options: SimulationOptions) {
    const conditions = { ...quietConditions, ...options.conditions };
    this.#options = options;
    this.time = options.time ?? new VirtualTime();
    this.#output = options.output ?? {
      trace: (event) => void this.trace.push(event),
      log: (node, line) => void this.logs.push(`${node}: ${line}`),
    };
    this.#random = seededRandom(options.seed);
    this.network = new SimulatedNetwork(this.time, this.#random.fork('network'), conditions);
    this.#hosts = new Map(
      this.members.map((node) => [
        node,
        {
          clock: new NodeClock(correctClock(virtualEpochMs), () => this.time.nowMs),
          disk: this.#newDisk(conditions.syncMs),
          powerLosses: this.#random.fork(node).fork('power-losses'),
          starts: 0,
          process: undefined,
        },
      ]),
    );
  }

  get members(): readonly NodeId[] {
    return this.#options.settings.members;
  }

  clock(node: NodeId): NodeClock {
    return this.#host(node).clock;
  }

  disk(node: NodeId): SimulatedDisk {
    return this.#host(node).disk;
  }

  /** Starts a dead node on its existing disk. */
  start(node: NodeId, settings: Partial<NodeSettings> = {}): void {
    if (this.isAlive(node)) throw new Error(`${node} is running`);
    const host = this.#host(node);
    const process = new NodeProcess(node, this.time, (error) => {
      this.#output.log(node, exitMessage(error));
      this.#exit(process, exitedWith(exitStatusFor(error)));
    });
    process.endBySignal = (signal) => this.#exit(process, signal);
    process.assertions = this.#options.assertionsOf?.(node);
    host.process = process;
    host.starts += 1;
    host.disk.noteStart();
    let traceCount = 0;
    const env = nodeEnv({
      process,
      clock: host.clock,
      disk: host.disk,
      network: this.network,
      // Each start of a node gets its own random sequence.
      random: this.#random.fork(node).fork(`life/${host.starts}`),
      trace: (event, fields) =>
        this.#output.trace({
          node,
          number: traceCount++,
          timeNs: Math.round(this.time.nowMs * nsPerMs),
          event,
          ...fields,
        } as Traced),
      log: (line) => this.#output.log(node, line),
      exit: (status) => this.#exit(process, exitedWith(status)),
    });
    process.run(() => {
      this.#options
        .program(env, { ...this.#options.settings, ...settings }, process)
        .catch((error: unknown) => process.crash(error));
    });
  }

  startAll(): void {
    for (const node of this.members) this.start(node);
  }

  /** Ends the node's process at once. Its disk keeps all written data. */
  kill(node: NodeId): void {
    const { process } = this.#host(node);
    if (process !== undefined) this.#end(process);
  }

  /** Kills the node and loses some or all unsynced data of its disk. */
  losePower(node: NodeId, state?: string): PowerLoss {
    this.kill(node);
    const { disk, powerLosses } = this.#host(node);
    return disk.losePower(powerLosses, state);
  }

  /**
   * Gives a dead node a new disk, which is empty and as fast as the old one. Returns whether the
   * node had written to the old one.
   */
  replaceDisk(node: NodeId): boolean {
    const host = this.#host(node);
    const { normalSyncMs, syncMs, writes } = host.disk;
    host.disk = this.#newDisk(normalSyncMs);
    host.disk.syncMs = syncMs;
    return writes > 0;
  }

  signal(node: NodeId, name: string): void {
    this.#host(node).process?.signal(name);
  }

  pause(node: NodeId): void {
    this.#host(node).process?.pause();
  }

  resume(node: NodeId): void {
    this.#host(node).process?.resume();
  }

  state(node: NodeId): NodeState {
    return this.#host(node).process?.state ?? 'dead';
  }

  isAlive(node: NodeId): boolean {
    return this.state(node) !== 'dead';
  }

  /** Cuts all links between the two groups, in both directions. */
  partition(one: readonly HostId[], other: readonly HostId[]): void {
    forEachLink(one, other, (from, to) => this.network.cut(from, to));
  }

  /** Heals all links between the two groups, in both directions. */
  heal(one: readonly HostId[], other: readonly HostId[]): void {
    forEachLink(one, other, (from, to) => this.network.heal(from, to));
  }

  healAll(): void {
    const hosts = [...this.members, clientsHost];
    this.heal(hosts, hosts);
  }

  /**
   * Creates the connections and timers with which code on `host` talks to `node`. With `isProbe`,
   * the connections test links for dsp, and do not count as traffic.
   */
  clientEnv(node: NodeId, host: SimulatedHostId = clientsHost, isProbe = false): ClientEnv {
    const client: NetworkProcess = { host, isProbe, run: (callback) => callback() };
    return {
      dial: (events) => this.network.dial(client, node, events),
      monotonicNow: () => this.time.nowMs as MonotonicTimeMs,
      after: (delayMs, callback) => this.time.after(delayMs, callback),
    };
  }

  /** Runs for the given virtual time. */
  async run(forMs: number): Promise<void> {
    const endMs = this.time.nowMs + forMs;
    while (await this.time.step(endMs));
  }

  /** Runs until the condition holds; throws if that takes longer than `limitMs`. */
  async runUntil(condition: () => boolean, limitMs: number): Promise<void> {
    const endMs = this.time.nowMs + limitMs;
    while (!condition())
      if (!(await this.time.step(endMs)) && !condition())
        throw new Error(`not within ${limitMs} ms`);
  }

  /**
   * Runs until the promise settles, and returns its value; throws if that takes longer than
   * `limitMs`.
   */
  async settle<T>(promise: Promise<T>, limitMs: number): Promise<T> {
    let isSettled = false;
    promise.finally(() => (isSettled = true)).catch(() => {});
    await this.runUntil(() => isSettled, limitMs);
    return promise;
  }

  #newDisk(syncMs: number): SimulatedDisk {
    return programDisk(diskModelOf(this.#options.settings.options), syncMs, () => this.time.nowMs);
  }

  #host(node: NodeId): Host {
    return this.#hosts.get(node)!;
  }

  /** Ends a process that exits without being killed, unless it has already ended. */
  #exit(process: NodeProcess, status: string): void {
    if (process.state === 'dead') return;
    this.#end(process);
    this.#options.onExit?.(process.host, status);
  }

  #end(process: NodeProcess): void {
    process.end();
    this.#host(process.host).process = undefined;
    this.network.processEnded(process);
  }
}

/** The host of a node. It outlives the node's processes. */
interface Host {
  readonly clock: NodeClock;
  disk: SimulatedDisk;
  /** Decides which unsynced data a power failure loses. */
  readonly powerLosses: Random;
  /** How often the node has been started. */
  starts: number;
  process: NodeProcess | undefined;
}

function forEachLink(
  one: readonly HostId[],
  other: readonly HostId[],
  visit: (from: HostId, to: HostId) => void,
): void {
  for (const a of one)
    for (const b of other) {
      visit(a, b);
      visit(b, a);
    }
}
