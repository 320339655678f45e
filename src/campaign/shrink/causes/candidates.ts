/** What the search for a finding's causes tries, and in which order. */
import { describeCause, type PossibleCause } from '../../../causes/cause.ts';
import { inHistoryOrder, type Suspects } from '../../../causes/suspects.ts';

/** Becomes a scenario. */
export interface ScriptedCandidate {
  readonly causes: readonly PossibleCause[];
  readonly repeat: number;
}

/** A step that no script can perform: a first start, a user's scenario, or one under a skew. */
export interface SelectedStep {
  readonly step: string;
  /** The options that make a sweep run only that step. */
  readonly options: Readonly<Record<string, string>>;
}

export type CauseCandidate = ScriptedCandidate | SelectedStep;

export const withoutFaults: ScriptedCandidate = { causes: [], repeat: 3 };

/** A cluster takes about ten seconds to start and to be judged, and a further round much less. */
const roundsSeconds = 20;
const roundsMax = 5;
const recoverySeconds = 1;
const shortPrefixLength = 8;

export const stepsOfCandidate = (candidate: CauseCandidate): string[] =>
  'step' in candidate ? [candidate.step] : candidate.causes.map(describeCause);

export function describeCandidate(candidate: CauseCandidate): string {
  const steps = stepsOfCandidate(candidate);
  const list = steps.length > 4 ? `${steps.length} steps up to ${steps.at(-1)!}` : steps.join(', ');
  const rounds = 'repeat' in candidate && candidate.repeat > 1 ? ` × ${candidate.repeat}` : '';
  return (list || 'no fault') + rounds;
}

export const roundSecondsOf = (causes: readonly PossibleCause[]): number =>
  causes.reduce((sum, { seconds }) => sum + seconds + recoverySeconds, recoverySeconds);

export function repeatedCauses(causes: readonly PossibleCause[], effort = 1): ScriptedCandidate {
  const rounds = Math.ceil((effort * roundsSeconds) / roundSecondsOf(causes));
  // A second round lets a step meet what it has left behind.
  const roundsMin = causes.length <= 2 ? 2 : 1;
  return { causes, repeat: Math.max(roundsMin, Math.min(rounds, effort * roundsMax)) };
}

/** The most rounds of the causes that stay within `faultsMax`, and at least one. */
export function roundsWithin(causes: readonly PossibleCause[], faultsMax: number): number {
  const faults = causes.reduce((sum, cause) => sum + ('id' in cause ? (cause.faults ?? 1) : 1), 0);
  return faults === 0 ? Infinity : Math.max(1, Math.floor(faultsMax / faults));
}

/**
 * The candidates of one pass, counted from 1, the smallest first. Each pass has more rounds. The
 * whole prefix may take as long as the original run, so it waits for the second pass.
 */
export function candidatesOfPass(
  { own, blamed, related, prefix, variants }: Suspects,
  selected: SelectedStep | undefined,
  pass: number,
  passes: number,
): CauseCandidate[] {
  if (own.length === 0 && selected) return [selected];
  const lists = [
    own,
    inHistoryOrder(blamed, own),
    inHistoryOrder(related, blamed, own),
    ...variants,
    inHistoryOrder(related, blamed, prefix.slice(-shortPrefixLength)),
    ...(pass > 1 || passes === 1 ? [prefix] : []),
  ];
  const distinct = Map.groupBy(lists, keyOfCauses).values();
  const scripted: CauseCandidate[] = Array.from(distinct, ([list]) => repeatedCauses(list!, pass));
  return selected ? scripted.toSpliced(1, 0, selected) : scripted;
}

export const keyOfCauses = (causes: readonly PossibleCause[]): string =>
  causes.map((cause) => ('id' in cause ? cause.id : cause.from)).join();
