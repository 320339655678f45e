/** The runtime's interfaces for faults of clocks and disks. */
import type { FileKind, KindDamage } from '../faults/disk-damage.ts';
import type { NodeId } from '../model/ids.ts';
import type {
  CountedDiskCall,
  CrashKind,
  CrashPoint,
  DiskCall,
  DiskCallName,
} from '../faults/crash-point.ts';
import type { PointStates, StateChoice } from '../faults/point-states.ts';
import type { PowerLoss } from '../faults/power-loss.ts';
import type { MonotonicTimeMs, WallTimeMs } from '../time.ts';
import type { CrashImages } from './crash-images.ts';
import type { FirstStart } from './first-start.ts';

/** A node's clocks, read at one moment of true time. */
export interface ClockReading {
  readonly wallMs: WallTimeMs;
  /** Absent where a runtime changes the wall clock only. */
  readonly monotonicMs?: MonotonicTimeMs;
  /** What the wall clock should read. */
  readonly trueMs: WallTimeMs;
  /** The node has no process to read from, so this is the clock that its next process will get. */
  readonly isPlanned?: true;
}

/**
 * Faults of the nodes' clocks. Each replaces the earlier fault of that node. The host's own clock
 * is never changed.
 */
export interface Clocks {
  /** Sets the wall clock ahead, or back when negative. */
  offset(node: NodeId, offsetMs: number): Promise<void>;
  /** Runs the wall clock at this rate, and the monotonic clock if it can be changed. */
  drift(node: NodeId, rate: number): Promise<void>;
  /** Makes the wall clock jump ahead by `offsetMs` and back again, every `periodMs`. */
  strobe(node: NodeId, offsetMs: number, periodMs: number): Promise<void>;
  /** Corrects the wall clock and the rate of both clocks. */
  heal(node: NodeId): Promise<void>;
  /** Works for dead nodes, too. */
  read(node: NodeId): Promise<ClockReading>;
  /** The nodes with a sanitizer whose leak detection had to be turned off for these faults. */
  nodesWithoutLeakDetection?(): readonly NodeId[];
}

/** Which operations of a disk end with an I/O error. */
export interface DiskErrors {
  /**
   * A failed `sync` loses part of the data to be synced, and the next one does not report it. A
   * failed `write` writes only a part.
   */
  readonly of: 'sync' | 'write';
  /** The next one only, or every one until the disk is repaired. */
  readonly lasting: boolean;
}

/** The faults of a node's disk, and how long it takes to sync. */
export interface DiskReading {
  readonly syncMs: number;
  /** How long it takes without a fault. */
  readonly usualSyncMs: number;
  /** The injected errors, whether or not an operation has failed with them yet; null for none. */
  readonly errors: DiskErrors | null;
  /** Whether writes that need more space fail. */
  readonly isFull: boolean;
  /** The bits that were flipped and have not been overwritten: `bit 1234 of log`. */
  readonly damage: readonly string[];
  /** The damage is to stay as long as the node runs on it. */
  readonly isDamageLasting?: true;
  /** Present if the latest slow disk was to let writes finish during its syncs. */
  readonly overlap?: SyncOverlap;
}

export interface SyncOverlap {
  /** The syncs during which other threads could write to the same file. */
  readonly syncs: number;
  /** The changes to files that finished during them, too late to be covered. */
  readonly changes: number;
  /** Why a sync kept its file locked until it returned. */
  readonly whyNot?: string;
}

/** What to damage, and how. Only runtimes with `disks.aim-damage` follow it. */
export interface DamageRequest {
  /** A glob of paths in the data folder. */
  readonly files?: string;
  /** Cuts the file off, instead of flipping a bit. */
  readonly truncates?: true;
  readonly lasting?: true;
  /** Replaces the other fields. The disk first takes a copy of its files. */
  readonly ofKind?: KindDamage;
}

/** The kinds of files on served disks, and the repair of damage to one. */
export interface FileKinds {
  list(node: NodeId): Promise<readonly FileKind[]>;
  hasCopy(node: NodeId): Promise<boolean>;
  /** These two end the node. */
  flipBack(node: NodeId): Promise<void>;
  restoreCopy(node: NodeId): Promise<void>;
  /** From now on, an exit of the node is a crash again. */
  dropCopy(node: NodeId): Promise<void>;
}

