/**
 * The rules of `dsp explore` for a race. Two concurrent requests must end as if one had run after
 * the other. If both were acknowledged, and the race has lost or doubled an effect that each serial
 * order keeps, that is a violation. Any other difference has a caveat.
 *
 * The race (`run`) is compared with undisturbed references: each request by itself
 * (`baseline.alone`) and both orders (`baseline.serial`). An actor is the index of a request, 0 or
 * 1. A fact is an inserted row, a deleted row or an updated cell. This file has the rules about
 * replies, `cell-rules.ts` those about values, `row-rules.ts` those about whole rows, and
 * `error-rules.ts` those about error responses.
 */
import {
  deletedRowsOf,
  differingFacts,
  factsAt,
  hasSameRows,
  type MaskedObservation,
  namesOf,
  varies,
} from './baseline.ts';
import { type EffectCaveat, harmless, inDoubt } from '../intent/caveats.ts';
import { findWrongCells } from './cell-rules.ts';
import { essential, type RowFact, subtractFacts } from './facts.ts';
import { judgeLosersChanges } from './leftover-rules.ts';
import { pendingCaveat } from './pending-work.ts';
import {
  findDestroyedRows,
  findWrongRows,
  findWrongTotal,
  isSetApart,
  mayBeRepeated,
  repeatedRecordsIn,
} from './row-rules.ts';
import {
  describeBothSucceeded,
  redirectCaveat,
  type Ruling,
  ruling,
  type TrialEvidence,
} from './ruling.ts';
import { requiredFacts } from './shortfall.ts';
import { hasSymbol } from './symbols.ts';
import { effectiveCalls, effectOfFact } from './effects.ts';
import { delimitedWords } from './names.ts';

/**
 * Returns a ruling for each table or column that the race has damaged. If both were accepted
 * although one should have been refused, a violation for that replaces the rulings about single
 * rows and cells. A mere warning for it is reported only if there are no such rulings.
 */
export function judgeRace(evidence: TrialEvidence): Ruling[] {
  const { changed, succeeded } = evidence;
  const bothAccepted = findBothAccepted(evidence);
  const destroyed = succeeded.includes(false) ? [] : findDestroyedRows(evidence);
  // One request should have been refused, which explains all of its usual effects.
  if (bothAccepted?.grade === 'violation') return [...destroyed, bothAccepted];
  if (essential(changed).length === 0) {
    const found = bothAccepted ?? findIgnoredSuccess(evidence);
    return found ? [found] : [];
  }
  if (succeeded.includes(false)) return judgeLoser(evidence);
  const found = [...destroyed, ...findWrongRows(evidence), ...findWrongCells(evidence)];
  return found.length > 0
    ? found
    : [bothAccepted ?? findWrongTotal(evidence) ?? judgeMixture(evidence)];
}

/** A request did not succeed. Either the winner's change is missing, or the loser left changes. */
function judgeLoser(evidence: TrialEvidence): Ruling[] {
  const [name] = namesOf(missingFactsOfWinner(evidence));
  if (name === undefined) return judgeLosersChanges(evidence);
  const summary = `an acknowledged change of ${name} is missing ${evidence.when}`;
  return [ruling('lost-write', name, summary, caveatOfLoss(evidence))];
}

const caveatOfLoss = (evidence: TrialEvidence): EffectCaveat | undefined =>
  pendingCaveat(evidence) ?? redirectCaveat(evidence.run);

function missingFactsOfWinner(evidence: TrialEvidence): RowFact[] {
  const { baseline, run, allowed, changed, succeeded } = evidence;
  // If the race has stored nothing, each difference is something that it lacks.
  if (essential(run.facts).length === 0) return essential(changed);
  const winner = baseline.alone.find((_, actor) => succeeded[actor]);
  if (winner === undefined) return [];
  // The winner stores it when alone, and no outcome of the loser explains its absence.
  return essential(changed).filter((fact) =>
    [winner, ...allowed].every((each) => factsAt(each, fact).length > factsAt(run, fact).length),
  );
}

