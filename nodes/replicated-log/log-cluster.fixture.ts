/** A cluster of replicated-log nodes under virtual time, for tests. */
import { nodeIds, type NodeId } from '../../src/core/model/ids.ts';
import { traceOf, type Traced, type TraceEventName } from '../../src/core/model/trace.ts';
import type { Conditions } from '../../src/simulator/conditions.ts';
import { Simulation } from '../../src/simulator/simulation.ts';
import type { NodeProgram } from '../sdk/program.ts';
import { replicatedLogNode } from './node.ts';
import { openSession, type StoreSession } from './session.ts';

export interface LogClusterOptions {
  readonly nodes: number;
  readonly seed: number | string;
  readonly bugs?: readonly string[];
  readonly options?: Readonly<Record<string, string>>;
  /** The conditions of a quiet host if absent. */
  readonly conditions?: Partial<Conditions>;
  /** Another system that serves the same requests; the replicated log if absent. */
  readonly program?: NodeProgram;
}

const endsTerm = new Set(['leader-stepped-down', 'started']);

/** A cluster whose nodes are all started. */
export class LogCluster {
  readonly simulation: Simulation;
  readonly ids: readonly NodeId[];
  readonly #options: Readonly<Record<string, string>>;
  #clients = 0;

  constructor({
    nodes,
    seed,
    bugs = [],
    options = {},
    conditions = {},
    program = replicatedLogNode,
  }: LogClusterOptions) {
    this.ids = nodeIds(nodes);
    this.#options = options;
    this.simulation = new Simulation({
      seed,
      conditions,
      program,
      settings: { members: this.ids, bugs, options },
    });
    this.simulation.startAll();
  }

  events<Name extends TraceEventName>(name: Name): Traced<Name>[] {
    return [...traceOf(this.simulation.trace).of(name)];
  }

  /**
   * The leader according to the traces: the last elected node that has not stepped down or exited.
   */
  leader(): NodeId | undefined {
    const elected = this.simulation.trace.findLastIndex(({ event }) => event === 'leader-elected');
    if (elected < 0) return undefined;
    const { node } = this.simulation.trace[elected]!;
    const isOver = this.simulation.trace
      .slice(elected)
      .some((each) => each.node === node && endsTerm.has(each.event));
    return isOver || !this.simulation.isAlive(node) ? undefined : node;
  }

  /** Advances time until there is a leader: one elected from now on, or the present one. */
  async elect(limitMs = 5000): Promise<NodeId> {
    await this.simulation.runUntil(() => this.leader() !== undefined, limitMs);
    return this.leader()!;
  }

  session(node: NodeId): Promise<StoreSession> {
    const opening = openSession(this.simulation.clientEnv(node), `c${++this.#clients}`, {
      options: this.#options,
      others: this.others(node).map((id) => this.simulation.clientEnv(id)),
    });
    return this.simulation.settle(opening, 5000);
  }

  others(...but: readonly NodeId[]): NodeId[] {
    return this.ids.filter((id) => !but.includes(id));
  }

  /** Advances time until the call has its reply; rethrows its error. */
  call<T>(call: (signal: AbortSignal) => Promise<T>, limitMs = 10_000): Promise<T> {
    return this.simulation.settle(call(new AbortController().signal), limitMs);
  }
}
