/** Decides which costly preparations of a cluster the steps of a sweep can do without. */
import { calmStep } from '../../core/model/sweep.ts';
import type { Nemesis } from '../../core/seams/nemesis.ts';
import type { Capability } from '../../core/seams/runtime.ts';
import { nemesesOf } from '../step-spec.ts';
import type { Catalogue } from '../step.ts';
import { stepIndex } from './plan-steps.ts';
import type { SweptSystem } from './system.ts';

const nemesesAtLines = new Set(['crash-point', 'hung-call']);

/** A node that may be stopped at a log line waits for dsp at each line. */
export const mayStopAtLines = (catalogue: Catalogue, system: SweptSystem): boolean =>
  mayInject(catalogue, system, ({ family }) => nemesesAtLines.has(family));

/** A step that restarts a node counts, because its finding keeps the disk as the node left it. */
export const usesServedDisks = (catalogue: Catalogue, system: SweptSystem): boolean =>
  mayInject(catalogue, system, ({ needs }) => needs.some(involvesDisk));

const involvesDisk = (need: Capability): boolean =>
  need.startsWith('disks.') || (need.startsWith('nodes.') && need !== 'nodes.pause');

/**
 * True for a whole sweep, which learns its points as it runs, and for a crash in a first start,
 * which is not in the index of steps.
 */
function mayInject(
  catalogue: Catalogue,
  system: SweptSystem,
  matches: (nemesis: Nemesis) => boolean,
): boolean {
  const { sweep, nemeses } = system.resolved;
  if (sweep!.only === undefined) return true;
  const { find } = stepIndex(catalogue, system);
  const families = new Set(nemeses.filter(matches).map(({ family }) => family));
  return sweep!.only
    .filter((id) => id !== calmStep.id)
    .map(find)
    .some((step) => !step || nemesesOf(step).some((family) => families.has(family)));
}
