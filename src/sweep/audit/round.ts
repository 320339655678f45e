/** Reads or writes some keys through each node once, on threads that it borrows from the load. */
import type { Entry, Key } from '../../core/history/entry.ts';
import type { NodeId } from '../../core/model/ids.ts';
import type { OperationSpec } from '../../core/seams/generator.ts';
import type { StepControls } from '../controls.ts';
import type { DriverRequest } from '../driver.ts';
import type { StepEnvironment } from '../environment.ts';

/** A node that fails this many operations and serves none is given up. */
const failuresMax = 3;
/** A round ends after a second without a success, or once each node has had this many keys. */
const sliceSeconds = 1;
const keysMin = 48;
const pollMs = 10;

export interface KeyResult {
  readonly key: Key;
  readonly completion: Entry;
}

export interface RoundOptions {
  readonly keys: readonly Key[];
  readonly nodes: readonly NodeId[];
  readonly threadsPerNode: number;
  readonly operationOf: (key: Key) => OperationSpec;
}

export async function runRound(
  controls: StepControls,
  options: RoundOptions,
): Promise<KeyResult[]> {
  const { driver, environment } = controls;
  const round = new Round(environment, options);
  driver.borrower = (free) => round.next(free);
  let served = 0;
  while (!(await controls.waitFor(() => round.isAllSent, sliceSeconds, pollMs))) {
    const before = served;
    served = round.results.filter(({ completion }) => completion.type === 'ok').length;
    if (served === before || round.results.length >= keysMin * options.nodes.length) break;
  }
  driver.borrower = undefined;
  // The interpreter ends every operation within its timeout.
  await controls.until('the round ended', () => round.isIdle, Infinity, pollMs);
  round.returnThreads();
  return round.results;
}

interface NodeProgress {
  readonly node: NodeId;
  sent: number;
  served: number;
  failed: number;
}

const openAt = ({ sent, served, failed }: NodeProgress): number => sent - served - failed;

class Round {
  readonly results: KeyResult[] = [];
  readonly #environment: StepEnvironment;
  readonly #options: RoundOptions;
  readonly #nodes: readonly NodeProgress[];
  /** Where the threads were that the round has moved. */
  readonly #origins = new Map<number, NodeId>();

  constructor(environment: StepEnvironment, options: RoundOptions) {
    this.#environment = environment;
    this.#options = options;
    this.#nodes = options.nodes.map((node) => ({ node, sent: 0, served: 0, failed: 0 }));
  }

  get isAllSent(): boolean {
    return !this.#nodes.some((progress) => this.#hasWork(progress));
  }

  get isIdle(): boolean {
    return this.#nodes.every((progress) => openAt(progress) === 0);
  }

  next(free: readonly number[]): DriverRequest | undefined {
    for (const progress of this.#nodes) {
      // One thread finds out whether the node serves clients at all.
      const openMax = progress.served > 0 ? this.#options.threadsPerNode : 1;
      if (openAt(progress) >= openMax || !this.#hasWork(progress)) continue;
      const thread = this.#threadFor(progress.node, free);
      if (thread !== undefined) return this.#request(progress, thread);
    }
    return undefined;
  }

  returnThreads(): void {
    for (const [thread, node] of this.#origins) this.#environment.placement.move(thread, node);
  }

  #hasWork({ node, sent, served, failed }: NodeProgress): boolean {
    if (sent >= this.#options.keys.length || (served === 0 && failed >= failuresMax)) return false;
    return this.#environment.placement.mayMove || this.#threadsAt(node) > 0;
  }

  /** A free thread at the node. If the node has no thread at all, one is moved there. */
  #threadFor(node: NodeId, free: readonly number[]): number | undefined {
    const { placement } = this.#environment;
    if (this.#threadsAt(node) > 0) return free.find((thread) => placement.nodeOf(thread) === node);
    const canSpare = (other: NodeId): boolean =>
      this.#threadsAt(other) > 1 ||
      !this.#nodes.some((progress) => progress.node === other && this.#hasWork(progress));
    const thread = free.find((each) => canSpare(placement.nodeOf(each)));
    if (thread === undefined) return undefined;
    if (!this.#origins.has(thread)) this.#origins.set(thread, placement.nodeOf(thread));
    placement.move(thread, node);
    return thread;
  }

  #threadsAt(node: NodeId): number {
    const { placement, threads } = this.#environment;
    let count = 0;
    for (let thread = 0; thread < threads; thread++)
      if (placement.nodeOf(thread) === node) count += 1;
    return count;
  }

  #request(progress: NodeProgress, thread: number): DriverRequest {
    const key = this.#options.keys[progress.sent]!;
    progress.sent += 1;
    return {
      operation: { ...this.#options.operationOf(key), thread },
      onCompletion: (completion) => {
        progress[completion.type === 'ok' ? 'served' : 'failed'] += 1;
        this.results.push({ key, completion });
      },
    };
  }
}