/** No single table or cell is wrong, but no serial order gives them all together. */
function judgeMixture(evidence: TrialEvidence): Ruling {
  const { baseline, run, changed } = evidence;
  const { alone, serial, subject } = baseline;
  const name = namesOf(essential(changed))[0]!;
  const opening = describeBothSucceeded(evidence);
  // A form often refuses with the status of a success, so only the rows show the refusal.
  const isSecondIgnored = serial.every((order, first) => hasSameRows(order, alone[first]!));
  const hasBothEffects =
    !hasSameRows(alone[0]!, alone[1]!) &&
    alone.every(({ facts }) => facts.length > 0 && subtractFacts(facts, run.facts).length === 0);
  if (isSecondIgnored && hasBothEffects) {
    const summary = `${opening} and changed ${name}, but when run serially the second has no effect`;
    return ruling('write-skew', name, summary);
  }
  const summary = `${opening}, but ${name} ends as in neither serial order`;
  // A log of two overlapping changes has both rows, but with other old values than a serial run.
  const caveat = requiredFacts(baseline, changed).every(({ kind }) => kind === 'insert')
    ? harmless('no row is missing or doubled, and no stored value is wrong')
    : (pendingCaveat(evidence) ?? inDoubt('dsp cannot tell whether these values belong together'));
  return ruling('not-serializable', subject.id, summary, caveat);
}

/**
 * Finds a race in which both requests succeeded, although each serial order refuses one.
 *
 *     the race leaves                               example                        grade
 *     more than a serial order                      two bookings of one seat       violation
 *       but only rows marked as exceptions          a waitlisted second order      warning
 *     a deleted row that the other has updated      a deposit to a closed account  violation
 *     the rows of a single deletion                 a post that is marked twice    warning
 *     the rows of a single success                  see `isSpentTwice`             either
 */
function findBothAccepted(evidence: TrialEvidence): Ruling | undefined {
  const { baseline, changed, succeeded } = evidence;
  const refusalIn = ({ replies }: MaskedObservation) =>
    replies.find((reply) => reply?.outcome !== 'accepted');
  const doesEachOrderRefuse = baseline.serial.every((order) => refusalIn(order) !== undefined);
  if (succeeded.includes(false) || !doesEachOrderRefuse) return undefined;
  const [first, second] = baseline.alone as [MaskedObservation, MaskedObservation];
  const sharedFacts = essential(first.facts).filter((fact) => factsAt(second, fact).length > 0);
  // A difference in something that neither request writes may come from a timer.
  const writtenByEither = new Set(namesOf([...first.facts, ...second.facts]));
  const differences = essential(changed).filter(({ name }) => writtenByEither.has(name));
  const erased = [...updatesDeletedBy(first, second), ...updatesDeletedBy(second, first)];
  // The finding is named after what both requests write, or else after the damage.
  const title = namesOf(sharedFacts)[0] ?? namesOf(differences)[0] ?? namesOf(erased)[0];
  if (title === undefined) return undefined;
  const isDeletion = !baseline.predatesIntents && isOneDeletion(evidence);
  const hasWorkedTwice = (): boolean => {
    if (isDeletion && differences.every((fact) => mayBeRepeated(evidence, fact))) return false;
    if (differences.length > 0) return !differences.every((fact) => isSetApart(evidence, fact));
    return erased.length > 0 || isSpentTwice(evidence, sharedFacts);
  };
  const refusal = refusalIn(baseline.serial[0]!);
  const summary = `${describeBothSucceeded(evidence)}, but when run serially the second gets ${refusal?.status}`;
  const caveat = hasWorkedTwice() ? undefined : harmless('nothing was granted twice');
  return {
    ...ruling('both-accepted', title, summary, caveat),
    damage: { isAcknowledged: true, left: differences.map(effectOfFact) },
    ...(isDeletion && repeatedRecordsIn(evidence)),
  };
}

/**
 * Whether two requests delete the same thing, and make only the calls of one. A form or a GraphQL
 * mutation cannot send DELETE, and has the word in its path or its name.
 */
function isOneDeletion(evidence: TrialEvidence): boolean {
  const { baseline, run } = evidence;
  const callCountOf = (each: MaskedObservation): number =>
    [...effectiveCalls(each).values()].flat().length;
  const [first, second] = baseline.alone.map(({ facts }) => namesOf(essential(facts)).join());
  return (
    baseline.subject.requests.every(({ line }) => delimitedWords(line).includes('_delete_')) &&
    first === second &&
    baseline.serial.some((order) => callCountOf(run) <= callCountOf(order)) &&
    !hasGrantedTwice(evidence)
  );
}

