/**
 * Sees the calls to a served disk, and fails or holds the chosen one.
 *
 * The kernel serves `open`, `stat` and `read` from its cache, which outlives a killed node. In a
 * run that has points, every `open` reaches the disk. The other two do in a start, and while a
 * fault waits for them: attributes then expire at once, and pages are dropped.
 */
import type { DiskCall, DiskCallName } from '../../../../core/faults/crash-point.ts';
import type { FailedCall } from '../../../../core/seams/host-faults.ts';
import type { Inode } from '../../model/inodes.ts';
import { DiskCallNames, isCallAt, isChange, type MadeCall } from '../disk-calls.ts';
import { expireAttributes } from '../fuse/attributes.ts';
import type { CachedPages } from '../fuse/cached-pages.ts';
import { type FuseRequest, OperationError } from '../fuse/protocol.ts';
import type { Volume } from '../volume.ts';
import { CallFailure } from './call-failure.ts';
import { CallHold } from './call-hold.ts';
import { Launchers, mayBeInStat } from './callers.ts';

/** A start reads this much of a file from the disk again. All of it would slow a large store. */
const coldBytes = 128 * 1024;
/** A start is watched this closely for only so many files and calls of each pattern. */
const watchedMax = 16;
/** `FOPEN_KEEP_CACHE`, and `FUSE_GETATTR_FH`, which a read or a seek sets but no `stat`. */
const keepCache = 2;
const byHandle = 1;

