/**
 * Manages the folders in which real nodes write assertions and read failpoints. A container keeps
 * its environment across restarts, so the output file always has the same name, and the file of the
 * previous start is renamed.
 */
import { chmodSync, mkdirSync, rmdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { NodeId } from '../../core/model/ids.ts';
import type { ActiveFailpoints } from '../../core/seams/assertions.ts';
import { NodeOutput } from './node-output.ts';

/** The file from which a node reads which failpoints (fault hooks in its code) are active. */
export const controlName = 'failpoints.json';

export class NodeFolders implements Disposable {
  readonly #folderOf: (node: NodeId) => string;
  readonly #onLine: (line: string, node: NodeId) => void;
  /** The reader for the latest start of each node. */
  readonly #outputs = new Map<NodeId, NodeOutput>();

  constructor(folderOf: (node: NodeId) => string, onLine: (line: string, node: NodeId) => void) {
    this.#folderOf = folderOf;
    this.#onLine = onLine;
  }

  /** Must be called before each start of the node, while it is down. Returns the node's folder. */
  beforeStart(node: NodeId): string {
    const startNumber = (this.#outputs.get(node)?.start ?? 0) + 1;
    this.#finish(node);
    const folder = this.#createFolder(node);
    this.#outputs.set(
      node,
      new NodeOutput(folder, startNumber, (line) => this.#onLine(line, node)),
    );
    return folder;
  }

  /** Passes all new lines to `onLine`. */
  read(): void {
    for (const output of this.#outputs.values()) output.read();
  }

  activate(nodes: readonly NodeId[], fault: ActiveFailpoints): void {
    for (const node of nodes) {
      const path = join(this.#createFolder(node), controlName);
      rmSync(path, { force: true });
      writeFileSync(path, JSON.stringify({ ...fault, node }), { flag: 'wx', mode: 0o644 });
    }
  }

  deactivate(nodes: readonly NodeId[]): void {
    for (const node of nodes) rmSync(join(this.#folderOf(node), controlName), { force: true });
  }

  [Symbol.dispose](): void {
    for (const node of this.#outputs.keys()) {
      this.#finish(node);
      try {
        chmodSync(this.#folderOf(node), 0o755);
        rmdirSync(this.#folderOf(node));
      } catch {
        // The folder is not empty, because the node has written assertions.
      }
    }
  }

  #finish(node: NodeId): void {
    this.#outputs.get(node)?.close();
    this.#outputs.delete(node);
  }

  /**
   * Creates the folder, world-writable because a node may run as any user, and sticky so that other
   * users cannot replace dsp's files.
   */
  #createFolder(node: NodeId): string {
    mkdirSync(this.#folderOf(node), { recursive: true });
    chmodSync(this.#folderOf(node), 0o1777);
    return this.#folderOf(node);
  }
}
