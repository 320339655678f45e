/**
 * Which commands have passed since a fault was healed. Each run is directed at a node, and a pass
 * at n1 does not excuse a command that keeps failing at n2.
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

  add(result: Result): void {
    const key = keyOf(result.command, result.node);
    if (result.failure === undefined) this.#passed.add(key);
    if (this.#passed.has(key)) this.#failures.delete(key);
    else this.#failures.set(key, [...(this.#failures.get(key) ?? []), result]);
  }

  /** The runs of the command and node that have failed most often, and never passed. */
  get failing(): readonly Result[] {
    return [...this.#failures.values()].toSorted((a, b) => b.length - a.length)[0] ?? [];
  }

  nodesPassed(command: TestCommand, nodes: readonly NodeId[]): number {
    return nodes.filter((node) => this.#passed.has(keyOf(command, node))).length;
  }
}
