/**
 * Watches a served disk from its node's first launch to the end of the set-up. It separates the
 * work of the server from that of scripts and tools, which need not sync or survive a crash.
 */
import { type CrashPoint, type DiskCall, diskCallName } from '../../../core/faults/crash-point.ts';
import type { FirstStart, FirstStartPoint } from '../../../core/seams/first-start.ts';
import type { FileInode, FolderInode } from '../model/inodes.ts';
import { type CallingProgram, CallingPrograms } from './calling-programs.ts';
import { isChange } from './disk-calls.ts';
import type { FuseContext } from './fuse/handler.ts';
import { type FuseRequest, isMappedWrite } from './fuse/protocol.ts';
import { allKept } from '../../../core/faults/crash-state.ts';
import { TimeShare } from './time-share.ts';
import type { Volume } from './volume.ts';

/** Bounds the time and memory for a start that creates files with random names. */
const callsMax = 1000;
/** For a disk with so many unsynced files that listing its states would hold up the start. */
const assumedStates = ['data-lost', allKept].map((name) => ({ name, signature: name }));

export class FirstStartWatch {
  readonly #volume: Volume;
  readonly #programs = new CallingPrograms();
  readonly #time = new TimeShare();
  #phase: 'starting' | 'set-up' | 'over' = 'starting';
  /** The program that has changed each inode; null if several have, or the set-up has. */
  readonly #writers = new Map<number, CallingProgram | null>();
  /** A program that only makes folders, as `mkdir -p` does, decides nothing by what it sees. */
  readonly #uses = new Map<CallingProgram, 'looks' | 'makes-folders' | 'changes'>();
  /** Who has made each call first. Only that occurrence is a point. */
  readonly #callers = new Map<string, CallingProgram>();
  readonly #points: FirstStartPoint[] = [];
  /** The latest call, if it was new. What it has left is looked at when the next change comes. */
  #pending: DiskCall | undefined;
  #changes = 0;
  /** The files that the set-up has left unsynced, with the time of their last change. */
  readonly #unsynced = new Map<FileInode, number>();

  constructor(volume: Volume) {
    this.#volume = volume;
  }

  /** The same mount, whose requests this sees before they are carried out. */
  watching(served: FuseContext): FuseContext {
    const observe: FuseContext['observe'] = (request) => {
      const call = served.observe(request);
      this.#observe(request, call);
      return call;
    };
    return { ...served, observe };
  }

  #observe(request: FuseRequest, call: DiskCall | undefined): void {
    if (this.#phase === 'over') return;
    const { operation, inode, pid } = request;
    if (isChange(request)) this.#observeChange(request, call);
    else if (isMappedWrite(request)) this.#writers.set(inode, null);
    else if (this.#phase === 'starting' && (operation === 'lookup' || operation === 'opendir')) {
      const program = this.#programs.of(pid);
      if (!this.#uses.has(program)) this.#uses.set(program, 'looks');
    }
  }

  /** Called when the node is ready. Some servers listen first, so the points do not end here. */
  endStart(): void {
    if (this.#phase !== 'starting') return;
    this.#addPending();
    this.#phase = 'set-up';
  }

  /**
   * Makes everything durable, except content that the server wrote before it was ready. Returns
   * nothing for a node without `endStart`, such as a job.
   */
  endSetUp(): FirstStart | undefined {
    this.#addPending();
    const wasReady = this.#phase === 'set-up';
    this.#phase = 'over';
    if (!wasReady) {
      this.#volume.settle();
      return undefined;
    }
    const servers = this.#programs.servers();
    this.#syncFiles(this.#volume.disk.tree.root, (writer) => !writer || !servers.has(writer));
    this.#volume.commit();
    const points = this.#points.filter((point) => servers.has(this.#callerAt(point)!));
    // dsp's own tools and the container daemon look too, but from outside the node.
    const namespaces = new Set(Array.from(servers, ({ mountNamespace }) => mountNamespace));
    const hasScript = [...this.#uses].some(
      ([program, use]) =>
        !servers.has(program) &&
        (use === 'changes' || (use === 'looks' && namespaces.has(program.mountNamespace))),
    );
    return { points, scriptPoints: this.#points.length - points.length, hasScript };
  }

  get serverPids(): readonly number[] {
    return [...this.#programs.servers()].flatMap(({ pids }) => Array.from(pids));
  }

  /**
   * The state for a power loss that names none. A drawn one may keep a file that is written once
   * and never synced, which is then durable for the rest of the run.
   */
  stateToLose(): 'data-lost' | undefined {
    const hasNeverSynced = [...this.#unsynced].some(
      ([file, modifiedMs]) =>
        file.links > 0 && file.attributes.modifiedMs === modifiedMs && !file.content().isSynced,
    );
    return hasNeverSynced ? 'data-lost' : undefined;
  }

  /** Before a crash at the point: saves what other programs than its caller have written. */
  spareScripts(point: CrashPoint): void {
    const server = this.#callerAt(point);
    this.#syncFiles(
      this.#volume.disk.tree.root,
      (writer) => writer !== undefined && writer !== server,
    );
  }

  #observeChange({ operation, inode, pid }: FuseRequest, call: DiskCall | undefined): void {
    const program = this.#programs.of(pid);
    const onlyFolders = operation === 'mkdir' && this.#uses.get(program) !== 'changes';
    this.#uses.set(program, onlyFolders ? 'makes-folders' : 'changes');
    const isOnlyWriter = !this.#writers.has(inode) || this.#writers.get(inode) === program;
    this.#writers.set(inode, isOnlyWriter && this.#phase === 'starting' ? program : null);
    this.#addPending();
    if (call && !this.#callerAt(call) && this.#callers.size < callsMax) {
      this.#callers.set(diskCallName(call), program);
      this.#addPoint({ ...call, moment: 'before' });
      this.#pending = call;
    }
    if (call?.call !== 'sync') this.#changes += 1;
  }

  #callerAt(call: DiskCall): CallingProgram | undefined {
    return this.#callers.get(diskCallName(call));
  }

  #addPending(): void {
    if (this.#pending) this.#addPoint({ ...this.#pending, moment: 'after' });
    this.#pending = undefined;
  }

  #addPoint(point: CrashPoint): void {
    this.#points.push({
      ...point,
      states: this.#time.attempt(() => this.#volume.crashStates()) ?? assumedStates,
      changes: this.#changes,
      isLate: this.#phase !== 'starting',
    });
  }

  #syncFiles(
    folder: FolderInode,
    selects: (writer: CallingProgram | null | undefined) => boolean,
  ): void {
    for (const inode of folder.entries.values()) {
      if (inode?.kind === 'folder') this.#syncFiles(inode, selects);
      else if (inode !== undefined && selects(this.#writers.get(inode.number)))
        this.#volume.syncFile(inode, false);
      else if (inode?.content().isSynced === false)
        this.#unsynced.set(inode, inode.attributes.modifiedMs);
    }
  }
}
