/** The steps that a cluster performs only once, so that each try needs a fresh one (ADR 50). */
import { isUserScenario } from './scenarios.ts';
import { calmStep, crashImages, onceOnlyGroups, type SweepStep } from './sweep.ts';

/** These steps change a cluster for good, or run outside of its load. */
const onceOnly = {
  faults: [calmStep.fault, crashImages, 'new-address'],
  groups: Object.values<string>(onceOnlyGroups),
};

/** A user's script may count on a cluster that it has not met before, and has its own `repeat`. */
export const needsClusterPerTry = (step: SweepStep): boolean =>
  isUserScenario(step) ||
  onceOnly.faults.includes(step.fault) ||
  onceOnly.groups.includes(step.group ?? '');
