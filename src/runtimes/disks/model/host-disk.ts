/**
 * The disk of one of dsp's demo programs that runs on this host: a real folder, and a simulated
 * disk that follows it through the program's journal. Power failures and flipped bits happen on the
 * simulated disk while the node is dead, and the result is copied into the folder. The host's own
 * disk is never affected.
 */
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileSizes } from '../../../../nodes/sdk/host/disk-journal.ts';
import { hostFolders } from '../../../../nodes/sdk/host/host-faults.ts';
import { trueNowMs } from '../../../../nodes/sdk/host/node-host.ts';
import type { DiskModel } from '../../../core/faults/disk-model.ts';
import type { PowerLoss } from '../../../core/faults/power-loss.ts';
import type { Random } from '../../../core/random.ts';
import type { SimulatedDisk } from './disk.ts';
import { emptyFolder } from './empty-folder.ts';
import { JournalReplay } from './journal-replay.ts';

export class HostDisk {
  readonly #folders: ReturnType<typeof hostFolders>;
  readonly #model: DiskModel;
  #replay: JournalReplay;

  constructor(folder: string, model: DiskModel) {
    this.#folders = hostFolders(folder);
    this.#model = model;
    mkdirSync(this.#folders.files, { recursive: true });
    this.#replay = this.#beginReplay();
  }

  get hasFiles(): boolean {
    return readdirSync(this.#folders.files).length > 0;
  }

  losePower(random: Random, state?: string): PowerLoss {
    return this.#change((disk) => disk.losePower(random, state));
  }

  /** Removes all files, also those that a power failure would bring back. */
  empty(): void {
    emptyFolder(this.#folders.files);
    this.#replay = this.#beginReplay();
  }

  /**
   * Flips one bit of any file. Returns its description, or undefined when no file can be damaged.
   */
  flipAnyBit(random: Random): string | undefined {
    return this.#change((disk) => disk.flipAnyBit(random));
  }

  /** The flipped bits that have not been overwritten: `bit 1234 of log`. */
  get damage(): readonly string[] {
    this.#replay.update();
    return this.#replay.disk.damage;
  }

  /** Flips damaged bits back, and drops what a failed sync has left in the cache. */
  repair(): void {
    this.#change((disk) => disk.repair());
  }

  /** Changes the simulated disk, and then the real files to match. The node must be dead. */
  #change<T>(change: (disk: SimulatedDisk) => T): T {
    const { files } = this.#folders;
    const { disk, folder } = this.#replay;
    this.#replay.finish(fileSizes(files), trueNowMs());
    const result = change(disk);
    for (const name of readdirSync(files)) if (!folder.has(name)) rmSync(join(files, name));
    for (const name of folder.list()) writeFileSync(join(files, name), folder.read(name)!);
    return result;
  }

  /** What the folder has already is durable. */
  #beginReplay(): JournalReplay {
    const { files, journal } = this.#folders;
    const replay = new JournalReplay(journal, this.#model);
    for (const name of readdirSync(files))
      replay.folder.append(name, readFileSync(join(files, name)));
    replay.disk.tree.settle();
    return replay;
  }
}
