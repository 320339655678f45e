/**
 * Crash images (ADR 48). An image is what a power loss of all nodes at one moment would leave on
 * their disks. It is saved while the nodes run on, and tried later.
 */
import type { CrashPoint } from '../faults/crash-point.ts';
import type { PowerLoss } from '../faults/power-loss.ts';
import type { NodeId } from '../model/ids.ts';

/** Which states one recording saves. */
export interface RecordingLimits {
  /** How long the disks may stop in all. */
  readonly stoppedSecondsMax: number;
  /** Of one state at one point. */
  readonly imagesPerStateMax: number;
  /** A log line of a lower rank counts as equal to the change before it. */
  readonly lineRankMin: number;
  /** Whether the calls of a node that is not ready yet count too. */
  readonly includesStarts?: boolean;
  /** The names of calls. A disk saves nothing until it gets another one. */
  readonly usualCalls?: readonly string[];
}

/** Where an image belongs in the history, as numbers of entries. */
export interface HistoryCut {
  /** Results up to here came before the image. */
  readonly completed: number;
  /** Operations that began later cannot be in it. */
  readonly invoked: number;
}

export interface ClusterImage {
  readonly id: number;
  readonly cut: HistoryCut;
  /** The node that was at the point. Its replicas have the nearest state to its own. */
  readonly node: NodeId;
  readonly state: string;
  readonly losses: Readonly<Record<NodeId, PowerLoss>>;
}

export interface ImageListener {
  /** The number of entries in the history so far. */
  readonly position: () => number;
  readonly onImages: (point: CrashPoint, images: readonly ClusterImage[]) => void;
}

export interface RecordingEnd {
  /** By the name of a point, its states that were saved there or equal a saved one. */
  readonly covered: readonly (readonly [point: string, states: readonly string[]])[];
  /** Why a disk could not be saved, which has ended the recording. */
  readonly problem: string | undefined;
}

export interface CrashImages {
  /** Saves the disks as they are. Resolves with the reason if that is impossible. */
  saveNow(position: () => number): Promise<ClusterImage | string>;
  /** Saves each new state that the disks offer during `work`. */
  record(
    limits: RecordingLimits,
    listener: ImageListener,
    work: () => Promise<void>,
  ): Promise<RecordingEnd>;
  /** Gives the nodes, which must be dead, plain folders for good. These have no disk faults. */
  restore(image: ClusterImage): Promise<void>;
  /** Copies it to `folder/NODE`, as the disks with which the nodes started at this true time. */
  copyTo(folder: string, image: ClusterImage, timeNs: number): void;
}
