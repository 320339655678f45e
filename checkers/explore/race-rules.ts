/**
 * The rules of `dsp explore` for a race. Two concurrent requests must end as if one had run after
 * the other. The rules recognise the known ways to fail that: lost updates, duplicate rows and
 * values, and two successes where only one is possible.
 *
 * The race (`run`) is compared with undisturbed references: each request by itself
 * (`baseline.alone`) and both orders (`baseline.serial`). An actor is the index of a request, 0 or
 * 1. A fact is an inserted row, a deleted row or an updated cell. `factsAt` finds an outcome's
 * facts about the same cell or table, and `essential` drops those that are bookkeeping. `ruling.ts`
 * describes the evidence.
 */
import { fields } from '../../src/core/data/fields.ts';
import { accessOf } from '../../src/core/wire/access.ts';
import {
  onePerLabel,
  factsAt,
  hasSameRows,
  namesOf,
  type MaskedObservation,
  varies,
} from './baseline.ts';
import { contentOf, essential, type RowFact } from './facts.ts';
import { json } from './masks.ts';
import {
  isAmount,
  isBookkeepingColumn,
  isDisposable,
  isMeantUnique,
  delimitedWords,
} from './names.ts';
import { type TrialEvidence, hasRedirect, type Ruling, ruling, violationIf } from './ruling.ts';

/** Classifies a race whose rows differ from each reference that fits its replies. */
export function judgeRace(evidence: TrialEvidence): Ruling {
  const { baseline, run, changed, succeeded, isFinal, when } = evidence;
  const name = namesOf(essential(changed))[0]!;
  const grade = violationIf(isFinal && !hasRedirect(run));
  const lostWrite = ruling(
    grade,
    'lost-write',
    name,
    `an acknowledged change of ${name} is missing ${when}`,
  );
  // Case 1: a request did not succeed. Either nothing at all was stored, or the loser left changes.
  const loser = succeeded.indexOf(false);
  if (loser !== -1) {
    if (run.facts.length === 0) return lostWrite;
    const { id } = baseline.subject.requests[loser]!;
    const summary = `${id} gets ${run.replies[loser]?.status} but leaves changes ${when}`;
    return ruling('warning', 'loser-left-changes', id, summary);
  }
  // Case 2: both succeeded. Look for the known shapes of bugs, and otherwise only warn.
  const found = findDuplicates(evidence) ?? findWrongCell(evidence);
  if (found) return found;
  // If the rows are those of one request alone, the other request's insert was lost.
  const lacksRows = onePerLabel(essential(changed)).some(
    (fact) =>
      fact.kind === 'insert' &&
      baseline.alone.some((each) => factsAt(each, fact).length > 0) &&
      baseline.serial.every((each) => factsAt(each, fact).length > factsAt(run, fact).length),
  );
  if (lacksRows && !areEdits(evidence) && baseline.alone.some((each) => hasSameRows(run, each)))
    return lostWrite;
  const summary = `${bothSucceeded(evidence)}, but ${name} ends as in neither serial order`;
  return ruling('warning', 'not-serializable', baseline.subject.id, summary);
}

/** Finds a race in which both requests succeeded, although each serial order refuses one. */
export function findBothAccepted(evidence: TrialEvidence): Ruling | undefined {
  const { baseline, changed, succeeded } = evidence;
  const refusals = baseline.serial.map(({ replies }) =>
    replies.find((reply) => reply?.outcome !== 'accepted'),
  );
  if (succeeded.includes(false) || refusals.includes(undefined)) return undefined;
  const [first, second] = baseline.alone as [MaskedObservation, MaskedObservation];
  const sharedFacts = essential(first.facts).filter((fact) => factsAt(second, fact).length > 0);
  // The rows can look serial although harm was done. That is so if both requests set one cell to
  // different values (the last owner of a seat wins), or if their only shared change lowers an
  // amount (both spend the same balance).
  const isContested = sharedFacts.some(
    (fact) =>
      fact.kind === 'update' &&
      (fact.text !== factsAt(second, fact)[0]!.text ||
        (isAmount(fact.column) &&
          Number(fact.value) < Number(fact.before) &&
          sharedFacts.length === 1)),
  );
  // Otherwise harm shows as a difference in something that a request writes. Any other difference
  // may come from a timer.
  const writtenByEither = namesOf([...first.facts, ...second.facts]);
  const harmedName = namesOf(essential(changed)).find((name) => writtenByEither.includes(name));
  const isHarmful = isContested || harmedName !== undefined;
  // Two deletes of the same rows may both succeed.
  if (!isHarmful && sharedFacts.every(({ kind }) => kind === 'delete')) return undefined;
  return ruling(
    violationIf(isHarmful),
    'both-accepted',
    namesOf(sharedFacts)[0] ?? harmedName!,
    `${bothSucceeded(evidence)}, but one after the other the second gets ${refusals[0]?.status}`,
  );
}

