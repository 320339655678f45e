/**
 * One node's disk, mounted with FUSE over the node's data folder, with the methods that inject its
 * faults. Faults that change files unmount the disk first, because the operating system would
 * otherwise keep serving its cached content.
 */
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import type { DiskModel } from '../../../core/faults/disk-model.ts';
import type { FileKind } from '../../../core/faults/disk-damage.ts';
import { type Random, seededRandom } from '../../../core/random.ts';
import type { RecordingEnd, RecordingLimits } from '../../../core/seams/crash-images.ts';
import type {
  DamageRequest,
  DiskActivity,
  DiskErrors,
  DiskReading,
  FailedCall,
  PointLoss,
  WriteCounts,
} from '../../../core/seams/host-faults.ts';
import type {
  CountedDiskCall,
  CrashKind,
  CrashPoint,
  DiskCall,
} from '../../../core/faults/crash-point.ts';
import type { PointStates, StateChoice } from '../../../core/faults/point-states.ts';
import type { PowerLoss } from '../../../core/faults/power-loss.ts';
import { hostDate } from '../../../core/time.ts';
import { type LineExample, LinePoints, type LineSources } from '../lines/line-points.ts';
import { CallRecord } from './call-record.ts';
import { CallWatch } from './calls/call-watch.ts';
import { CrashTrap } from './crash-trap.ts';
import { DiskImages } from './disk-images.ts';
import { DiskCopy } from './damage/disk-copy.ts';
import { damageKind, fileKindsOn } from './damage/file-kinds.ts';
import { FileDamage } from './file-damage.ts';
import { serveFuseRequests } from './fuse/connection.ts';
import type { FuseContext } from './fuse/handler.ts';
import { SynchronousWrites } from './fuse/synchronous-writes.ts';
import { exportFiles, hasNewFiles, importFiles, storeName } from './host-files.ts';
import { ImageTrap, type Moment } from './images/image-trap.ts';
import {
  moveNewFiles,
  plainFolder,
  readCrashImage,
  replaceContent,
} from './images/plain-folder.ts';
import { mount, mountPlain, type Mount } from './mount.ts';
import type { ReturnDelay, ReturnDelayResult } from './return-delays.ts';
import { SlowSyncs } from './slow-syncs.ts';
import { SyncWatch } from './sync-watch.ts';
import { Volume } from './volume.ts';
import { allKept } from '../../../core/faults/crash-state.ts';
import type { FirstStart } from '../../../core/seams/first-start.ts';
import { FirstStartWatch } from './first-start-watch.ts';

export class ServedDisk {
  readonly #folder: string;
  /** The same folder as it is beneath the mount, reachable through the working folder. */
  readonly #hostFolder = '.';
  readonly #volume: Volume;
  readonly #random: Random;
  readonly #onLost: (() => void) | undefined;
  readonly #record = new CallRecord(() => this.#volume.crashStates());
  readonly #crashTrap = new CrashTrap(this.#record);
  readonly #imageTrap = new ImageTrap(this.#record);
  readonly #slowSyncs = new SlowSyncs();
  readonly #firstStart: FirstStartWatch;
  readonly #calls: CallWatch;
  readonly #lines: LinePoints;
  readonly #damage: FileDamage;
  #isDamageLasting = false;
  #images: DiskImages | undefined;
  #copy: DiskCopy | undefined;
  #mount: Mount | undefined;
  /** Detects `sync` and `syncfs` calls on the most recent mount. */
  #syncWatch: SyncWatch | undefined;
  /** The disk's number of writes when the server finished its startup; undefined until then. */
  #writesAtReady: number | undefined;
  /** Whether the server wrote after its startup in any earlier start. */
  #isUsed = false;
  /** A plain folder has replaced the disk. */
  #isPlain = false;

  /** The working folder of this process must be `folder`, and must not change. */
  constructor(folder: string, seed: string, model: DiskModel, onLost?: () => void) {
    this.#folder = folder;
    this.#onLost = onLost && (() => void this.#lines.close().then(onLost));
    this.#volume = new Volume(join(this.#hostFolder, storeName), model);
    this.#firstStart = new FirstStartWatch(this.#volume);
    this.#calls = new CallWatch(this.#volume);
    this.#lines = new LinePoints(this.#record, this.#crashTrap, this.#calls.hold);
    this.#damage = new FileDamage(this.#volume.disk.tree);
    this.#random = seededRandom(seed);
  }

