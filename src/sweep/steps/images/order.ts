/** Orders crash images so that any beginning of the list is as varied as it can be. */
import { crashPointName, diskCallName } from '../../../core/faults/crash-point.ts';
import { allKept } from '../../../core/faults/crash-state.ts';
import { worthOfCrashAt } from '../points/candidates.ts';
import { pointNameOf } from '../points/point-names.ts';
import { harshnessRank } from '../points/tried-states.ts';
import { lostFilesOf, type RecordedImage } from './recorded-image.ts';

type Ranked = Pick<RecordedImage, 'fault' | 'state' | 'node' | 'losses'>;

/** A file that stays unsynced offers the same losses at the points of all other files. */
const damagesOwnFile = (image: Ranked): boolean =>
  image.fault.point.call === 'rename' ||
  lostFilesOf(image).split(',').includes(image.fault.point.files);

/** From the coarsest to the finest. One image of each kind comes before any of the next. */
const kinds: readonly ((image: Ranked) => string)[] = [
  ({ fault }) => pointNameOf(fault).group!,
  ({ fault: { point } }) => (point.call === 'line' ? 'line' : diskCallName(point)),
  (image) => (damagesOwnFile(image) ? `${image.fault.point.files} ${image.state}` : ''),
  ({ fault: { point }, state }) =>
    state === allKept && point.call !== 'line' ? diskCallName(point) : '',
  ({ fault }) => pointNameOf(fault).id,
  (image) => (damagesOwnFile(image) ? `${pointNameOf(image.fault).id} ${image.state}` : ''),
  ({ fault, state }) => `${crashPointName(fault.point)} ${state}`,
  ({ fault, state }) => `${pointNameOf(fault).id} ${state}`,
];

export function mostVariedFirst<Image extends Ranked>(images: readonly Image[]): Image[] {
  const likeliestFirst = images.toSorted(
    (a, b) =>
      harshnessRank(a.state, a.fault.point) - harshnessRank(b.state, b.fault.point) ||
      worthOfCrashAt(b.fault.point) - worthOfCrashAt(a.fault.point),
  );
  const firstOfEach = kinds.flatMap((kindOf) =>
    Array.from(Map.groupBy(likeliestFirst, kindOf).values(), ([first]) => first!),
  );
  return [...new Set([...firstOfEach, ...likeliestFirst])];
}