export class CallWatch {
  readonly launchers = new Launchers();
  readonly failure = new CallFailure((request) => this.#isSpared(request));
  readonly hold = new CallHold();
  watchesReads = false;
  /** The kernel's cache of the current mount. */
  cache: CachedPages | undefined;
  readonly #volume: Volume;
  readonly #names: DiskCallNames;
  #isStarting = true;
  /** By pattern, since the start began or ended: how many callers were examined, and the result. */
  readonly #stats = new Map<string, { readonly examined: number; readonly isSeen: boolean }>();

  constructor(volume: Volume) {
    this.#volume = volume;
    this.#names = new DiskCallNames(volume);
  }

  /** The node must be dead. */
  async beginStart(): Promise<void> {
    this.#isStarting = true;
    this.#stats.clear();
    this.hold.abandon();
    this.failure.dropped.forgetUnsynced();
    if (!this.watchesReads) return;
    const byPattern = Map.groupBy(this.#volume.cachedInodes(), (inode) => this.#patternOf(inode));
    byPattern.delete(undefined);
    const newest = [...byPattern.values()].flatMap((inodes) => inodes.slice(-watchedMax));
    await this.cache?.evict(newest, coldBytes);
  }

  /** Called when the mount of this cache has ended. */
  unmounted(cache: CachedPages): void {
    if (this.cache !== cache) return;
    this.cache = undefined;
    this.hold.abandon();
    this.hold.hasAborted = false;
  }

  /** Whether the kernel's cache may hold bytes that the disk has dropped or never taken. */
  get needsNewMount(): boolean {
    return !this.failure.dropped.isEmpty || this.hold.hasAborted;
  }

  endStart(): void {
    this.#isStarting = false;
    this.#stats.clear();
  }

  failAt(point: DiskCall, dropsWrites: boolean): Promise<FailedCall | undefined> {
    const failing = this.failure.arm(point, dropsWrites);
    this.#evictAwaited();
    return failing;
  }

  holdAt(point: DiskCall): Promise<boolean> {
    const holding = this.hold.arm(point);
    this.#evictAwaited();
    return holding;
  }

  disarm(): void {
    this.failure.disarm();
    this.hold.disarm();
  }

  /** Undefined for a request that is not a point. */
  callOf(request: FuseRequest): MadeCall | undefined {
    if (isChange(request)) return this.#names.callOf(request);
    const call = this.watchesReads ? this.#names.callOf(request) : undefined;
    if (call === undefined) return undefined;
    // dsp's own tools also list folders, when they flush or empty the disk.
    const mayBeTool = this.#isStarting || call.files.endsWith('/');
    const isOfTool = mayBeTool && this.#isSpared(request);
    // A tool's requests count towards `watchedMax`, or it would copy a whole tree without a cache.
    if (call.call === 'stat' && !this.#isStat(request, call)) return undefined;
    return isOfTool ? undefined : call;
  }

  /** An eviction waits for pages that are being read, so no read is held until it has ended. */
  mustHold(call: MadeCall): boolean {
    return this.hold.isAt(call) && !(call.call === 'read' && this.cache?.isEvicting === true);
  }

  /** Carries out the request with `run`, or throws the error that it must get. */
  carryOut<Reply>(request: FuseRequest, call: MadeCall | undefined, run: () => Reply): Reply {
    const { failure } = this;
    const inode = this.#volume.find(request.inode);
    if (inode && call && failure.fails(request, call, inode)) throw new OperationError('EIO');
    if (inode?.kind === 'file' && (failure.point?.call === 'sync' || !failure.dropped.isEmpty))
      failure.dropped.note(request, inode, this.#isAwaited('sync', inode));
    const reply = run();
    const named = this.#names.learn(request);
    if (!this.watchesReads || !Buffer.isBuffer(reply)) return reply;
    if (named && this.#wantsStats(named)) expireAttributes(reply, 'entry');
    const hasAttributes = request.operation === 'getattr' || request.operation === 'setattr';
    if (inode && hasAttributes && this.#wantsStats(inode)) expireAttributes(reply, 'attributes');
    return reply;
  }

  /** Returns a `struct fuse_open_out`. After ENOSYS, the kernel opens files by itself. */
  open({ inode }: FuseRequest): Buffer {
    if (!this.watchesReads) throw new OperationError('ENOSYS');
    const reply = Buffer.alloc(16);
    if (!this.#isAwaited('read', this.#volume.inode(inode))) reply.writeUInt32LE(keepCache, 8);
    return reply;
  }

  /** A tool that changes the disk of a running server works for that server. */
  #isSpared(request: FuseRequest): boolean {
    if (!this.#isStarting && isChange(request)) return false;
    return this.launchers.has(request.pid, this.#isStarting);
  }

  #isStat({ inode, pid, body }: FuseRequest, { files }: MadeCall): boolean {
    // Every path leads through the data folder, so its own `stat` does not stand out.
    if (files === '/' || (body.readUInt32LE(0) & byHandle) !== 0) return false;
    const { examined = 0, isSeen = false } = this.#stats.get(files) ?? {};
    if (examined >= watchedMax && !this.#isAwaited('stat', this.#volume.inode(inode)))
      return isSeen;
    const isStat = mayBeInStat(pid);
    this.#stats.set(files, { examined: examined + 1, isSeen: isSeen || isStat });
    return isStat;
  }

  #wantsStats(inode: Inode): boolean {
    if (this.#isAwaited('stat', inode)) return true;
    const files = this.#isStarting ? this.#patternOf(inode) : undefined;
    if (files === undefined || files === '/') return false;
    return (this.#stats.get(files)?.examined ?? 0) < watchedMax;
  }

  #isAwaited(call: DiskCallName, inode: Inode): boolean {
    return [this.failure.point, this.hold.point].some((point) => {
      const named = point?.call === call ? this.#names.paths.of(inode) : undefined;
      return named !== undefined && isCallAt({ call, ...named }, point!);
    });
  }

  #evictAwaited(): void {
    const awaited = (call: DiskCallName): Inode[] =>
      this.#volume.cachedInodes().filter((inode) => this.#isAwaited(call, inode));
    void this.cache?.evict(awaited('stat'), 0);
    void this.cache?.evict(awaited('read'), Infinity);
  }

  #patternOf(inode: Inode): string | undefined {
    return this.#names.paths.of(inode)?.files;
  }
}
