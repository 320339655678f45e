/**
 * Watches a served disk from its node's first launch to the end of the set-up. It separates the
 * work of the server from that of scripts and tools, which need not sync or survive a crash.
 */
import { type CrashPoint, type DiskCall, diskCallName } from '../../../core/faults/crash-point.ts';
import type { FirstStart, FirstStartPoint } from '../../../core/seams/first-start.ts';
import type { FolderInode } from '../model/inodes.ts';
import { type CallingProgram, CallingPrograms } from './calling-programs.ts';
import { isChange } from './disk-calls.ts';
import type { FuseContext } from './fuse/handler.ts';
import { type FuseRequest, isMappedWrite } from './fuse/protocol.ts';
import type { Volume } from './volume.ts';

/** Bounds the time and memory for a start that creates files with random names. */
const callsMax = 1000;

export class FirstStartWatch {
  readonly #volume: Volume;
  readonly #programs = new CallingPrograms();
  #phase: 'starting' | 'set-up' | 'over' = 'starting';
  #servers: ReadonlySet<CallingProgram> = new Set();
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
    if (isChange(request) && this.#phase === 'starting') this.#observeChange(request, call);
    else if (isChange(request) || isMappedWrite(request)) this.#writers.set(inode, null);
    else if (this.#phase === 'starting' && (operation === 'lookup' || operation === 'opendir')) {
      const program = this.#programs.of(pid);
      if (!this.#uses.has(program)) this.#uses.set(program, 'looks');
    }
  }

  /** Called when the node is ready for the first time. */
  endStart(): FirstStart {
    this.#addPending();
    this.#phase = 'set-up';
    const servers = this.#programs.servers();
    this.#servers = servers;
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
    return [...this.#servers.values().flatMap(({ pids }) => pids)];
  }

  /** Makes everything durable, except content that the server wrote before it was ready. */
  endSetUp(): void {
    this.#phase = 'over';
    if (this.#servers.size === 0) return this.#volume.settle();
    this.#syncFiles(this.#volume.disk.tree.root, (writer) => !writer || !this.#servers.has(writer));
    this.#volume.commit();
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
    this.#writers.set(inode, isOnlyWriter ? program : null);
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
    this.#points.push({ ...point, states: this.#volume.crashStates(), changes: this.#changes });
  }

  #syncFiles(
    folder: FolderInode,
    selects: (writer: CallingProgram | null | undefined) => boolean,
  ): void {
    for (const inode of folder.entries.values()) {
      if (inode?.kind === 'folder') this.#syncFiles(inode, selects);
      else if (inode !== undefined && selects(this.#writers.get(inode.number)))
        this.#volume.syncFile(inode, false);
    }
  }
}
