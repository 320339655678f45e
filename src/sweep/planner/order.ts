/** Orders steps breadth first, so that a sweep which is cut short has tried every kind of fault. */
import { closingFamilies, type StepSpec } from '../step-spec.ts';

/** The first item of each list, then the second of each, and so on. */
export function interleaved<Item>(lists: readonly (readonly Item[])[]): Item[] {
  const length = Math.max(0, ...lists.map((list) => list.length));
  return Array.from({ length }, (_, round) =>
    lists.flatMap((list) => list.slice(round, round + 1)),
  ).flat();
}

/**
 * All crash images are recorded right after the first round. Each trial replays the nodes' logs and
 * checks the history up to its image, so one of a young cluster costs far less.
 */
export function breadthFirst<Each extends StepSpec>(steps: readonly Each[]): Each[] {
  const rankOf = ({ family }: Each): number => closingFamilies.indexOf(family);
  const firstRound = new Set(firstRoundOf(steps));
  const stageOf = (step: Each): number =>
    firstRound.has(step) ? 0 : 1 + Number(!step.imageWeight);
  const families = Map.groupBy(steps, ({ family }) => family);
  return interleaved([...families.values()]).toSorted(
    (a, b) => rankOf(a) - rankOf(b) || stageOf(a) - stageOf(b),
  );
}

/** The first step of each family, and the essential ones. */
export const firstRoundOf = <Each extends StepSpec>(steps: readonly Each[]): Each[] =>
  steps.filter(
    (step) => step.isEssential || steps.find(({ family }) => family === step.family) === step,
  );
