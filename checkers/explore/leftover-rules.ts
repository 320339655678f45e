/**
 * The rules of `dsp explore` for a request that did not succeed, but has left changes. An error
 * allows all of the request's effects or none, and a refusal allows none.
 */
import { type EffectCaveat, harmless, inDoubt } from '../intent/caveats.ts';
import { gradeShortfall } from '../intent/grades.ts';
import { factsAt, hasSameRows, statusesOf } from './baseline.ts';
import { effectOfFact } from './effects.ts';
import { type RowFact, subtractFacts } from './facts.ts';
import { isReadByTimer, pendingCaveat } from './pending-work.ts';
import {
  describeResponse,
  gradedRuling,
  type Ruling,
  ruling,
  type TrialEvidence,
} from './ruling.ts';
import {
  attemptCountCaveat,
  fallbackOf,
  isTurnedAway,
  requiredFacts,
  shortfallOf,
} from './shortfall.ts';

const mayBeRecord = harmless('that may be its record of the failure');

/** Judges the changes of a request that met a failure. */
export function judgeError(evidence: TrialEvidence): Ruling[] {
  const { baseline, run, retry, changed } = evidence;
  if (hasSameRows(run, baseline.alone[0]!)) return judgeRefusal(evidence);
  const shortfall = shortfallOf(evidence);
  const isRetried = retry?.replies[0]?.outcome === 'accepted';
  if (isRetried && shortfall.retry === 'completes') return [];
  const { id } = baseline.subject.requests[0]!;
  const retryNote = retry && !isRetried ? `; a retry gets ${statusesOf(retry)}` : '';
  const summary = `${describeResponse(evidence)}, and left part of its change${retryNote}`;
  if (shortfall.missing.length === 0)
    return requiredFacts(baseline, changed).length > 0
      ? [ruling('partial', id, summary, mayBeRecord)]
      : [];
  const graded = gradeShortfall(
    {
      ...shortfall,
      uncertainty: () => mayBeHandled(evidence),
      fallback: () => attemptCountCaveat(evidence) ?? fallbackOf(evidence),
    },
    baseline.intents,
  );
  return graded ? [gradedRuling(graded, 'partial', id, summary)] : [];
}

/**
 * A row that no undisturbed execution ends with may be a compensation, or a state such as `pending`
 * that a slow timer looks for. The kill at the same statement waits for one, and so decides.
 */
function mayBeHandled(evidence: TrialEvidence): EffectCaveat | undefined {
  const { baseline, run, retry } = evidence;
  const unusual = requiredFacts(baseline, subtractFacts(run.facts, baseline.alone[0]!.facts));
  if (unusual.length > 0) return mayBeRecord;
  if (isReadByTimer(baseline, run))
    return harmless('a timer reads those rows, and may repair them');
  if (isTurnedAway(retry)) return inDoubt('dsp could not try whether a retry completes it');
  return pendingCaveat(evidence);
}

/** The request was refused, although it has all of its usual rows. */
function judgeRefusal(evidence: TrialEvidence): Ruling[] {
  const { baseline, run } = evidence;
  const left = requiredFacts(baseline, run.facts);
  if (left.length === 0) return [];
  // A service that repeats a statement after a lost reply finds its own row, and says "exists".
  const caveat =
    statusesOf(run) === statusesOf(baseline.serial[0]!)
      ? harmless('a second request gets that status too, so it may mean "done already"')
      : undefined;
  const { id } = baseline.subject.requests[0]!;
  const summary = `${describeResponse(evidence)}, but took effect`;
  return [leftoverRuling(ruling('refused-but-applied', id, summary, caveat), left)];
}

/** Judges the changes of a request that has lost a race, while the winner's are complete. */
export function judgeLosersChanges(evidence: TrialEvidence): Ruling[] {
  const { baseline, run, changed, succeeded, when } = evidence;
  const left = requiredFacts(baseline, changed);
  if (left.length === 0) return [];
  const loser = succeeded.indexOf(false);
  const { id } = baseline.subject.requests[loser]!;
  const summary = `${id} gets ${run.replies[loser]?.status} but leaves changes ${when}`;
  const caveat = pendingCaveat(evidence) ?? caveatOfLoser(evidence, loser, left);
  return [leftoverRuling(ruling('loser-left-changes', id, summary, caveat), left)];
}

/** A debit of the loser is harm. A new row may be a duplicate, or an orphan that nothing reads. */
function caveatOfLoser(
  { baseline, run, allowed }: TrialEvidence,
  loser: number,
  left: readonly RowFact[],
): EffectCaveat | undefined {
  const usual = left.filter((fact) => factsAt(baseline.alone[loser]!, fact).length > 0);
  if (usual.length === 0) return mayBeRecord;
  const hasMovedFurther = (fact: RowFact): boolean => {
    const [found] = factsAt(run, fact);
    const distanceOf = (each: RowFact | undefined): number =>
      each ? Math.abs(Number(each.value) - Number(each.before)) : 0;
    return (
      found?.kind === 'update' &&
      baseline.isQuantity(found, found.value) &&
      allowed.every((each) => distanceOf(found) > distanceOf(factsAt(each, fact)[0]))
    );
  };
  return usual.some(hasMovedFurther)
    ? undefined
    : inDoubt('dsp cannot tell whether anything depends on them');
}

const leftoverRuling = (found: Ruling, left: readonly RowFact[]): Ruling => ({
  ...found,
  damage: { isAcknowledged: false, left: left.map(effectOfFact) },
  dependsOnIntent: true,
});
