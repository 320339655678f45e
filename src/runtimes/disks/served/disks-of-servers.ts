/**
 * Implements disk faults for unmodified servers. Each server's data folder is a "served disk": a
 * FUSE file system that a separate process serves from a `SimulatedDisk`. Only runs with disk
 * faults use them.
 */
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { execa } from 'execa';
import type { ExcusingCause } from '../../../core/faults/excuses.ts';
import { environmentError } from '../../../core/errors.ts';
import { diskModelOf } from '../../../core/faults/disk-model.ts';
import type { NodeId } from '../../../core/model/ids.ts';
import { usesEnv } from '../../../core/model/roles.ts';
import type { ClusterSpec } from '../../../core/seams/runtime.ts';
import { trueTimeNow } from '../../../core/time.ts';
import type { DiskInjector } from '../../nodes.ts';
import { unlessPassed } from '../../passed-trials.ts';
import { dataFolderOf } from '../../process/commands.ts';
import type { NodeCommand } from '../../process/node-process.ts';
import { signalNode } from '../../supervisor/group.ts';
import type { Supervisor } from '../../supervisor/supervisor.ts';
import { volumesFolder } from '../further-volumes.ts';
import { NodeLines } from '../lines/node-lines.ts';
import type { Machines } from '../machines.ts';
import { type NodeStart, saveStart } from '../node-start.ts';
import { trackedCallFaults } from './calls/call-faults.ts';
import { fileKindsOf } from './damage/disk-copies.ts';
import { startDiskProcess, type DiskProcess } from './disk-process.ts';
import { FirstStarts } from './first-starts.ts';
import { ClusterImages } from './images/cluster-images.ts';
import { noServedDisks } from './no-disks.ts';
import { SyncReturns, type ReturnTracer } from './sync-returns.ts';

/** The served disks of a run's nodes. */
export interface ServedDisks extends Required<DiskInjector>, AsyncDisposable {
  readonly lines: NodeLines;
  readonly images: ClusterImages | undefined;
  of(node: NodeId): DiskProcess;
  /** Must be called if the nodes are traced already. */
  useTracer(tracer: ReturnTracer): void;
}

export interface DisksOfServers extends ServedDisks {
  /** Makes the node's disk ready, and returns the command that starts the node on it. */
  mounted(command: NodeCommand): Promise<NodeCommand>;
}

/**
 * Whether the run has disk faults on third-party servers. dsp's own demo programs (`usesEnv`)
 * simulate those faults themselves.
 */
export const needServedDisks = ({ system, needs }: ClusterSpec): boolean =>
  !usesEnv(system) && needs.some((need) => need.startsWith('disks.'));

/**
 * Starts the served disks of servers that run as processes, or returns undefined if they need none.
 * `networkPrefix` enters any namespace of the run's network: without root, a node can only join a
 * disk's user namespace if that is nested in the network's.
 */
export async function disksOfServers(
  spec: ClusterSpec,
  supervisor: Supervisor,
  networkPrefix: readonly string[],
  machines: Machines,
  signal: AbortSignal,
): Promise<DisksOfServers | undefined> {
  if (!needServedDisks(spec)) return undefined;
  refuseWithoutDisks(await unlessPassed('disks', () => noServedDisks({ signal })));
  const served = serveDisks(
    spec,
    supervisor,
    machines,
    (node) => dataFolderOf(spec, node),
    networkPrefix,
  );
  return {
    ...served,
    async mounted(command) {
      const diskProcess = served.of(command.node);
      await saveDiskImage(spec, command.node, diskProcess, command.start);
      await diskProcess.disk.open();
      const prefix = diskProcess.prefixIn(command.workingFolder ?? '.');
      const outputFolder = join(supervisor.temporaryFolder, `${command.node}+output`);
      const output = await served.lines.watch(command.node, outputFolder);
      const mounts = [...prefix, ...output, ...command.confinement.mounts];
      return { ...command, confinement: { ...command.confinement, mounts } };
    },
  };
}

/** Must come before each start of a node, whose recovery changes what a crash has left. */
export async function saveDiskImage(
  { imageFolderOf }: ClusterSpec,
  node: NodeId,
  { disk }: DiskProcess,
  start: NodeStart | undefined,
): Promise<void> {
  if (imageFolderOf === undefined) return;
  const timeNs = trueTimeNow();
  await disk.saveImage(imageFolderOf(node), timeNs);
  saveStart(imageFolderOf(node), timeNs, start);
}

/** Empties the disk `$0`, and keeps the folders of further volumes. */
const emptyScript = `find "$0" -mindepth 1 -delete && if [ -d "$0/${volumesFolder}" ]; then find "$0/${volumesFolder}" -mindepth 2 -delete; fi`;

function refuseWithoutDisks(why: string | undefined): void {
  if (why === undefined) return;
  const hint =
    'run dsp as root with the kernel module fuse (in a container: --device /dev/fuse --cap-add SYS_ADMIN), or without disk faults';
  throw environmentError(why, hint);
}

/**
 * How long a node runs on after its disk has frozen at a crash point, as on a disk that stalls. Its
 * other threads can meanwhile acknowledge what it has not stored.
 */
