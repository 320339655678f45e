/**
 * Reads the assertion files of one start of a node. All its processes write to the same path.
 *
 * Older SDKs (Rust's 0.2) truncate the file and write at their own offset, so a second process
 * would overwrite the first. As soon as such an SDK has opened the file, the file is rotated: it
 * gets its final name, and a new file takes its path. The first process keeps its descriptor, and
 * the next process opens the new file.
 */
import { type FSWatcher, linkSync, renameSync, rmSync, watch } from 'node:fs';
import { join } from 'node:path';
import { outputVariable } from '../../assert/protocol.ts';
import { OutputFile } from './output-file.ts';

export const outputName = 'current.jsonl';

/** Makes an SDK write its assertions into the folder. */
export const outputVariables = (folder: string): Record<string, string> => ({
  [outputVariable]: join(folder, outputName),
});

/**
 * Limits rotations, because each file needs a descriptor. Later processes share one file, in which
 * overwrites are detected.
 */
const filesMax = 100;

export class NodeOutput {
  /** Which start of the node this is, from 1. */
  readonly start: number;
  readonly #folder: string;
  readonly #path: string;
  readonly #onLine: (line: string) => void;
  /** Files that already have their final name. Their processes may still write to them. */
  readonly #rotated: OutputFile[] = [];
  #current: OutputFile;
  #watcher: FSWatcher | undefined;
  #nextRead: NodeJS.Immediate | undefined;

  constructor(folder: string, start: number, onLine: (line: string) => void) {
    this.#folder = folder;
    this.start = start;
    this.#onLine = onLine;
    this.#path = join(folder, outputName);
    this.#current = new OutputFile(this.#path, onLine);
    try {
      this.#watcher = watch(folder, { persistent: false }, () => this.#onChange());
      this.#watcher.on('error', () => this.#watcher?.close());
    } catch {
      // The host is out of file watches. Polling finds the same changes, only later.
    }
  }

  read(): void {
    this.#rotateIfTruncated();
    for (const file of [...this.#rotated, this.#current]) file.read();
  }

  close(): void {
    this.#watcher?.close();
    clearImmediate(this.#nextRead);
    for (const file of this.#rotated) file.close();
    const isUsed = this.#current.close();
    try {
      if (isUsed) renameSync(this.#path, this.#finalPath());
      rmSync(this.#path, { force: true });
    } catch {
      // The node has removed the file.
    }
  }

  /**
   * Rotates the file if needed, and schedules an immediate read once any rotation has happened.
   * Processes that start at the same moment still share a file, so its lines must be read before
   * they are overwritten.
   */
  #onChange(): void {
    this.#rotateIfTruncated();
    if (this.#rotated.length === 0) return;
    this.#nextRead ??= setImmediate(() => {
      this.#nextRead = undefined;
      this.read();
    });
  }

  /**
   * Rotates the current file if an older SDK has truncated it. This uses a hard link and a rename,
   * because the path must exist at every moment: otherwise a process could create a file that dsp
   * does not read.
   */
  #rotateIfTruncated(): void {
    if (this.#rotated.length >= filesMax || !this.#current.wasTruncated()) return;
    const nextPath = `${this.#path}.next`;
    let next: OutputFile | undefined;
    try {
      linkSync(this.#path, this.#finalPath());
      next = new OutputFile(nextPath, this.#onLine);
      renameSync(nextPath, this.#path);
      this.#rotated.push(this.#current);
      this.#current = next;
    } catch {
      // Without hard links the processes share the file.
      next?.close();
    }
  }

  #finalPath(): string {
    const suffix = this.#rotated.length === 0 ? '' : `-${this.#rotated.length + 1}`;
    return join(this.#folder, `start-${this.start}${suffix}.jsonl`);
  }
}
