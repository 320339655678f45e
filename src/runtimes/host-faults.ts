/**
 * Injects clock and disk faults into dsp's own demo programs on this host. Implements `Clocks` and
 * `Disks` by writing files that each node's Env, its layer for clock and disk access, reads. The
 * node reports its hits, the operations that a fault affected, in another file. The host's own
 * clock and disk are not affected.
 */
import { writeFileSync } from 'node:fs';
import type { DiskModel } from '../core/faults/disk-model.ts';
import { causesOfDisk } from '../core/faults/excuses.ts';
import {
  type HostFaults,
  hostFolders,
  readFaults,
  readHits,
  writeFaults,
} from '../../nodes/sdk/host/host-faults.ts';
import { trueNowMs } from '../../nodes/sdk/host/node-host.ts';
import { correctClock, NodeClock } from '../../nodes/sdk/node-clock.ts';
import type { NodeId } from '../core/model/ids.ts';
import { seededRandom } from '../core/random.ts';
import type { Clocks, DiskErrors, DiskHits } from '../core/seams/host-faults.ts';
import type { ClusterSpec } from '../core/seams/runtime.ts';
import { hostDate } from '../core/time.ts';
import { HostDisk } from './disks/model/host-disk.ts';
import type { DiskInjector } from './nodes.ts';

export interface HostFaultInjector extends DiskInjector {
  readonly clocks: Clocks;
  readonly emptyDisk: (node: NodeId) => Promise<boolean>;
}

export interface FaultyHosts extends Pick<ClusterSpec, 'seed'> {
  readonly nodes: readonly NodeId[];
  readonly diskModel: DiskModel;
}

/**
 * Prepares the disks of all nodes before any of them starts. `folderOf` returns a node's data
 * folder.
 */
export function injectHostFaults(
  { nodes, seed, diskModel }: FaultyHosts,
  folderOf: (node: NodeId) => string,
): HostFaultInjector {
  const epochMs = hostDate().getTime() - trueNowMs();
  const hosts = new Map(
    nodes.map((node) => [node, new NodeHost(folderOf(node), epochMs, diskModel)]),
  );
  const host = (node: NodeId): NodeHost => hosts.get(node)!;
  const random = seededRandom(seed).fork('disk-damage');
  return {
    clocks: {
      offset: async (node, offsetMs) => host(node).change(({ clock }) => clock.offset(offsetMs)),
      drift: async (node, rate) => host(node).change(({ clock }) => clock.drift(rate)),
      strobe: async (node, offsetMs, periodMs) =>
        host(node).change(({ clock }) => clock.strobe(offsetMs, periodMs)),
      heal: async (node) => host(node).change(({ clock }) => clock.heal()),
      async read(node) {
        const state = host(node).read().clock;
        // All three use one instant, or a preemption between the readings would look like an
        // offset.
        const nowMs = trueNowMs();
        const clock = new NodeClock(state, () => nowMs);
        return {
          trueMs: clock.trueDate(),
          wallMs: clock.wallNow(),
          monotonicMs: clock.monotonicNow(),
        };
      },
    },
    // `whileDead` runs an action while the node is down.
    disks: ({ whileDead, onDiskFreed }) => ({
      losePower: (node, state) =>
        whileDead(node, async () => host(node).disk.losePower(random, state)),
      damage: (node) => whileDead(node, async () => host(node).disk.flipAnyBit(random)),
      fail: async (node, errors) =>
        host(node).inject('error', (changed) => (changed.errors = errors)),
      repair: (node) =>
        whileDead(node, async () => {
          host(node).disk.repair();
          host(node).change((changed) => (changed.errors = null));
        }),
      fill: async (node) => host(node).inject('full', (changed) => (changed.isFull = true)),
      async free(node) {
        onDiskFreed(node);
        host(node).change((changed) => (changed.isFull = false));
      },
      slow: async (node, syncMs) =>
        host(node).inject('slow', (changed) => (changed.syncMs = syncMs)),
      heal: async (node) => host(node).change((changed) => (changed.syncMs = 0)),
      async read(node) {
        const { syncMs, errors: numbered, isFull } = host(node).read();
        const errors = numbered && { of: numbered.of, lasting: numbered.lasting };
        return { syncMs, usualSyncMs: 0, errors, isFull, damage: host(node).disk.damage };
      },
      activity: async (node) => ({ isUsed: host(node).disk.hasFiles, hits: host(node).hits() }),
    }),
    async emptyDisk(node) {
      const { hasFiles } = host(node).disk;
      host(node).disk.empty();
      return hasFiles;
    },
    diskCauses(node) {
      const { errors, isFull, disk } = host(node);
      return causesOfDisk({ isFull, errors, damage: disk.damage });
    },
  };
}

/** The clock and disk of one node. */
class NodeHost {
  readonly clock: NodeClock;
  readonly disk: HostDisk;
  syncMs = 0;
  errors: DiskErrors | null = null;
  isFull = false;
  /**
   * Counts the changes of `errors`, so that the node can tell a new injection from the last one.
   */
  #errorsVersion = 0;
  readonly #paths: ReturnType<typeof hostFolders>;
  /** The hit counts at the time each fault was last injected. */
  readonly #hitsAtInjection = { error: 0, full: 0, slow: 0 };

  constructor(folder: string, epochMs: number, diskModel: DiskModel) {
    this.clock = new NodeClock(correctClock(epochMs), trueNowMs);
    this.disk = new HostDisk(folder, diskModel);
    this.#paths = hostFolders(folder);
    writeFileSync(this.#paths.hits, '');
    this.change(() => {});
  }

  /** The faults as the node reads them. */
  read(): HostFaults {
    return readFaults(this.#paths.faults);
  }

  /** The hits that the node has reported since each fault was last injected. */
  hits(): DiskHits {
    const { error, full, slow } = readHits(this.#paths.hits);
    const earlier = this.#hitsAtInjection;
    return { error: error - earlier.error, full: full - earlier.full, slow: slow - earlier.slow };
  }

  /** Like `change`, for a new fault of the disk. */
  inject(fault: keyof DiskHits, apply: (host: NodeHost) => unknown): void {
    this.#hitsAtInjection[fault] = readHits(this.#paths.hits)[fault];
    this.change(apply);
  }

  /** Applies a change and writes it to the file that the node reads. */
  change(apply: (host: NodeHost) => unknown): void {
    const { errors } = this;
    apply(this);
    if (this.errors !== errors) this.#errorsVersion += 1;
    writeFaults(this.#paths.faults, {
      clock: this.clock.state,
      syncMs: this.syncMs,
      isFull: this.isFull,
      errors: this.errors && { ...this.errors, number: this.#errorsVersion },
    });
  }
}