const frozenMs = 100;

/** Starts the processes that serve the disks; each is to be mounted over its node's folder. */
export function serveDisks(
  spec: ClusterSpec,
  supervisor: Supervisor,
  machines: Machines,
  folderOf: (node: NodeId) => string,
  networkPrefix: readonly string[] = [],
): ServedDisks {
  const { topology, seed, keepDisks, storage, imageFolderOf } = spec;
  let isClosed = false;
  const processes = new Map(
    topology.nodes.map((node) => {
      const folder = folderOf(node);
      mkdirSync(folder, { recursive: true });
      const started = startDiskProcess(
        folder,
        `${seed}/disk/${node}`,
        networkPrefix,
        diskModelOf(spec.options),
      );
      supervisor.started(started.pid, `disk of ${node}`);
      void started.ended.then((why) => isClosed || storage?.report(`the disk of ${node}`, why));
      // If the disk's process has failed, its next call reports that.
      if (spec.needs.includes('disks.crash-points')) started.disk.watchReads().catch(() => {});
      return [node, started];
    }),
  );
  const of = (node: NodeId) => processes.get(node)!;
  const diskOf = (node: NodeId) => of(node).disk;
  const damaged = new Set<NodeId>();
  const failing = new Set<NodeId>();
  const full = new Set<NodeId>();
  const firstStarts = new FirstStarts(spec, of, machines);
  const callFaults = trackedCallFaults(diskOf);
  const nodesByCause = (): [ExcusingCause, readonly NodeId[]][] => [
    ['damage', [...damaged]],
    ['full-disk', [...full]],
    ['io-error', [...failing, ...callFaults.affected('fail')]],
    ['hung-disk', callFaults.affected('hold')],
  ];
  const syncReturns = new SyncReturns();
  const lines = new NodeLines(spec, diskOf);
  const images = imageFolderOf && new ClusterImages({ topology, machines, diskOf, imageFolderOf });
  return {
    images,
    lines,
    of,
    useTracer: (tracer) => syncReturns.useTracer(tracer),
    firstStarts,
    diskCauses: (node) =>
      nodesByCause().flatMap(([cause, nodes]) => (nodes.includes(node) ? [cause] : [])),
    async emptyDisk(node) {
      const { disk, prefix } = of(node);
      await disk.open();
      const [program, ...args] = [...prefix, 'sh', '-c', emptyScript, folderOf(node)];
      await execa(program, args, { stdin: 'ignore' });
      // Make the deletion durable, or a power failure could bring back some of the files.
      await disk.settle();
      return (await disk.activity()).isUsed;
    },
    settle: () => firstStarts.endSetUp(),
    // If the disk's process has failed, its next call reports that.
    onRestarted: (node) =>
      void of(node)
        .disk.ready()
        .catch(() => {}),
    // `whileDead` runs an action while the node is down.
    disks: ({ whileDead, onDiskFreed }) => ({
      losePower: (node, state) =>
        machines.losePower(node, () => whileDead(node, () => of(node).disk.losePower(state))),
      damage: (node, request = {}) =>
        whileDead(node, async () => {
          damaged.add(node);
          return of(node).disk.damage(request);
        }),
      async fail(node, errors) {
        failing.add(node);
        await of(node).disk.fail(errors);
      },
      repair: (node) =>
        whileDead(node, async () => {
          await of(node).disk.repair();
          damaged.delete(node);
          failing.delete(node);
        }),
      async fill(node) {
        full.add(node);
        await of(node).disk.fill(true);
      },
      async free(node) {
        onDiskFreed(node);
        await of(node).disk.fill(false);
        full.delete(node);
      },
      async slow(node, syncMs, overlaps = false) {
        if (overlaps) await syncReturns.serve(of(node).disk);
        await of(node).disk.slow(syncMs, overlaps);
      },
      heal: (node) => of(node).disk.heal(),
      read: (node) => of(node).disk.read(),
      fileKinds: fileKindsOf(of, whileDead, damaged),
      writeCounts: (node) => of(node).disk.writeCounts(),
      activity: (node) => of(node).disk.activity(),
      firstStartOf: (node) => firstStarts.of(node),
      callFaults,
      crashPoints: {
        images,
        calls: (node) => lines.calls(node),
        states: (node) => lines.states(node),
        async crashAt(node, point, kind, choice) {
          const { disk } = of(node);
          if (!(await disk.freezeAt(point, choice))) return undefined;
          await sleep(frozenMs);
          const crash = () => whileDead(node, () => disk.endFreeze(kind));
          return kind === 'kill' ? crash() : machines.losePower(node, crash);
        },
        cancel: (node) => of(node).disk.cancelFreeze(),
      },
    }),
    async [Symbol.asyncDispose]() {
      isClosed = true;
      await lines.writeTable();
      await syncReturns[Symbol.asyncDispose]();
      for (const { pid, disk } of processes.values()) {
        if (keepDisks) await disk.keep();
        signalNode(pid, 'SIGKILL');
        supervisor.ended(pid);
      }
    },
  };
}