/** Finds a request that fails only in the race, or rows that make later requests fail. */
export function findRaceError({
  baseline,
  run,
  retry: again,
  changed,
  when,
}: TrialEvidence): Ruling | undefined {
  // Finds a request that failed in `outcome`, but in none of the references.
  const findNewFailure = (
    outcome: MaskedObservation | undefined,
    referenceReplies: readonly MaskedObservation['replies'][],
  ) =>
    baseline.subject.requests
      .map(({ id }, actor) => ({ id, actor, reply: outcome?.replies[actor] }))
      .filter(({ reply }) => reply?.outcome === 'failed')
      .find(({ actor }) =>
        referenceReplies.every((replies) => replies[actor]?.outcome !== 'failed'),
      );
  const serial = baseline.serial.map(({ replies }) => replies);
  const failsOnRetry = findNewFailure(again, [...serial, ...baseline.references.later]);
  const hasServerError = ({ reads }: MaskedObservation, name: string): boolean =>
    [reads[name]].flat().some((response) => String(fields(response)['status']).startsWith('5'));
  // The name of a retried request or a read-only action that fails after the race.
  const brokenAction =
    failsOnRetry?.id ??
    Object.keys(run.reads).find(
      (name) =>
        hasServerError(run, name) && !baseline.expected.some((each) => hasServerError(each, name)),
    );
  if (brokenAction !== undefined && changed.length > 0) {
    const summary = `${when}, they leave rows that make each later ${brokenAction} fail`;
    return ruling('violation', 'broken-afterwards', namesOf(changed)[0]!, summary);
  }
  const failsInRace = findNewFailure(run, serial);
  return (
    failsInRace &&
    ruling(
      'warning',
      'race-error',
      failsInRace.id,
      `${failsInRace.id} gets ${failsInRace.reply?.status} ${when}`,
    )
  );
}

const bothSucceeded = ({ baseline }: TrialEvidence): string =>
  `${baseline.subject.requests.map(({ id }) => id).join(' and ')} both succeeded`;

/**
 * Whether these actors' requests are all PUT or PATCH. Such edits are judged leniently, because
 * many services accept that they mix, or that the last one wins.
 */
const areEdits = ({ baseline }: TrialEvidence, actors: readonly number[] = [0, 1]): boolean =>
  actors.every((actor) => /^(PUT|PATCH) /.test(baseline.subject.requests[actor]!.line));

/** Finds more new rows than a serial order leaves, or a repeated value that should be unique. */
function findDuplicates(evidence: TrialEvidence): Ruling | undefined {
  const { baseline, run, changed } = evidence;
  for (const fact of sortedByName(changed)) {
    if (fact.kind !== 'insert' || isDisposable(fact.name)) continue;
    // Only tables into which each request inserts by itself can have duplicates.
    if (baseline.alone.some((each) => factsAt(each, fact).length === 0)) continue;
    const exceedsSerial = (count: (rows: readonly RowFact[]) => number): boolean =>
      baseline.serial.every((each) => count(factsAt(run, fact)) > count(factsAt(each, fact)));
    const hasMoreRepeats = (valueOf: (row: RowFact) => string): boolean =>
      exceedsSerial((rows) => rows.length - new Set(rows.map(valueOf)).size);
    if (exceedsSerial((rows) => rows.length)) {
      // Two requests that each replace a set of rows may leave both sets. That is only a warning,
      // unless rows are repeated.
      const isMerge = areEdits(evidence) || run.byLabel.has(`deleted rows of ${fact.table}`);
      const summary = `${bothSucceeded(evidence)}, and left more rows in ${fact.name} than one after the other`;
      return ruling(
        violationIf(!isMerge || hasMoreRepeats(contentOf)),
        'duplicate-rows',
        fact.name,
        summary,
      );
    }
    const column = columnsOf(fact)
      .filter(isMeantUnique)
      .find((name) => hasMoreRepeats(({ value }) => json(fields(value)[name])));
    if (column === undefined) continue;
    const name = `${fact.table}.${column}`;
    const summary = `${bothSucceeded(evidence)} with the same ${name}, which differs one after the other`;
    return ruling('violation', 'duplicate-value', name, summary);
  }
  return undefined;
}

