/**
 * Makes crash images of all disks of a cluster together.
 *
 * No disk is saved until all have stopped, and none resumes until all are saved. Otherwise a
 * follower's image could have an entry that its leader wrote after the leader's own image.
 */
import { linkSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { allKept } from '../../../../core/faults/crash-state.ts';
import type { PowerLoss } from '../../../../core/faults/power-loss.ts';
import type { NodeId } from '../../../../core/model/ids.ts';
import { roleOf, type Topology } from '../../../../core/model/topology.ts';
import type {
  ClusterImage,
  CrashImages,
  ImageListener,
  RecordingEnd,
  RecordingLimits,
} from '../../../../core/seams/crash-images.ts';
import { createMutex } from '../../../../network/links/mutex.ts';
import type { Machines } from '../../machines.ts';
import { readStart, saveStart } from '../../node-start.ts';
import { crashImagePath } from '../disk-images.ts';
import type { DiskProcess } from '../disk-process.ts';
import { readCrashImage } from './plain-folder.ts';

type Disk = DiskProcess['disk'];

interface ClusterDisks {
  readonly topology: Topology;
  readonly machines: Machines;
  readonly diskOf: (node: NodeId) => Disk;
  readonly imageFolderOf: (node: NodeId) => string;
}

/** A node that acknowledges a write before it has stored it gets this long to do so. */
const acknowledgementMs = 20;

export class ClusterImages implements CrashImages {
  hasRestored = false;
  readonly #disks: ClusterDisks;
  #nextId = 0;

  constructor(disks: ClusterDisks) {
    this.#disks = disks;
  }

  async saveNow(position: () => number): Promise<ClusterImage | string> {
    const images = await this.#save(this.#disks.topology.nodes[0]!, [allKept], position);
    await this.#atAll((disk) => disk.resumeChanges(false));
    return typeof images === 'string' ? images : images[0]!;
  }

  async record(
    limits: RecordingLimits,
    listener: ImageListener,
    work: () => Promise<void>,
  ): Promise<RecordingEnd> {
    const inTurn = createMutex();
    const covered: RecordingEnd['covered'][] = [];
    let problem: string | undefined;
    let stoppedMs = 0;
    const end = async (): Promise<void> => {
      covered.push(...(await this.#atAll((disk) => disk.endRecording())));
    };
    const saveAt = async (node: NodeId): Promise<void> => {
      const beganMs = performance.now();
      problem ??= await this.#saveMoment(node, listener);
      stoppedMs += performance.now() - beganMs;
      if (problem !== undefined || stoppedMs >= limits.stoppedSecondsMax * 1000) await end();
    };
    await this.#atAll((disk) => disk.beginRecording(limits));
    const saving = this.#atAll(async (disk, node) => {
      while (await disk.untilMoment()) await inTurn(() => saveAt(node));
    });
    const workAndEnd = async (): Promise<void> => {
      try {
        await work();
      } finally {
        await inTurn(end);
      }
    };
    await Promise.all([saving, workAndEnd()]);
    return { covered: covered.flat(), problem };
  }

  async restore({ id }: ClusterImage): Promise<void> {
    this.hasRestored = true;
    await this.#atAll((disk, node) => {
      this.#disks.machines.reboot(node);
      return disk.restoreCrashImage(crashImagePath(this.#disks.imageFolderOf(node), id));
    });
  }

  copyTo(folder: string, { id }: ClusterImage, timeNs: number): void {
    for (const node of this.#disks.topology.nodes) {
      const image = readCrashImage(crashImagePath(this.#disks.imageFolderOf(node), id));
      const pool = join(folder, node, 'pool');
      mkdirSync(join(folder, node), { recursive: true });
      linkSync(image.pool, pool);
      writeFileSync(join(folder, node, `${timeNs}.json`), JSON.stringify({ ...image, pool }));
      saveStart(join(folder, node), timeNs, readStart(this.#disks.imageFolderOf(node)));
    }
  }

  /** Resolves with the problem, if there is one. The disks are then still stopped. */
  async #saveMoment(node: NodeId, listener: ImageListener): Promise<string | undefined> {
    const moment = await this.#disks.diskOf(node).pendingMoment();
    if (moment?.states.length) {
      await sleep(acknowledgementMs);
      const states = moment.states.map(({ name }) => name);
      const images = await this.#save(node, states, listener.position);
      if (typeof images === 'string') return images;
      listener.onImages(moment.point, images);
    }
    await this.#atAll((disk, each) =>
      disk.resumeChanges(each === node, this.#areReplicas(each, node) ? moment : undefined),
    );
    return undefined;
  }

  /** The node's replicas lose their unsynced data too, or they would repair it. */
  async #save(
    node: NodeId,
    states: readonly string[],
    position: () => number,
  ): Promise<ClusterImage[] | string> {
    const { topology, imageFolderOf } = this.#disks;
    const firstId = this.#nextId;
    this.#nextId += states.length;
    await this.#atAll((disk) => disk.holdChanges());
    const completed = position();
    const results = await this.#atAll((disk, each) => {
      const own = states.map((state) => (this.#areReplicas(each, node) ? state : allKept));
      return disk.saveCrashImages(imageFolderOf(each), firstId, own);
    });
    // Mapped pages reach even a stopped disk.
    const cut = { completed, invoked: position() };
    const losses = states.map((): Record<NodeId, PowerLoss> => ({}));
    for (const [nodeIndex, each] of topology.nodes.entries())
      for (const [index, result] of results[nodeIndex]!.entries()) {
        if (typeof result === 'string') return `the disk of ${each} has no image: ${result}`;
        losses[index]![each] = result;
      }
    return states.map((state, i) => ({ id: firstId + i, cut, node, state, losses: losses[i]! }));
  }

  #areReplicas(a: NodeId, b: NodeId): boolean {
    return roleOf(this.#disks.topology, a) === roleOf(this.#disks.topology, b);
  }

  #atAll<Result>(call: (disk: Disk, node: NodeId) => Promise<Result>): Promise<Result[]> {
    return Promise.all(
      this.#disks.topology.nodes.map((node) => call(this.#disks.diskOf(node), node)),
    );
  }
}
