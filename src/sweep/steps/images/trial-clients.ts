/** The few operations with which a trial finds out what the nodes have kept. */
import { isMisdirected, isResponse } from '../../../../checkers/availability/error-classes.ts';
import { isRead, operationKindOf } from '../../../../checkers/availability/kinds.ts';
import { once } from '../../../core/generator/operations.ts';
import { sequence } from '../../../core/generator/sequence.ts';
import { nothing } from '../../../core/generator/step.ts';
import { untilCompletion } from '../../../core/generator/until.ts';
import type { Entry, Key } from '../../../core/history/entry.ts';
import type { NodeId } from '../../../core/model/ids.ts';
import { clientNodes } from '../../../core/model/topology.ts';
import type { Generator } from '../../../core/seams/generator.ts';
import type { ActiveRun } from '../../../run/phases/active-run.ts';
import { onEachClient } from '../../../run/phases/key-retries.ts';

const readersMax = 4;
/** A node that was not at the point only has to show its latest writes. */
const keysOfOtherNodes = 8;

export class TrialClients {
  /** The keys that the trial has written. */
  readonly written = new Set<Key>();
  /** The nodes that serve clients, the suspect first. */
  readonly nodes: readonly NodeId[];
  readonly #run: ActiveRun;
  #pinnedTo: NodeId | undefined;

  constructor(run: ActiveRun, suspect: NodeId) {
    this.#run = run;
    this.nodes = clientNodes(run.cluster.topology)
      .filter((node) => run.cluster.nodes.ids.includes(node))
      .filter((node) => !run.resolved.system.withoutClients?.includes(node))
      .toSorted((a, b) => Number(b === suspect) - Number(a === suspect));
  }

  /** Resolves with whether some node has accepted a write. */
  async write(): Promise<boolean> {
    const { trials, resolved } = this.#run;
    for (const node of this.nodes) {
      const results = await this.at(node, [trials('recover')]);
      const writes = results.filter((each) => each.type === 'ok' && !isRead(operationKindOf(each)));
      for (const key of writes.flatMap(
        (each) => each.key ?? resolved.workload.keysOf?.(each) ?? [],
      ))
        this.written.add(key);
      if (writes.length > 0) return true;
    }
    return false;
  }

  /** Resolves with whether some node has served that, or the workload has no such reads. */
  async readChangesSince(history: readonly Entry[]): Promise<boolean> {
    for (const node of this.nodes) {
      const reads = this.#run.resolved.workload.readChangesSince?.(history);
      if (reads === undefined) return true;
      const results = await this.at(node, [reads]);
      if (results.every(isResponse)) return true;
    }
    return false;
  }

  /**
   * Returns a function that makes one attempt, and resolves with whether all is read: every key
   * at the first node that serves clients, and a few at each other.
   */
  reader(keys: readonly Key[], needsEveryNode: boolean): () => Promise<boolean> {
    const unread = new Set(keys);
    const unvisited = new Set(this.nodes);
    return async () => {
      for (const node of this.nodes) {
        if (unread.size === 0 && !unvisited.has(node)) continue;
        const wanted = unread.size > 0 ? unread : new Set(keys.slice(0, keysOfOtherNodes));
        const failures = await this.#read(node, wanted);
        // Another node must not answer for one that is only late.
        if (needsEveryNode && !failures.every(isMisdirected)) return false;
        unvisited.delete(node);
      }
      return unread.size === 0;
    };
  }

  /** Gives each generator a client of the node until it fails, and resolves with the results. */
  async at(node: NodeId, generators: readonly Generator[]): Promise<Entry[]> {
    const { plan, cluster, clients, interpreter, observations, signal } = this.#run;
    const all = clientNodes(cluster.topology);
    if (node !== this.#pinnedTo) interpreter.renewProcesses();
    this.#pinnedTo = node;
    clients.pinToNodes(all.indexOf(node));
    const byThread = Array.from({ length: plan.concurrency }, (_, thread) =>
      untilCompletion(({ type }) => type !== 'ok', generators[thread / all.length] ?? nothing),
    );
    const entries: Entry[] = [];
    observations.collectInto(entries);
    await interpreter.interpret(onEachClient(byThread), signal);
    return entries.filter(({ type }) => type !== 'invoke');
  }

  /** Removes the keys that were read from the set, and resolves with the failures. */
  async #read(node: NodeId, keys: Set<Key>): Promise<Entry[]> {
    const { plan, cluster, resolved } = this.#run;
    const { workload } = resolved;
    const threads = Math.ceil(plan.concurrency / clientNodes(cluster.topology).length);
    const count = Math.min(readersMax, threads, Math.ceil(keys.size / keysOfOtherNodes));
    const shares = Map.groupBy(keys, (_, index) => index % count).values();
    const readers = Array.from(shares, (share) =>
      sequence((n) => (n < share.length ? once(workload.readOf!(share[n]!)) : undefined)),
    );
    const results = await this.at(node, readers);
    for (const read of results.filter(({ type }) => type === 'ok'))
      for (const key of [read.key ?? workload.keysOf?.(read) ?? []].flat()) keys.delete(key);
    return results.filter(({ type }) => type !== 'ok');
  }
}
