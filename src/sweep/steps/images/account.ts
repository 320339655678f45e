/** Counts the crash images that were tried and left, for the marks of the history. */
import type { StepStates, SweepMarks } from '../../../core/model/sweep.ts';
import { originOf } from '../points/budgets.ts';
import { pointNameOf } from '../points/point-names.ts';
import { recordingOf, type RecordedImage } from './recorded-image.ts';
import type { ImageRecorder } from './recorder.ts';
import type { TrialResult } from './trials.ts';

interface ImageAccount {
  readonly steps: readonly SweepMarks['sweep-images'][];
  readonly totals: Omit<SweepMarks['sweep-points'], 'depth'>;
}

export function accountOfImages(
  { images, offered }: Pick<ImageRecorder, 'images' | 'offered'>,
  results: ReadonlyMap<RecordedImage, TrialResult>,
): ImageAccount {
  const byStep = Map.groupBy(images, ({ fault }) => pointNameOf(fault).id);
  const steps: SweepMarks['sweep-images'][] = [];
  const totals = {
    points: { tried: 0, equal: 0, left: 0 },
    states: { tried: 0, equal: 0, left: 0 },
  };
  for (const id of new Set([...byStep.keys(), ...offered.keys()])) {
    const own = byStep.get(id) ?? [];
    const tried = [...results.keys()].filter((image) => own.includes(image));
    const states: StepStates = {
      tried: tried.map(({ state }) => state),
      equal: [...(offered.get(id) ?? [])].filter((name) =>
        own.every(({ state }) => state !== name),
      ),
      left: own.filter((image) => !results.has(image)).map(({ state }) => state),
    };
    for (const count of ['tried', 'equal', 'left'] as const)
      totals.states[count] += states[count].length;
    if (tried.length > 0)
      steps.push(
        markOf(
          tried[0]!,
          states,
          tried.map((image) => results.get(image)!),
        ),
      );
    else totals.points[own.length > 0 ? 'left' : 'equal'] += 1;
  }
  totals.points.tried = steps.length;
  return { steps, totals };
}

const markOf = (
  { fault }: RecordedImage,
  states: StepStates,
  results: readonly TrialResult[],
): SweepMarks['sweep-images'] => ({
  ...pointNameOf(fault),
  recordedIn: recordingOf(originOf(fault)).id,
  states,
  requests: results.reduce((sum, { requests }) => sum + requests, 0),
  failed: results.reduce((sum, { failed }) => sum + failed, 0),
  recoverySeconds: Math.max(...results.map(({ recoverySeconds }) => recoverySeconds)),
  promises: results[0]!.promises,
  hasBranch: results.some(({ hasBranch }) => hasBranch),
});
