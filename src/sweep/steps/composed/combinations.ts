/** Combines parts, and chooses few combinations among which every pair of parts occurs. */
import { kindOfStep, stepName } from '../../../core/model/step-id.ts';
import type { Ending, Fault, Situation, StepPart } from '../../../core/seams/step-parts.ts';

export type Combination = readonly [Situation, Fault, Ending];

export const nameOf = (parts: Combination): string => stepName(parts.map(({ name }) => name));

export const familiesOfPart = ({ needs }: StepPart): string[] =>
  (needs?.faults ?? []).map(kindOfStep);

/** Any other nemesis has one fault at a time. */
const stacking = new Set(['partition', 'kill', 'power-loss', 'pause']);

const canFollow = (situation: Situation, fault: Fault): boolean =>
  familiesOfPart(fault).every(
    (family) => stacking.has(family) || !familiesOfPart(situation).includes(family),
  );

/** Every situation with every fault that can follow it, and every ending. */
export function combinationsOf(parts: readonly StepPart[]): Combination[] {
  const faults = parts.filter((part) => part.kind === 'fault');
  const endings = parts.filter((part) => part.kind === 'ending');
  return parts
    .filter((part) => part.kind === 'situation')
    .flatMap((situation) =>
      faults
        .filter((fault) => canFollow(situation, fault))
        .flatMap((fault) => endings.map((ending): Combination => [situation, fault, ending])),
    );
}

const pairsIn = ([situation, fault, ending]: Combination): string[] => [
  stepName([situation.name, fault.name, '']),
  stepName([situation.name, '', ending.name]),
  stepName(['', fault.name, ending.name]),
];

/**
 * `required`, and then enough of `candidates` for all their pairs. A situation and a fault keep
 * their ending whichever other situations and faults are missing, so that clusters which observe
 * different things still agree on their common steps.
 */
export function coveringPairs(
  required: readonly Combination[],
  candidates: readonly Combination[],
  placeOf: (part: StepPart) => number,
): Combination[] {
  const bySituationAndFault = Map.groupBy(candidates, (parts) => pairsIn(parts)[0]);
  const inTurn = Array.from(bySituationAndFault.values(), (same) => {
    const [situation, fault] = same[0]!;
    const byEnding = same.toSorted((a, b) => placeOf(a[2]) - placeOf(b[2]));
    return byEnding[(placeOf(situation) + placeOf(fault)) % same.length]!;
  });
  const chosen = new Set(required);
  const covered = new Set(required.flatMap(pairsIn));
  const take = (parts: Combination): void => {
    chosen.add(parts);
    for (const pair of pairsIn(parts)) covered.add(pair);
  };
  for (const parts of inTurn) if (!covered.has(pairsIn(parts)[0]!)) take(parts);
  for (const parts of candidates)
    if (pairsIn(parts).some((pair) => !covered.has(pair))) take(parts);
  return [...chosen];
}
