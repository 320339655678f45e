/**
 * Chooses the steps at points one at a time, since each may show new calls or make others
 * redundant. It takes the likeliest within a budget, and counts the rest.
 */
import { diskCallName } from '../../../core/faults/crash-point.ts';
import { failsRead } from '../../../core/faults/fault-families.ts';
import type { StepStates, SweepDepth, SweepMarks } from '../../../core/model/sweep.ts';
import { budgetOfSweep, pointBudgets } from './budgets.ts';
import { failsStoring, type PointCandidate } from './candidates.ts';
import type { PointFault } from './point-fault.ts';
import { pointNameOf } from './point-names.ts';
import type { TriedStates } from './tried-states.ts';

/** A step is worth half once this much was spent on steps of its way and occasion. */
const halvingCost = 40;
/** The same once this many of them were at the same kind of call, to other files. */
const halvingSteps = 4;
/** This many steps that break their cluster cost nothing. */
const refundsMax = 8;

export interface PointOutcome {
  readonly isReached: boolean;
  readonly states?: StepStates | undefined;
  /** The factor by which slow failovers multiply its cost. */
  readonly slowness: number;
}

export class PointQueue {
  readonly #depth: SweepDepth;
  readonly #states: TriedStates;
  readonly #budgetOf: typeof budgetOfSweep;
  readonly #outcomes = new Map<string, PointOutcome>();
  readonly #spentByKind = new Map<string, number>();
  readonly #stepsByCall = new Map<string, number>();
  /** Calls that the nodes did not reach, so that their other steps would time out too. */
  readonly #unreached = new Set<string>();
  /** The steps that have broken a cluster. */
  readonly #failures: PointFault[] = [];
  #spent = 0;
  readonly #waysTried = new Set<string>();

  constructor(depth: SweepDepth, states: TriedStates, budgetOf = budgetOfSweep) {
    this.#depth = depth;
    this.#states = states;
    this.#budgetOf = budgetOf;
  }

