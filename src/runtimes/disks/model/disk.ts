/**
 * A simulated disk that tracks what has been synced. A killed process loses none of its writes; a
 * power failure loses some or all unsynced data.
 *
 * The disk holds two sets of files. dsp's demo programs use a flat folder, through the methods that
 * take a file name. Programs that use `node:fs` use `tree`, through the methods that take a file or
 * folder object.
 */
import { causesOfDisk, type ExcusingCause } from '../../../core/faults/excuses.ts';
import type { PowerLoss } from '../../../core/faults/power-loss.ts';
import type { Random } from '../../../core/random.ts';
import type { DiskErrors, DiskHits } from '../../../core/seams/host-faults.ts';
import { ByteTornFile, type FileLoss } from './byte-torn-file.ts';
import type { SimulatedFile } from './file.ts';
import { FileTree } from './file-tree.ts';
import type { FolderInode } from './inodes.ts';
import { MetadataJournal } from './linux/metadata-journal.ts';
import { failPower } from './linux/power-failure.ts';
import { nameChanges } from './name-changes.ts';
import { applyNames, type NameOfFile, UnsyncedNames } from './unsynced-names.ts';

/** An injected error. */
export class DiskError extends Error {
  readonly code: 'EIO' | 'ENOSPC';

  constructor(code: DiskError['code'], message: string) {
    super(`${code}: ${message}`);
    this.code = code;
  }
}

export interface DiskLoss {
  readonly loss: PowerLoss;
  /**
   * The total shrinkage of all files. Plans from old versions of dsp (rules 1 and 2) record this as
   * the loss, and need it to replay unchanged.
   */
  readonly bytesShrunk: number;
}

/** How many bits are drawn in search of one that may be damaged. */
const attemptsMax = 100;

export class SimulatedDisk {
  /** The duration of a sync without a fault. `syncMs` is the current duration. */
  readonly normalSyncMs: number;
  syncMs: number;
  /** Whether writes that need new space fail. */
  isFull = false;
  #writes = 0;
  /** The files that have had a short write since the disk filled up. */
  #cutShort = new WeakSet<SimulatedFile>();
  /** How many operations the latest full-disk and slow-disk faults have affected. */
  readonly #hits = { full: 0, slow: 0 };
  /** The files of programs that use `node:fs`. dsp's own programs use the flat `#files` instead. */
  readonly tree: FileTree;
  #files = new Map<string, ByteTornFile>();
  #usesFlatFiles = false;
  /** Tracks which names of `#files` are durable. */
  readonly #names = new UnsyncedNames();
  /**
   * The injected I/O errors: `of` is the kind of operation that fails, once or (`lasting`) always.
   * `met` counts the failures.
   */
  #errors: (DiskErrors & { readonly random: Random; met: number }) | undefined;

  constructor(syncMs: number, tree: FileTree = new FileTree()) {
    this.tree = tree;
    this.normalSyncMs = syncMs;
    this.syncMs = syncMs;
  }

  /** The number of attempts to change a file or a name. */
  get writes(): number {
    return this.#writes + this.tree.changes;
  }