/**
 * Finds a request that succeeded, although the rows are those of the order that refuses it.
 *
 * An edit of a row that is being deleted does no harm, so that is a warning. It is a violation if
 * the other request has stored something without the edit: a checkout copies the cart and deletes
 * it, and an item that was added meanwhile is acknowledged, but is not in the order.
 */
function findIgnoredSuccess(evidence: TrialEvidence): Ruling | undefined {
  const { baseline, run, acceptingOrders, succeeded } = evidence;
  const refusingOrder = baseline.serial.find((order) => !acceptingOrders.includes(order));
  if (succeeded.includes(false) || refusingOrder === undefined) return undefined;
  const differences = essential(differingFacts(run, acceptingOrders[0]!));
  if (differences.length === 0) return undefined;

  const ignored = refusingOrder.replies.findIndex((reply) => reply?.outcome !== 'accepted');
  const isWrittenBy = (actor: number, fact: RowFact): boolean =>
    factsAt(baseline.alone[actor]!, fact).length > 0;
  const outdated = differences.filter(
    (fact) =>
      fact.kind !== 'delete' && isWrittenBy(1 - ignored, fact) && !isWrittenBy(ignored, fact),
  );
  const [name] = namesOf(outdated.length > 0 ? outdated : differences);
  const { id } = baseline.subject.requests[ignored]!;
  const summary = `${describeBothSucceeded(evidence)}, but ${name} ends as if ${id} had been refused`;
  const caveat =
    outdated.length > 0 ? caveatOfLoss(evidence) : harmless('nothing outdated was stored');
  return ruling('lost-write', name!, summary, caveat);
}

/** The updates of rows that the other request deletes, like a deposit to a closed account. */
function updatesDeletedBy({ facts }: MaskedObservation, other: MaskedObservation): RowFact[] {
  const deleted = deletedRowsOf(other);
  return essential(facts).filter(({ kind, row }) => kind === 'update' && deleted.has(row));
}

/**
 * Decides for a race that leaves the rows of a single success. If both requests update one cell,
 * such as a voucher's flag or a balance, both have spent it. Adding a row to a set twice is
 * harmless, and so is removing it twice, unless each client got something for it: both delete a
 * one-time token, and each response has a new session. A digest identifies a response's body.
 */
function isSpentTwice(evidence: TrialEvidence, sharedFacts: readonly RowFact[]): boolean {
  if (sharedFacts.some(({ kind }) => kind === 'update')) return true;
  // The id of a new row would make the responses differ too.
  return !sharedFacts.some(({ text }) => hasSymbol(text)) && hasGrantedTwice(evidence);
}

function hasGrantedTwice({ baseline, run }: TrialEvidence): boolean {
  // In this order, actor 0 succeeds and actor 1 is refused.
  const repetitions = baseline.references.serial[0]!;
  const hasNewBodyEachTime = (actor: number): boolean =>
    varies(repetitions, ({ replies }) => replies[actor]?.digest);
  // Only a success carries something new, such as a token. A request id would be in a refusal too.
  const grantsSomething = hasNewBodyEachTime(0) && !hasNewBodyEachTime(1);
  const hasEachClientItsOwn = varies(run.replies, (reply) => reply?.digest);
  return grantsSomething && hasEachClientItsOwn;
}

/** Finds a reading request that saw a state between two statements of the other request. */
export function findTornReads(evidence: TrialEvidence): Ruling[] {
  const { baseline, succeeded, when } = evidence;
  if (succeeded.includes(false)) return [];
  const caveat = harmless('it has only overlapped a change');
  return baseline.subject.requests
    .filter(
      ({ action }, actor) => action in baseline.nothing.reads && hasUnusualBody(evidence, actor),
    )
    .map(({ id }) =>
      ruling('wrong-read', id, `${id} returns what no serial run gives ${when}`, caveat),
    );
}

/** Whether the actor's response has a body that it never has undisturbed, where bodies repeat. */
function hasUnusualBody({ baseline, run }: TrialEvidence, actor: number): boolean {
  const { alone, serial } = baseline.references;
  const groups = [alone[actor]!, ...serial];
  const digest = run.replies[actor]?.digest;
  return groups.every((repetitions) => {
    const digests = new Set(repetitions.map(({ replies }) => replies[actor]?.digest));
    return digests.size === 1 && !digests.has(digest);
  });
}
