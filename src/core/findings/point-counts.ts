/** How many points and crash states a cluster's sweep has tried, in the words of all outputs. */
import type { StepStates, SweepMarks, TriedCounts } from '../model/sweep.ts';
import { grouped } from '../text/numbers.ts';

export type PointCounts = SweepMarks['sweep-points'];

/** `12 tried, 3 equal, 40 left; crash states: 20 tried, 9 equal, 31 left; --depth all …` */
export function pointCountsText({ depth, points, states }: PointCounts): string {
  const hasRemedy = depth !== 'all' && points.left + states.left > 0;
  const remedy = hasRemedy ? '; --depth all tries the rest' : '';
  return `${countsText(points)}; crash states: ${countsText(states)}${remedy}`;
}

const countsText = ({ tried, equal, left }: TriedCounts): string =>
  `${grouped(tried)} tried, ${grouped(equal)} equal, ${grouped(left)} left`;

export const stateShareLegend =
  '2+1 of 5: two of five crash states tried, and one equal to another';

/** `2 of 5`, or `2+1 of 5` if another step has tried an equal state. */
export const stateShareText = ({ tried, equal, left }: StepStates): string =>
  `${tried.length}${equal.length > 0 ? `+${equal.length}` : ''} of ${tried.length + equal.length + left.length}`;

/** `tried data-lost, zeros; left torn` */
export const stateNamesText = (states: StepStates): string =>
  (['tried', 'equal', 'left'] as const)
    .filter((kind) => states[kind].length > 0)
    .map((kind) => `${kind} ${states[kind].join(', ')}`)
    .join('; ');
