/**
 * The file operations of the courier, a helper container that dsp's main process (the controller)
 * uses when the Docker daemon cannot write into the run's folder. Each node writes its trace and
 * its assertion results to a volume, and the courier reads them; see `courier.ts`.
 */
import * as fs from 'node:fs';
import { join } from 'node:path';
import type { NodeId } from '../../core/model/ids.ts';
import type { ActiveFailpoints } from '../../core/seams/assertions.ts';
import { NodeFolders } from '../assertions/node-folders.ts';

/** The folder in the courier's container under which each node's volume is mounted. */
export const volumesMount = '/nodes';

export const traceName = 'trace.jsonl';

export interface CourierApi {
  /** Prepares the node's folder before each start, and writes `files` into it, by name. */
  beforeStart(node: NodeId, files: Readonly<Record<string, string>>): void;
  /** Switches on failpoints, the points in a node's own code at which a fault can be injected. */
  activate(nodes: readonly NodeId[], fault: ActiveFailpoints): void;
  deactivate(nodes: readonly NodeId[]): void;
  /** Returns new assertions and trace data, and after `finish` all other files too. */
  collect(): CourierBatch;
  /** Called when all nodes have ended. */
  finish(): void;
}

export interface CourierBatch {
  /** The new lines that the nodes' assertions have written. */
  readonly lines: readonly { readonly node: NodeId; readonly line: string }[];
  /** New bytes, which the controller appends to its copy of each file. */
  readonly chunks: readonly Chunk[];
  /**
   * Whether a file may have more than fitted into one chunk, so that `collect` must be called
   * again.
   */
  readonly hasMore: boolean;
}

export interface Chunk {
  readonly node: NodeId;
  readonly name: string;
  readonly base64: string;
}

/** `root` has one folder for each node. */
export function courierService(root: string, chunkBytesMax = 2 ** 20): CourierApi {
  const lines: CourierBatch['lines'][number][] = [];
  const folders = new NodeFolders(
    (node) => join(root, node),
    (line, node) => lines.push({ node, line }),
  );
  const nodes = new Set<NodeId>();
  // The number of bytes that have been delivered, by path.
  const offsets = new Map<string, number>();
  let isFinished = false;
  const namesIn = (node: NodeId): readonly string[] => {
    const folder = join(root, node);
    return isFinished && fs.existsSync(folder) ? fs.readdirSync(folder) : [traceName];
  };
  return {
    beforeStart(node, files) {
      nodes.add(node);
      const folder = folders.beforeStart(node);
      for (const [name, content] of Object.entries(files)) {
        fs.rmSync(join(folder, name), { force: true });
        fs.writeFileSync(join(folder, name), content, { flag: 'wx', mode: 0o644 });
      }
    },
    activate: (targets, fault) => folders.activate(targets, fault),
    deactivate: (targets) => folders.deactivate(targets),
    collect() {
      folders.read();
      const chunks: Chunk[] = [];
      let hasMore = false;
      for (const node of nodes)
        for (const name of namesIn(node)) {
          const path = join(root, node, name);
          const offset = offsets.get(path) ?? 0;
          const bytes = readFrom(path, offset, chunkBytesMax);
          // An empty file is delivered once, so that the controller creates it.
          if (bytes === undefined || (bytes.length === 0 && offsets.has(path))) continue;
          offsets.set(path, offset + bytes.length);
          chunks.push({ node, name, base64: bytes.toString('base64') });
          hasMore ||= bytes.length === chunkBytesMax;
        }
      return { lines: lines.splice(0), chunks, hasMore };
    },
    finish() {
      folders.deactivate([...nodes]);
      folders[Symbol.dispose]();
      isFinished = true;
    },
  };
}

/** Undefined for anything but a regular file. */
function readFrom(path: string, offset: number, bytesMax: number): Buffer | undefined {
  const stats = fs.lstatSync(path, { throwIfNoEntry: false });
  if (stats?.isFile() !== true) return undefined;
  const bytes = Buffer.allocUnsafe(Math.max(0, Math.min(bytesMax, stats.size - offset)));
  const file = fs.openSync(path, fs.constants.O_RDONLY | fs.constants.O_NOFOLLOW);
  try {
    return bytes.subarray(0, fs.readSync(file, bytes, 0, bytes.length, offset));
  } finally {
    fs.closeSync(file);
  }
}
