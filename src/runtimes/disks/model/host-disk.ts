/**
 * The disk of one of dsp's demo programs that runs on this host: a folder, and the journal in which
 * the program's I/O layer records syncs and other changes. Power failures and flipped bits are
 * simulated on these files while the node is dead. The host's own disk is never affected.
 *
 * The journal identifies a file by its number, which a rename does not change. The `removed` folder
 * keeps files under their numbers, so that a power failure can bring them back.
 */
import {
  appendFileSync,
  existsSync,
  mkdirSync,
  readdirSync,
  renameSync,
  rmSync,
  statSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { fileNumbers, type DiskEvent } from '../../../../nodes/sdk/host/disk-journal.ts';
import { hostFolders } from '../../../../nodes/sdk/host/host-faults.ts';
import type { Random } from '../../../core/random.ts';
import type { PowerLoss } from '../../../core/faults/power-loss.ts';
import { emptyFolder } from './empty-folder.ts';
import { flipBit, isFlipped, unflip, type FlippedBit } from './flipped-bit.ts';
import { JournalReader } from './journal-reader.ts';
import { nameChanges } from './name-changes.ts';

export class HostDisk {
  readonly #folders: ReturnType<typeof hostFolders>;
  #journal: JournalReader;
  #flipped: FlippedBit[] = [];

  constructor(folder: string) {
    this.#folders = hostFolders(folder);
    for (const each of [this.#folders.files, this.#folders.removed])
      mkdirSync(each, { recursive: true });
    this.#journal = this.#beginJournal();
  }

  get hasFiles(): boolean {
    return readdirSync(this.#folders.files).length > 0;
  }

  /**
   * Loses some or all of the unsynced data. All files are first moved to the `removed` folder. The
   * files with durable names are then moved back, and cut to a length that could have survived.
   */
  losePower(random: Random): PowerLoss {
    const { files, removed } = this.#folders;
    this.#journal.update();
    const before = new Map(Object.entries(fileNumbers(files)));
    // Each file starts as lost in full, and its surviving length is subtracted below.
    const lostBytesByFile = new Map(
      [...before].map(([name, number]) => [number, statSync(join(files, name)).size]),
    );
    for (const [name, number] of before) {
      // Renaming a second hard link over the first does nothing, and would leave both names.
      if (existsSync(join(removed, `${number}`))) rmSync(join(files, name));
      else renameSync(join(files, name), join(removed, `${number}`));
    }
    const after = new Map(Object.entries(this.#journal.names));
    for (const [name, number] of after) {
      const path = join(files, name);
      renameSync(join(removed, `${number}`), path);
      const durability = this.#journal.durabilityOf(number);
      const { length, restored } = durability.losePower(statSync(path).size, random);
      if (lostBytesByFile.has(number))
        lostBytesByFile.set(number, lostBytesByFile.get(number)! - length);
      truncateSync(path, length);
      appendFileSync(path, restored);
    }
    emptyFolder(removed);
    this.#journal = this.#beginJournal();
    const bytesLost = lostBytesByFile.values().reduce((sum, bytes) => sum + bytes, 0);
    return { bytesLost, ...nameChanges(before, after) };
  }

  /** Removes all files, also those that a power failure would bring back. */
  empty(): void {
    const { files, removed } = this.#folders;
    emptyFolder(files);
    emptyFolder(removed);
    this.#flipped = [];
    this.#journal = this.#beginJournal();
  }

  /**
   * Flips one bit of any file. Returns its description, or undefined when no file can be damaged.
   */
  flipAnyBit(random: Random): string | undefined {
    const { files } = this.#folders;
    this.#journal.update();
    const damageable = Object.entries(fileNumbers(files))
      .map(([name, number]) => ({ name, length: this.#journal.durabilityOf(number).settledLength }))
      .filter(({ length }) => length > 0);
    if (damageable.length === 0) return undefined;
    const { name, length } = random.pick(damageable);
    const flipped = flipBit(files, name, random.integer(0, length * 8 - 1));
    this.#flipped.push(flipped);
    return flipped.description;
  }

  /** The flipped bits: `bit 1234 of log`. */
  get damage(): readonly string[] {
    return this.#flipped.filter(isFlipped).map(({ description }) => description);
  }

  /**
   * Flips damaged bits back, unless they were overwritten. The last one comes first, because it may
   * have changed the bytes that identify an earlier one.
   */
  repair(): void {
    for (const each of this.#flipped.toReversed()) if (isFlipped(each)) unflip(each);
    this.#flipped = [];
  }

  /** Starts a new journal in which all existing data is durable. */
  #beginJournal(): JournalReader {
    const { files, journal } = this.#folders;
    writeFileSync(journal, allSynced(files));
    return new JournalReader(journal);
  }
}

/** The journal of a folder in which everything is durable. */
function allSynced(folder: string): string {
  const files = fileNumbers(folder);
  const events: DiskEvent[] = Object.entries(files).map(([name, file]) => ({
    event: 'sync',
    file,
    length: statSync(join(folder, name)).size,
  }));
  return [...events, { event: 'sync-folder', files }]
    .map((event) => `${JSON.stringify(event)}\n`)
    .join('');
}
