/**
 * Recognises a store in which only the leader serves clients, and whose client reports a follower's
 * refusal with a code that does not move it to another node, such as `no-leader`.
 *
 * In a store whose nodes forward requests, the same code means that a node has not recovered. The
 * difference shows before the first fault: there, healthy followers serve clients.
 */
import type { Entry } from '../../src/core/history/entry.ts';
import { isMisdirected } from './error-classes.ts';
import { isRead, operationKindOf } from './kinds.ts';

type Node = string | undefined;

class NodeResults {
  /** The nodes that served and that refused before the first fault. */
  readonly serving = new Set<Node>();
  readonly refusing = new Set<Node>();
  /** The successes of the whole load, and how many came from another node than the one before. */
  successes = 0;
  nodeChanges = 0;
  lastNode: Node;
}

/** If the serving node changes more often, several serve at once, and the others were only late. */
const nodeChangeShareMax = 1 / 4;

export class LeaderOnlyService {
  readonly #reads = new NodeResults();
  readonly #writes = new NodeResults();

  /** Takes the completions of the load, in order. */
  note(completion: Entry, isBeforeFaults: boolean): void {
    const results = this.#resultsFor(completion);
    const { type, node } = completion;
    if (isBeforeFaults && keepsClient(completion)) results.refusing.add(node);
    if (type !== 'ok') return;
    if (isBeforeFaults) results.serving.add(node);
    if (results.successes > 0 && node !== results.lastNode) results.nodeChanges += 1;
    results.successes += 1;
    results.lastNode = node;
  }

  /** Whether the followers of the healthy system refused such operations in this way. */
  isFollowerRefusal(failure: Entry): boolean {
    if (!keepsClient(failure)) return false;
    const { serving, refusing, successes, nodeChanges } = this.#resultsFor(failure);
    return (
      this.#reads.serving.size + this.#writes.serving.size > 0 &&
      refusing.difference(serving).size > 0 &&
      serving.difference(refusing).size <= 1 &&
      nodeChanges <= successes * nodeChangeShareMax
    );
  }

  #resultsFor(entry: Entry): NodeResults {
    return isRead(operationKindOf(entry)) ? this.#reads : this.#writes;
  }
}

const keepsClient = (entry: Entry): boolean => isMisdirected(entry) && entry.error !== 'not-leader';