  /** The first round has one crash, one failed call and one hung call, whatever they cost. */
  next(candidates: readonly PointCandidate[], isFirstRound = false): PointCandidate | undefined {
    const { worthMin } = pointBudgets[this.#depth];
    const steps = candidates.map(({ step }) => step);
    const budget = this.#budgetOf(steps, this.#depth);
    if (this.#spent >= budget && !isFirstRound) return undefined;
    const scoreOf = ({ step, worth, cost }: PointCandidate): number => {
      const spent = this.#spentByKind.get(kindOf(step)) ?? 0;
      const similar =
        (this.#stepsByCall.get(kindAndCallOf(step)) ?? 0) / (failsStoring(step) ? 2 : 1);
      const failures = this.#failures.filter((each) => areAlike(each, step)).length;
      return (
        worth / (1 + failures) / cost ** 0.1 / (1 + spent / halvingCost + similar / halvingSteps)
      );
    };
    return this.#untried(candidates)
      .filter(({ step }) => !isFirstRound || !this.#waysTried.has(step.way))
      .filter(({ step, worth }) => worth >= worthMin && !this.#unreached.has(callOf(step)))
      .map((candidate) => ({ candidate, score: scoreOf(candidate) }))
      .toSorted((a, b) => b.score - a.score)
      .find(({ candidate }) => this.#statesOf(candidate.step)?.due.length !== 0)?.candidate;
  }

  /** A failed read whatever it costs, until one has been reached: a promise depends on it. */
  nextFailedRead(candidates: readonly PointCandidate[]): PointCandidate | undefined {
    const reads = candidates.filter(({ step }) => failsRead(pointNameOf(step)));
    if (reads.some(({ step }) => this.#outcomes.get(idOf(step))?.isReached)) return undefined;
    return this.#untried(reads).toSorted((a, b) => b.worth - a.worth)[0];
  }

  done({ step, cost }: PointCandidate, outcome: PointOutcome): void {
    this.#outcomes.set(idOf(step), joined(this.#outcomes.get(idOf(step)), outcome));
    if (!outcome.isReached && step.way === 'crash') this.#unreached.add(callOf(step));
    const spent = cost * (outcome.states?.tried.length ?? 1);
    this.#spent += spent * outcome.slowness;
    this.#waysTried.add(step.way);
    const call = kindAndCallOf(step);
    this.#stepsByCall.set(call, (this.#stepsByCall.get(call) ?? 0) + 1);
    this.#spentByKind.set(kindOf(step), (this.#spentByKind.get(kindOf(step)) ?? 0) + spent);
  }

  /**
   * Follows `done` if the step has broken its cluster. Returns the step with its other states,
   * if a fresh cluster should try them.
   */
  failed(
    candidate: PointCandidate,
    { states, slowness }: PointOutcome,
  ): PointCandidate | undefined {
    const { step, cost } = candidate;
    const tried = states?.tried ?? [];
    const isFirstOfItsKind = !this.#failures.some((each) => areAlike(each, step));
    this.#failures.push(step);
    if (this.#failures.length <= refundsMax)
      this.#spent -= cost * slowness * Math.max(1, tried.length);
    if (tried.length === 0) return undefined;
    this.#states.noteFatal(step, tried.at(-1)!);
    const statesMax = step.statesMax! - tried.length;
    const hasRest = isFirstOfItsKind && statesMax > 0 && this.#statesOf(step)?.due.length;
    return hasRest ? { ...candidate, step: { ...step, statesMax } } : undefined;
  }

  /** A point that was not reached counts as left. */
  totals(candidates: readonly PointCandidate[]): SweepMarks['sweep-points'] {
    const points = { tried: 0, equal: 0, left: 0 };
    const states = { tried: 0, equal: 0, left: 0 };
    for (const outcome of this.#outcomes.values()) {
      points[outcome.isReached ? 'tried' : 'left'] += 1;
      for (const count of ['tried', 'equal', 'left'] as const)
        states[count] += outcome.states?.[count].length ?? 0;
    }
    for (const { step } of this.#untried(candidates)) {
      const options = this.#statesOf(step);
      const left = options && options.due.length + options.rare.length;
      points[left === 0 ? 'equal' : 'left'] += 1;
      states.equal += options?.equal.length ?? 0;
      states.left += left ?? 0;
    }
    return { depth: this.#depth, points, states };
  }

  #untried(candidates: readonly PointCandidate[]): PointCandidate[] {
    const { perPoint } = pointBudgets[this.#depth];
    return candidates
      .filter(({ step }) => !this.#outcomes.has(idOf(step)))
      .map(({ step, worth, cost, breadth }) => {
        const statesMax = Math.ceil((perPoint * breadth) / Math.sqrt(cost));
        return { step: { ...step, statesMax }, worth, cost, breadth };
      });
  }

  #statesOf(step: PointFault): ReturnType<TriedStates['optionsAt']> {
    return step.way === 'crash' ? this.#states.optionsAt(step) : undefined;
  }
}

/** The outcome of a step whose states were tried in two clusters. */
function joined(earlier: PointOutcome | undefined, later: PointOutcome): PointOutcome {
  if (earlier?.states === undefined || later.states === undefined) return earlier ?? later;
  const tried = [...earlier.states.tried, ...later.states.tried];
  return { ...later, states: { ...later.states, tried } };
}

/** Such steps probably fail for the same reason. */
const areAlike = (a: PointFault, b: PointFault): boolean =>
  kindOf(a) === kindOf(b) && a.point.files === b.point.files;

const idOf = (step: PointFault): string => pointNameOf(step).id;

const callOf = (step: PointFault): string =>
  `${pointNameOf(step).group} ${diskCallName(step.point)}`;

const kindOf = (step: PointFault): string =>
  [step.way, step.point.call === 'line', step.occasion ?? pointNameOf(step).group].join();

const kindAndCallOf = (step: PointFault): string => `${kindOf(step)} ${pointNameOf(step).fault}`;