/**
 * Finds a cell whose value neither serial order gives. If one request alone gives that value, the
 * other's update was lost. That is a violation if the updates should have accumulated, and a
 * warning if the last writer may win.
 */
function findWrongCell(evidence: TrialEvidence): Ruling | undefined {
  const { baseline, run, changed, isFinal } = evidence;
  const rulings = sortedByName(changed)
    .flatMap((fact) => cellsOf(evidence, fact))
    .flatMap((cell) => {
      const { name } = cell;
      const value = valueIn(run, cell);
      const hasSameValue = (other: MaskedObservation): boolean =>
        json(valueIn(other, cell)) === json(value);
      // Skip a value that a serial order gives, and a placeholder such as `<time>`.
      if (baseline.serial.some(hasSameValue) || json(value).startsWith('"<')) return [];
      const writers = [0, 1].filter((actor) => factsAt(baseline.alone[actor]!, cell).length > 0);
      const isQuantity = baseline.isQuantity(cell, value);
      // The value is conclusive if no background work can still correct it.
      const isConclusive = writers.length > 0 && (isFinal || haveBothWritten(run, cell.table));
      if (!baseline.alone.some(hasSameValue)) {
        // Neither request alone gives the value. That is certainly wrong only for a quantity that
        // is an amount, or that both orders agree on.
        const isCommutative = !varies(baseline.serial, (each) => valueIn(each, cell));
        const summary = `${bothSucceeded(evidence)}, but ${name} has a value that neither order gives`;
        const isWrong = isConclusive && isQuantity && (isCommutative || isAmount(cell.column));
        return isWrong ? [ruling('violation', 'wrong-value', name, summary)] : [];
      }
      const isEdit = areEdits(evidence, writers);
      // One update was lost. With two writers, updates should accumulate in a quantity, a list, or
      // any value but a flag outside an edit. With one writer, they should only in an amount.
      const accumulates =
        writers.length === 2
          ? isQuantity || Array.isArray(value) || (!isEdit && typeof value !== 'boolean')
          : isQuantity && !isEdit && isAmount(cell.column);
      const summary = `${bothSucceeded(evidence)}, but one update of ${name} was lost`;
      return [ruling(violationIf(isConclusive && accumulates), 'lost-update', name, summary)];
    });
  return rulings.find(({ grade }) => grade === 'violation') ?? rulings[0];
}

/**
 * The cells that a fact is about. An inserted row counts if the first request of a serial order
 * inserts it and the second one updates it.
 */
function cellsOf({ baseline, run }: TrialEvidence, fact: RowFact): RowFact[] {
  if (fact.kind === 'update') return [fact];
  if ([run, ...baseline.expected].some((each) => factsAt(each, fact).length !== 1)) return [];
  return Array.from(columnsOf(fact), (column) => ({
    ...fact,
    column,
    name: `${fact.table}.${column}`,
  }));
}

/** The cell's final value in an outcome, which is the old value if the outcome did not write it. */
function valueIn(outcome: MaskedObservation, cell: RowFact): unknown {
  const [fact] = factsAt(outcome, cell);
  if (fact === undefined) return cell.before;
  return fact.kind === 'insert' ? fields(fact.value)[cell.column] : fact.value;
}

const columnsOf = ({ value }: RowFact): string[] =>
  Object.keys(fields(value)).filter((column) => !isBookkeepingColumn(column));

/** Sorts the essential facts, because the first match names the finding. */
const sortedByName = (facts: readonly RowFact[]): RowFact[] =>
  onePerLabel(essential(facts)).toSorted((a, b) => (a.name < b.name ? -1 : 1));

/**
 * Whether both requests wrote to the table before they responded. If so, a missing update was
 * overwritten, and is not merely waiting for a worker.
 */
const haveBothWritten = ({ statements }: MaskedObservation, table: string): boolean =>
  [0, 1].every((writer) =>
    statements.some(
      ({ actor, protocol, text, isLate }) =>
        actor === writer &&
        !isLate &&
        accessOf(protocol, text).writes.some(
          (name) => delimitedWords(name) === delimitedWords(table),
        ),
    ),
  );