/** What a node has done with its disk. */
export interface DiskActivity {
  /**
   * Whether it has written to the disk, or tried to. Where nodes have other storage, what they
   * write during set-up and startup does not count: a pid file is not their data.
   */
  readonly isUsed: boolean;
  /** How many operations each fault has affected since it was last injected. */
  readonly hits: DiskHits;
}

export type DiskHits = Readonly<Record<'error' | 'full' | 'slow', number>>;

/** The writes to a disk so far. */
export interface WriteCounts {
  readonly all: number;
  readonly longerThanSector: number;
}

/** Faults of the nodes' disks. */
export interface Disks {
  /**
   * Ends the node as a power failure does: any part of the data that it had not synced is lost, and
   * the last write may be torn.
   */
  losePower(node: NodeId, state?: string): Promise<PowerLoss>;
  /**
   * Ends the node and flips one bit of its disk. Returns a description of the bit, or undefined if
   * the disk has too little data. No program can mistake the damage for a write that a crash
   * interrupted.
   */
  damage(node: NodeId, request?: DamageRequest): Promise<string | undefined>;
  /** Makes operations fail. A node may crash while its disk has errors or damage. */
  fail(node: NodeId, errors: DiskErrors): Promise<void>;
  /** Ends the node, stops the errors of its disk, and flips damaged bits back. */
  repair(node: NodeId): Promise<void>;
  /**
   * Leaves no free space: writes fail if they make a file longer. A node may crash then, or later
   * because of that.
   */
  fill(node: NodeId): Promise<void>;
  /** Gives the disk free space again; the node keeps running. */
  free(node: NodeId): Promise<void>;
  /** Makes every sync take this long. With `overlaps`, a served disk takes writes meanwhile. */
  slow(node: NodeId, syncMs: number, overlaps?: boolean): Promise<void>;
  /** Restores the usual sync time. */
  heal(node: NodeId): Promise<void>;
  /** Works for dead nodes, too. */
  read(node: NodeId): Promise<DiskReading>;
  activity(node: NodeId): Promise<DiskActivity>;
  /** Present where dsp serves the disks of servers. */
  readonly writeCounts?: (node: NodeId) => Promise<WriteCounts>;
  readonly fileKinds?: FileKinds;
  /** Present where dsp serves the disks of servers, and so sees their calls. */
  readonly crashPoints?: CrashPoints;
  /** Present with `crashPoints`. Known after the set-up, even once the cluster has stopped. */
  readonly firstStartOf?: (node: NodeId) => FirstStart | undefined;
  readonly callFaults?: CallFaults;
}

export interface FailedCall {
  readonly failedCall: DiskCallName;
  readonly path: string;
  /** What a sync did not store. It can be read until the node's next start. */
  readonly bytesDropped: number;
}

export type CallFaultWay = 'fail' | 'hold';

/** Faults of chosen calls to the nodes' disks. `CrashPoints.cancel` ends the wait for a call. */
export interface CallFaults {
  /** Fails the node's next such call. Resolves with undefined if it is cancelled first. */
  failAt(node: NodeId, call: DiskCall, dropsWrites: boolean): Promise<FailedCall | undefined>;
  /** Holds all such calls until `release` or a restart. Resolves with whether one was made. */
  holdAt(node: NodeId, call: DiskCall): Promise<boolean>;
  release(node: NodeId): Promise<void>;
  /** The nodes that wait for such a fault or have met it. Until `forget`, they may exit. */
  affected(way: CallFaultWay): readonly NodeId[];
  forget(way: CallFaultWay, node: NodeId): void;
}

/** With a `StateChoice`, it names the state that was chosen, and that state's key. */
export type PointLoss = Partial<PowerLoss> & { readonly state?: string; readonly key?: string };

/** Crashes of nodes at chosen calls to their disks. */
export interface CrashPoints {
  readonly images?: CrashImages | undefined;
  /** The calls that the node has made so far. */
  calls(node: NodeId): Promise<readonly CountedDiskCall[]>;
  /** The states that its disk has offered at each point. */
  states(node: NodeId): Promise<readonly PointStates[]>;
  /**
   * Ends the node when it next reaches the point, and resolves with what a power loss destroyed.
   * Nothing changes on its disk after that point. Resolves with undefined if it is cancelled first.
   */
  crashAt(
    node: NodeId,
    point: CrashPoint,
    kind: CrashKind,
    choice?: StateChoice,
  ): Promise<PointLoss | undefined>;
  /** Has no effect once the node has reached the point. */
  cancel(node: NodeId): Promise<void>;
}