  /** Mounts the disk for a server that is about to start, with the folder's new files. */
  async open(): Promise<void> {
    if (this.#isPlain) return moveNewFiles(this.#hostFolder, plainFolder);
    this.#isUsed = this.activity().isUsed;
    this.#writesAtReady = undefined;
    this.#record.beginStart();
    this.#volume.disk.noteStart();
    await this.#calls.beginStart();
    await this.#dropStaleCache();
    if (this.#mount !== undefined) {
      if (!hasNewFiles(this.#hostFolder)) return;
      await this.#unmount();
    }
    importFiles(this.#volume, this.#hostFolder);
    this.#syncWatch = new SyncWatch(this.#folder, () => this.settle());
    const served = servedFrom(
      this.#volume,
      this.#syncWatch,
      this.#slowSyncs,
      this.#crashTrap,
      this.#record,
      this.#calls,
    );
    const context = this.#firstStart.watching({
      ...served,
      lines: this.#lines,
      imageTrap: this.#imageTrap,
    });
    const serve = (device: number) => serveFuseRequests(device, context);
    this.#mount = await mount(this.#folder, serve, this.#onLost);
    await this.#syncWatch.start();
  }

  /**
   * Also mounts the open disk in the mount namespace of another process. A container that is
   * started there gets a copy of the mount, which ends with the container.
   */
  async show(pid: number): Promise<void> {
    await this.#mount!.mountFor(pid);
  }

  /** Undoes `show`. */
  async hide(pid: number): Promise<void> {
    await this.#mount!.unmountFor(pid);
  }

  /** Makes everything durable, as an operating system does by itself after a while. */
  settle(): void {
    this.#volume.settle();
  }

  endFirstStart(): void {
    this.#firstStart.endStart();
  }

  endSetUp(): FirstStart | undefined {
    const firstStart = this.#firstStart.endSetUp();
    this.#calls.launchers.learnServers(this.#firstStart.serverPids);
    return firstStart;
  }

  /** Like `endFreeze`, for a point of the first start. Returns the state that it has left. */
  async crashFirstStart(point: CrashPoint, state: string): Promise<PointLoss> {
    if (state === allKept) return this.endFreeze('kill');
    this.#crashTrap.thaw();
    this.#firstStart.spareScripts(point);
    return this.losePower(state);
  }

  /** Marks the end of the server's startup. Only later writes count as use of the disk. */
  ready(): void {
    this.#writesAtReady ??= this.#volume.disk.writes;
    this.#record.endStart();
    this.#calls.endStart();
  }

  async losePower(state?: string): Promise<PowerLoss> {
    await this.#syncWatch?.stop();
    await this.#mount?.abandon();
    this.#mount = undefined;
    const loss = this.#volume.losePower(this.#random, state ?? this.#firstStart.stateToLose());
    return { ...loss, ...this.#syncWatch?.blindSpots };
  }

  /** The paths of the files, relative to the disk's folder. */
  files(): readonly string[] {
    return Array.from(this.#volume.disk.tree.files().keys(), (path) => path.slice(1));
  }

  calls(): readonly CountedDiskCall[] {
    return this.#record.calls;
  }

  async watchLines(sources: LineSources): Promise<boolean> {
    return !this.#isPlain && this.#lines.watch(sources);
  }

  lineExamples(): readonly LineExample[] {
    return this.#lines.examples;
  }

  states(): readonly PointStates[] {
    return this.#record.states;
  }

  /** Resolves with true when the disk has frozen at the point, or with false if it is cancelled. */
  freezeAt(point: CrashPoint, choice?: StateChoice): Promise<boolean> {
    return this.#crashTrap.arm(point, choice);
  }

  cancelFreeze(): void {
    this.#crashTrap.disarm();
    this.#calls.disarm();
  }

  /** Also counts `open`, `stat` and `read`. It must be called before the disk is used. */
  watchReads(): void {
    this.#calls.watchesReads = true;
  }

  failAt(call: DiskCall, dropsWrites: boolean): Promise<FailedCall | undefined> {
    return this.#calls.failAt(call, dropsWrites);
  }

  holdAt(call: DiskCall): Promise<boolean> {
    return this.#calls.holdAt(call);
  }

  releaseCalls(): void {
    this.#calls.hold.release();
  }

  /** Completes the crash of a node that was killed while its disk was frozen. */
  async endFreeze(kind: CrashKind): Promise<PointLoss> {
    this.#crashTrap.thaw();
    const { chosen } = this.#crashTrap;
    const named = chosen && { state: chosen.name, key: chosen.key };
    if (kind === 'power-loss') return { ...named, ...(await this.losePower(chosen?.name)) };
    // The kernel's cache does not match the disk after the held requests have failed.
    await this.#unmount();
    return { ...named };
  }

  async damage(request: DamageRequest = {}): Promise<string | undefined> {
    await this.#unmount();
    this.#isDamageLasting = request.lasting === true;
    if (request.ofKind === undefined) return this.#damage.inflict(request, this.#random);
    this.#copy = new DiskCopy(this.#volume);
    return damageKind(this.#volume, request.ofKind, this.#random);
  }

  fileKinds(): readonly FileKind[] {
    return fileKindsOn(this.#volume);
  }

  hasCopy(): boolean {
    return this.#copy !== undefined;
  }

  async restoreCopy(): Promise<void> {
    await this.repair();
    this.#copy!.restore(hostDate().getTime());
  }

  dropCopy(): void {
    this.#copy = undefined;
  }

  async repair(): Promise<void> {
    await this.#unmount();
    this.#damage.repair();
    this.#volume.disk.repair();
  }

  fail(errors: DiskErrors): void {
    this.#volume.disk.fail(errors, this.#random);
  }

  fill(isFull: boolean): void {
    if (isFull) this.#volume.disk.fill();
    else this.#volume.disk.isFull = false;
  }

  slow(syncMs: number, overlaps = false): void {
    this.#volume.disk.slow(syncMs);
    this.#slowSyncs.begin(overlaps);
  }

  nextReturnDelay(): Promise<ReturnDelay> {
    return this.#slowSyncs.returns.next();
  }

  confirmReturnDelay(result: ReturnDelayResult): void {
    this.#slowSyncs.returns.confirm(result);
  }

  heal(): void {
    this.#volume.disk.syncMs = this.#volume.disk.normalSyncMs;
  }

  read(): DiskReading {
    const { syncMs, normalSyncMs, errors, isFull, damage } = this.#volume.disk;
    return {
      syncMs,
      usualSyncMs: normalSyncMs,
      errors,
      isFull,
      ...(this.#slowSyncs.overlap && { overlap: this.#slowSyncs.overlap }),
      damage: [...damage, ...this.#damage.truncations],
      ...(this.#isDamageLasting && { isDamageLasting: true }),
    };
  }

  activity(): DiskActivity {
    const { writes, hits } = this.#volume.disk;
    return { isUsed: this.#isUsed || writes > (this.#writesAtReady ?? writes), hits };
  }

  writeCounts(): WriteCounts {
    return this.#volume.writeCounts;
  }

  /** Saves the disk as it is, in `folder`, which must be the same in every call. */
  async saveImage(folder: string, timeNs: number): Promise<void> {
    if (this.#isPlain) return;
    await this.#dropStaleCache();
    this.#images ??= new DiskImages(this.#volume.store, folder);
    this.#images.save(this.#volume.disk.tree.root, timeNs);
  }

  beginRecording(limits: RecordingLimits): void {
    this.#imageTrap.begin(limits);
  }

  endRecording(): RecordingEnd['covered'] {
    return this.#imageTrap.end();
  }

  untilMoment(): Promise<boolean> {
    return this.#imageTrap.untilPending();
  }

  pendingMoment(): Moment | undefined {
    return this.#imageTrap.pending;
  }

  holdChanges(): void {
    this.#imageTrap.freeze();
  }

  /** `saved` has got images at this node or a replica. */
  resumeChanges(endsMoment: boolean, saved?: Moment): void {
    if (saved) this.#imageTrap.noteSaved(saved);
    this.#imageTrap.thaw(endsMoment);
  }

  /** Saves an image of each state. A result is its loss, or why it could not be saved. */
  async saveCrashImages(
    folder: string,
    firstId: number,
    states: readonly string[],
  ): Promise<(PowerLoss | string)[]> {
    await this.#syncWatch?.flush();
    if (this.#syncWatch?.blindSpots.missesSyncfs) return ['its calls of syncfs cannot be seen'];
    const images = (this.#images ??= new DiskImages(this.#volume.store, folder));
    return states.map((state, i) => images.saveCrash(this.#volume.disk.tree, state, firstId + i));
  }

  /** The node must be dead. */
  async restoreCrashImage(path: string): Promise<void> {
    if (!this.#isPlain) {
      await this.#unmount();
      mkdirSync(plainFolder);
      this.#mount = await mountPlain(this.#folder);
      this.#isPlain = true;
    }
    replaceContent(plainFolder, readCrashImage(path));
  }

  /** Leaves the files in the folder that the disk was mounted over. */
  async keep(): Promise<void> {
    await this.#unmount();
    exportFiles(this.#volume, this.#hostFolder);
  }

  async #dropStaleCache(): Promise<void> {
    if (!this.#calls.needsNewMount) return;
    await this.#unmount();
    this.#calls.failure.dropped.evict(this.#volume.writeOrder);
  }

  async #unmount(): Promise<void> {
    if (this.#mount === undefined) return;
    // Unmounting calls `syncfs`, which is not the server's.
    await this.#syncWatch?.stop();
    await this.#mount.unmount();
    this.#mount = undefined;
    this.#volume.forgetAll();
  }
}

/** Builds the state that the FUSE handlers of one mount share. */
function servedFrom(
  volume: Volume,
  syncWatch: SyncWatch,
  slowSyncs: SlowSyncs,
  crashTrap: CrashTrap,
  record: CallRecord,
  calls: CallWatch,
): Omit<FuseContext, 'lines' | 'imageTrap'> {
  return {
    volume,
    syncWatch,
    slowSyncs,
    crashTrap,
    calls,
    observe(request) {
      const call = calls.callOf(request);
      if (call !== undefined) record.count(call);
      return call;
    },
    synchronousWrites: new SynchronousWrites(),
    openFolders: new Map(),
    nowMs: () => hostDate().getTime(),
    afterSync(request, sync) {
      const syncMs = volume.disk.beginSync();
      return syncMs === 0 ? sync() : slowSyncs.wait(request, syncMs).then(sync);
    },
    onSignal: (request) => slowSyncs.signal(request),
  };
}