  get hits(): DiskHits {
    return { ...this.#hits, error: this.#errors?.met ?? 0 };
  }

  /** Must be called whenever the disk's program starts. */
  noteStart(): void {
    const { journal } = this.tree;
    if (journal instanceof MetadataJournal) journal.startOrder = journal.stamp().order;
  }

  fill(): void {
    this.isFull = true;
    this.#hits.full = 0;
    this.#cutShort = new WeakSet();
  }

  /** Grants each file the `bytes` of one short write on a full disk; otherwise returns 0. */
  takeLastSpace(file: SimulatedFile, bytes: number): number {
    if (!this.isFull || bytes === 0 || this.#cutShort.has(file)) return 0;
    this.#cutShort.add(file);
    this.#hits.full += 1;
    return bytes;
  }

  slow(syncMs: number): void {
    this.syncMs = syncMs;
    this.#hits.slow = 0;
  }

  /** Throws if the disk is full. */
  allocate(): void {
    if (!this.isFull) return;
    this.#hits.full += 1;
    throw new DiskError('ENOSPC', 'no space left on device, write');
  }

  /** Returns the duration of a sync that begins now. */
  beginSync(): number {
    if (this.syncMs !== this.normalSyncMs) this.#hits.slow += 1;
    return this.syncMs;
  }

  read(name: string): Uint8Array | undefined {
    return this.#files.get(name)?.content();
  }

  /** A failed write is torn: only some of its first bytes are written. */
  append(name: string, bytes: Uint8Array): void {
    const file = this.#file(name);
    this.write(file, file.size, bytes);
  }

  /** By default, only a write that makes the file longer needs space. */
  write(
    file: SimulatedFile,
    position: number,
    bytes: Uint8Array,
    needsSpace: boolean = position + bytes.length > file.size,
  ): void {
    this.#writes += 1;
    if (needsSpace) this.allocate();
    this.#throwIfFailing('write', (random) => file.failWrite(position, bytes, random));
    file.write(position, bytes);
  }

  resize(file: SimulatedFile, length: number): void {
    this.modify(() => file.resize(length));
  }

  /** Syncs a file of `tree`, or a part of one. */
  sync(file: Pick<SimulatedFile, 'sync' | 'failSync'>): void {
    this.#throwIfFailing('sync', (random) => file.failSync(random));
    file.sync();
  }

  /** Makes a change that counts as a write, and fails like one. */
  modify(change: () => void): void {
    this.#writes += 1;
    this.#throwIfFailing('write');
    change();
  }

  /** Syncs the names in a folder of `tree`. */
  syncNames(folder: FolderInode): void {
    this.#throwIfFailing('sync');
    this.tree.syncFolder(folder);
  }

  truncate(name: string, length: number): void {
    this.#throwIfFailing('write');
    this.#file(name).truncate(length);
  }

  rename(from: string, to: string): void {
    const file = this.#files.get(from);
    if (file === undefined) throw new Error(`there is no file ${from}`);
    this.#changeNames([from, undefined], [to, file]);
    file.renamed();
  }

  remove(name: string): void {
    this.#changeNames([name, undefined]);
  }

  list(): string[] {
    return [...this.#files.keys()].toSorted();
  }

  syncFile(name: string): void {
    this.#throwIfFailing('sync', (random) => this.#file(name).dropUnsynced(random));
    this.#file(name).sync();
  }

  syncFolder(): void {
    this.#throwIfFailing('sync');
    this.#names.sync();
  }

  /**
   * Discards unsynced names and data, and reports what was lost. Only a tree that behaves as on
   * Linux has named states.
   */
  losePower(random: Random, state?: string): DiskLoss {
    const { tree } = this;
    const isLinux = tree.journal instanceof MetadataJournal;
    // A program uses either the flat files or the tree.
    if (isLinux && !this.#usesFlatFiles) {
      const loss = failPower(tree, random, state);
      return { loss, bytesShrunk: loss.bytesLost };
    }
    const before = new Map(this.#allFiles());
    const bytesBefore = this.#bytes();
    this.#files = this.#names.losePower(random);
    const losses = new Map<SimulatedFile, FileLoss>([
      ...[...this.#files.values()].map(
        (file) => [file, file.losePower(random, { zeros: true })] as const,
      ),
      ...(isLinux ? [] : tree.losePower(random, true)),
    ]);
    const after = new Map(this.#allFiles());
    const surviving = new Set(after.values());
    // A file that has lost its name counts as lost in full.
    let bytesLost = 0;
    let zerosLeft = 0;
    for (const file of before.values())
      bytesLost += surviving.has(file) ? (losses.get(file)?.bytesLost ?? 0) : file.size;
    for (const loss of losses.values()) zerosLeft += loss.zerosLeft;
    return {
      loss: { bytesLost, ...nameChanges(before, after) },
      bytesShrunk: Math.max(0, bytesBefore - this.#bytes() + zerosLeft),
    };
  }

  /** The injected errors, whether or not an operation has failed with them yet. */
  get errors(): DiskErrors | null {
    if (this.#errors === undefined) return null;
    const { of, lasting } = this.#errors;
    return { of, lasting };
  }

  /** Makes operations fail. `random` decides how much of a failed operation still takes effect. */
  fail(errors: DiskErrors, random: Random): void {
    this.#errors = { ...errors, random, met: 0 };
  }

  /** The faults because of which a program may refuse to run. */
  get excusingCauses(): ExcusingCause[] {
    return causesOfDisk({ isFull: this.isFull, errors: this.#errors ?? null, damage: this.damage });
  }

  /** The flipped bits: `bit 1234 of log`. */
  get damage(): readonly string[] {
    return this.#allFiles().flatMap(([name, { flipped }]) => flipped.map(describeBitIn(name)));
  }

  /**
   * Flips one bit of any file. Returns its description, or undefined when no file can be damaged.
   */
  flipAnyBit(random: Random): string | undefined {
    const files = this.#allFiles().filter(([, { damageableLength }]) => damageableLength > 0);
    if (files.length === 0) return undefined;
    for (let attempt = 0; attempt < attemptsMax; attempt++) {
      const [name, file] = random.pick(files);
      const bit = random.integer(0, file.damageableLength * 8 - 1);
      // Damage in a recently overwritten sector could be mistaken for an unfinished write.
      if (file.isRecentlyOverwritten(bit)) continue;
      file.flipBit(bit);
      return describeBitIn(name)(bit);
    }
    return undefined;
  }

  flipBit(name: string, bit: number): void {
    this.#file(name).flipBit(bit);
  }

  /** Removes all errors, and flips damaged bits back. */
  repair(): void {
    this.#errors = undefined;
    for (const [, file] of this.#allFiles()) file.repair();
  }

  /**
   * Throws if operations of this kind must fail. Before that, `applyPartially` applies the part of
   * the operation that still takes effect.
   */
  #throwIfFailing(kind: DiskErrors['of'], applyPartially?: (random: Random) => void): void {
    const errors = this.#errors;
    if (errors === undefined || errors.of !== kind || (errors.met > 0 && !errors.lasting)) return;
    errors.met += 1;
    applyPartially?.(errors.random);
    throw new DiskError('EIO', `i/o error, ${kind}`);
  }

  #bytes(): number {
    return this.#allFiles().reduce((sum, [, { size }]) => sum + size, 0);
  }

  #allFiles(): [name: string, file: SimulatedFile][] {
    const flat = this.list().map((name): [string, SimulatedFile] => [name, this.#files.get(name)!]);
    return [...flat, ...this.tree.files()];
  }

  /** Returns the flat file with this name, and creates it if needed. */
  #file(name: string): ByteTornFile {
    const found = this.#files.get(name);
    if (found !== undefined) return found;
    const file = new ByteTornFile();
    this.#changeNames([name, file]);
    return file;
  }

  #changeNames(...changes: readonly NameOfFile[]): void {
    this.#writes += 1;
    this.#usesFlatFiles = true;
    applyNames(this.#files, changes);
    this.#names.change(changes);
  }
}

const describeBitIn =
  (name: string) =>
  (bit: number): string =>
    `bit ${bit} of ${name}`;
