/**
 * The runs since a fault was healed. Each is directed at a node, and a pass at n1 does not excuse a
 * command that keeps failing at n2. Nor does a pass excuse the failures that follow it.
 */
import type { NodeId } from '../../core/model/ids.ts';
import type { CommandResult } from './runner.ts';
import type { TestCommand } from './template.ts';

type Attempt = Pick<CommandResult, 'command' | 'node' | 'failure'>;

const keyOf = (command: TestCommand, node: NodeId): string => `${node} ${command.name}`;

export class Attempts<Result extends Attempt> {
  readonly #passed = new Set<string>();
  /** Of the commands and nodes that have had no pass. */
  readonly #failures = new Map<string, Result[]>();
  /** By command, the runs after its first pass at their node. */
  readonly #later = new Map<TestCommand, { runs: number; readonly relapses: Result[] }>();
  readonly #streaks = new Map<TestCommand, number>();

  add(result: Result): void {
    const { command, node, failure } = result;
    const key = keyOf(command, node);
    this.#streaks.set(command, failure === undefined ? this.streakOf(command) + 1 : 0);
    if (this.#passed.has(key)) {
      const later = this.#later.getOrInsert(command, { runs: 0, relapses: [] });
      later.runs += 1;
      if (failure !== undefined) later.relapses.push(result);
    } else if (failure === undefined) {
      this.#passed.add(key);
      this.#failures.delete(key);
    } else this.#failures.getOrInsert(key, []).push(result);
  }

  /** The runs of the command and node that have failed most often, and never passed. */
  get failing(): readonly Result[] {
    return longestOf([...this.#failures.values()]);
  }

  /** The failures after a pass at the same node, of the command that has most. */
  get relapses(): readonly Result[] {
    return longestOf(Array.from(this.#later.values(), ({ relapses }) => relapses));
  }

  runsAfterPass(command: TestCommand): number {
    return this.#later.get(command)?.runs ?? 0;
  }

  /** How often it has passed since it last failed. */
  streakOf(command: TestCommand): number {
    return this.#streaks.get(command) ?? 0;
  }

  hasPassed({ command, node }: Attempt): boolean {
    return this.#passed.has(keyOf(command, node));
  }

  nodesPassed(command: TestCommand, nodes: readonly NodeId[]): number {
    return nodes.filter((node) => this.#passed.has(keyOf(command, node))).length;
  }
}

const longestOf = <Item>(lists: readonly Item[][]): readonly Item[] =>
  lists.toSorted((a, b) => b.length - a.length)[0] ?? [];
