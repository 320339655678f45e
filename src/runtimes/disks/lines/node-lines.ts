/**
 * The controller's side of log lines as points. Only the controller knows the run's secrets, so
 * the kinds that a disk's process has seen pass through here before anything else gets them.
 */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { present } from '../../../core/data/present.ts';
import { parseCrashPoint, type CountedDiskCall } from '../../../core/faults/crash-point.ts';
import type { PointStates } from '../../../core/faults/point-states.ts';
import type { NodeId } from '../../../core/model/ids.ts';
import type { ClusterSpec } from '../../../core/seams/runtime.ts';
import { rawPathOf } from '../../../store/raw-logs.ts';
import { runFiles } from '../../../store/run-folder.ts';
import { nodeFolder } from '../../nodes.ts';
import type { DiskProcess } from '../served/disk-process.ts';
import { kindsTable, redactedExample, type ListedKind } from './kinds-table.ts';
import type { LineExample } from './line-points.ts';

type DiskOf = (node: NodeId) => DiskProcess['disk'];

export class NodeLines {
  readonly #spec: ClusterSpec;
  readonly #diskOf: DiskOf;
  readonly #watched = new Set<NodeId>();

  constructor(spec: ClusterSpec, diskOf: DiskOf) {
    this.#spec = spec;
    this.#diskOf = diskOf;
  }

  /**
   * Must precede each start. With a `mountPoint`, it returns the command prefix that sends the
   * node's output there, within the disk's namespace. A run without points keeps its plain files.
   */
  async watch(node: NodeId, mountPoint?: string): Promise<readonly string[]> {
    const { needs, runFolder, topology, mayStopAtLines = true } = this.#spec;
    if (!needs.includes('disks.crash-points')) return [];
    const logFolder = resolve(rawPathOf(nodeFolder(runFolder, node)));
    mkdirSync(logFolder, { recursive: true });
    // The only node of a role has a name such as `store`, which is the same in every line.
    const nodeNames = topology.roles.flatMap(({ nodes }) => (nodes.length > 1 ? nodes : []));
    const isMounted = await this.#diskOf(node).watchLines({
      logFolder,
      mountPoint: mayStopAtLines ? mountPoint : undefined,
      nodeNames,
    });
    this.#watched.add(node);
    return isMounted ? outputTo(mountPoint!) : [];
  }

  /** All calls of the node, except kinds of lines that would reveal a secret. */
  async calls(node: NodeId): Promise<CountedDiskCall[]> {
    const [calls, kinds] = await Promise.all([this.#diskOf(node).calls(), this.#kindsOf(node)]);
    return calls.flatMap((call) => {
      if (call.call !== 'line') return [call];
      const example = kinds.get(call.files);
      return example === undefined ? [] : [{ ...call, ...present({ late: example.late }) }];
    });
  }

  /** The states at the points of those calls. */
  async states(node: NodeId): Promise<PointStates[]> {
    const [states, kinds] = await Promise.all([this.#diskOf(node).states(), this.#kindsOf(node)]);
    return states.filter(({ point }) => {
      const call = parseCrashPoint(point);
      return call?.call !== 'line' || kinds.has(call.files);
    });
  }

  async writeTable(): Promise<void> {
    try {
      const listed = (await Promise.all([...this.#watched].map((node) => this.#list(node)))).flat();
      if (listed.length > 0)
        writeFileSync(join(this.#spec.runFolder, runFiles.lineKinds), kindsTable(listed));
    } catch {
      // A disk's process or the run's folder has vanished, which the run reports by itself.
    }
  }

  async #list(node: NodeId): Promise<ListedKind[]> {
    const [calls, kinds] = await Promise.all([this.#diskOf(node).calls(), this.#kindsOf(node)]);
    return calls.flatMap(({ call, files, count, startCount }) =>
      call === 'line' && kinds.has(files) ? [{ ...kinds.get(files)!, count, startCount }] : [],
    );
  }

  async #kindsOf(node: NodeId): Promise<ReadonlyMap<string, LineExample>> {
    const examples = await this.#diskOf(node).lineExamples();
    const redacted = examples.flatMap((example) => redactedExample(example) ?? []);
    return new Map(redacted.map((example) => [example.kind, example]));
  }
}

/** A command prefix. It does not append, because the kernel would then lock out other writers. */
export const outputTo = (mountPoint: string): readonly string[] => [
  'sh',
  '-c',
  'exec "$@" >"$0/stdout.log" 2>"$0/stderr.log"',
  mountPoint,
];
