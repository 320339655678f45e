/** A crash image as a sweep knows it, and the names of the steps that it belongs to. */
import { filePatternOf } from '../../../core/faults/file-pattern.ts';
import type { Key } from '../../../core/history/entry.ts';
import { stepName } from '../../../core/model/step-id.ts';
import { crashImages, type SweepStep } from '../../../core/model/sweep.ts';
import type { ClusterImage } from '../../../core/seams/crash-images.ts';
import type { PointOrigin } from '../points/budgets.ts';
import type { PointFault, PointLead } from '../points/point-fault.ts';

export interface ReadableImage extends ClusterImage {
  /** The keys that its trial reads, the likeliest to be damaged first. */
  readonly keys: readonly Key[];
  /** Absent for a control, which was saved at no particular point. */
  readonly fault?: PointFault;
}

export interface RecordedImage extends ReadableImage {
  readonly fault: PointFault;
}

export function recordingOf(origin: PointOrigin): SweepStep {
  const target = typeof origin === 'string' ? origin : origin.id;
  return { id: stepName(crashImages, target), fault: crashImages, target, group: 'recordings' };
}

export function leadOf(origin: PointOrigin): PointLead {
  if (typeof origin !== 'string') return { source: origin };
  return origin === 'load' ? {} : { occasion: origin };
}

/** The kinds of files that the image has damaged at the node of its point. */
export function lostFilesOf({ losses, node }: Pick<ClusterImage, 'losses' | 'node'>): string {
  const patterns = (losses[node]?.changes ?? []).map(({ file }) => filePatternOf(file));
  return [...new Set(patterns)].toSorted().join();
}
