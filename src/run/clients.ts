/**
 * The clients of a run: each thread has a session with one node, through the clients' link to it.
 */
import { classify } from '../core/error-registry.ts';
import { harnessError } from '../core/errors.ts';
import type { ProcessId } from '../core/history/entry.ts';
import type { NodeId } from '../core/ids.ts';
import type { Plan } from '../core/plan.ts';
import { isOperationError, ok, type Client } from '../core/seams/client.ts';
import { clientNodes } from '../core/topology.ts';
import { asUserCode, type ErrorSink } from '../core/user-code.ts';
import type { Cluster } from '../core/seams/runtime.ts';
import type { Session } from '../core/seams/system.ts';
import type { Cast } from './plan.ts';
import { sessionAges } from './session-ages.ts';
import { checkedCalls, fitOf } from './session-calls.ts';

export interface Clients {
  /** Opens the client of a process that runs on the thread. */
  open(process: ProcessId, thread: number): Promise<Client>;
  /** Makes thread t use node t + `offset`, whichever node leads: for reads that compare nodes. */
  keepTo(offset: number): void;
  /** Makes every thread open a new session for its next operation. */
  renew(): void;
  /**
   * Reports that a fault has begun or ended. Sessions with servers are then replaced soon, one
   * after the other.
   */
  faultChanged(): void;
  /** If true, each new session uses the next node; if false, the thread's own again. */
  goRound(on: boolean): void;
  /** The error of the last failed call at each node. */
  readonly failures: ReadonlyMap<NodeId, unknown>;
  /** The node that each thread last connected to, or tried to. */
  readonly lastNodes: ReadonlyMap<number, NodeId>;
}

/**
 * Thread t uses node t modulo the number of nodes that serve clients. If sessions follow the leader
 * and a node refuses one for not being it, the thread's next client uses the next node, as a driver
 * would.
 */
export function clientsOf(
  cluster: Cluster,
  { system, workload }: Pick<Cast, 'system' | 'workload'>,
  { seed, options }: Pick<Plan, 'seed' | 'options'>,
  sink?: ErrorSink,
): Clients {
  const fit = fitOf(workload, system)!;
  const ids = clientNodes(cluster.topology);
  const refusalsOf = new Map<number, number>();
  const ages = sessionAges(seed);
  const areReplaced = system.sessions.pooled && workload.poolsSessions === true;
  let fixedOffset: number | undefined;
  let goesRound = false;
  /** Incremented when all sessions are to be renewed. */
  let generation = 0;
  const nodeOf = (thread: number): NodeId =>
    ids[(thread + (fixedOffset ?? refusalsOf.get(thread) ?? 0)) % ids.length]!;
  const failures = new Map<NodeId, unknown>();
  const lastNodes = new Map<number, NodeId>();
  const run = <T>(work: () => T): T => (sink === undefined ? work() : asUserCode(sink, work));
  /**
   * Whether the server refused because it is not the leader. If so, the thread's next client uses
   * another node.
   */
  const isRefused = (thread: number, thrown: unknown): boolean => {
    if (!system.sessions.followLeader || !isNotLeader(thrown)) return false;
    refusalsOf.set(thread, (refusalsOf.get(thread) ?? 0) + 1);
    return true;
  };
  return {
    failures,
    lastNodes,
    keepTo: (offset) => void (fixedOffset = offset),
    renew: () => void (generation += 1),
    faultChanged: () => ages.faultChanged(),
    goRound: (on) => void ((fixedOffset = on ? 0 : undefined), (goesRound = on)),
    async open(process, thread) {
      const node = nodeOf(thread);
      lastNodes.set(thread, node);
      if (goesRound) fixedOffset! += 1;
      const client = { client: `${seed}/${process}`, node, options };
      let session: Session;
      try {
        session = await run(() => cluster.connect(client));
      } catch (thrown) {
        failures.set(node, thrown);
        isRefused(thread, thrown);
        throw thrown;
      }
      const calls = checkedCalls(system.name, session, fit.calls);
      const performs = workload.client(fit.build(calls), session);
      const openedIn = generation;
      let isSpoiled = false;
      return Object.assign(new SessionNode(session, node), {
        ...(areReplaced ? { isOver: ages.begin(thread) } : {}),
        async invoke(operation, signal) {
          const perform = typeof performs === 'function' ? performs : performs[operation.f];
          if (perform === undefined)
            throw harnessError(
              `the workload ${workload.name} generates ${operation.f} and its client cannot perform it`,
            );
          try {
            const value = await run(() => perform(operation, signal));
            if (!isOperationError(value)) return ok(value);
            failures.set(node, value);
            return value;
          } catch (thrown) {
            failures.set(node, thrown);
            isSpoiled = isRefused(thread, thrown) || session.isOpen === undefined;
            throw thrown;
          }
        },
        isOpen: () =>
          !isSpoiled && openedIn === generation && isOpen(session) && nodeOf(thread) === node,
        async close() {
          await run(() => session.close?.());
        },
      } satisfies Client);
    },
  };
}

/** A class, because a getter in an object literal is costly (see ADR 10). */
class SessionNode {
  readonly #session: Session;
  readonly #connectedTo: NodeId;

  constructor(session: Session, connectedTo: NodeId) {
    this.#session = session;
    this.#connectedTo = connectedTo;
  }

  get node(): NodeId {
    return (this.#session.answeredBy as NodeId | undefined) ?? this.#connectedTo;
  }
}

const isOpen = ({ isOpen: open }: Session): boolean =>
  typeof open === 'function' ? open() : open !== false;

function isNotLeader(thrown: unknown): boolean {
  const completion = classify(thrown);
  return completion.type === 'fail' && completion.error === 'not-leader';
}
