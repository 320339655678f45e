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
  if (succeeded.includes(false)) {
    if (run.facts.length === 0) return lostWrite;
    const loser = succeeded.indexOf(false);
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
  const summary = `${describeBothSucceeded(evidence)}, but ${name} ends as in neither serial order`;
  return ruling('warning', 'not-serializable', baseline.subject.id, summary);
}

/** Finds a race in which both requests succeeded, although each serial order refuses one. */
export function findBothAccepted(evidence: TrialEvidence): Ruling | undefined {
  const { baseline, changed, succeeded } = evidence;
  const refusalIn = ({ replies }: MaskedObservation) =>
    replies.find((reply) => reply?.outcome !== 'accepted');
  const doesEachOrderRefuse = baseline.serial.every((order) => refusalIn(order) !== undefined);
  const haveBothSucceeded = succeeded.every(Boolean);
  if (!haveBothSucceeded || !doesEachOrderRefuse) return undefined;
  const [first, second] = baseline.alone as [MaskedObservation, MaskedObservation];
  const sharedFacts = essential(first.facts).filter((fact) => factsAt(second, fact).length > 0);
  // Harm usually shows as a difference in something that a request writes. Any other difference
  // may come from a timer.
  const writtenByEither = namesOf([...first.facts, ...second.facts]);
  const harmedName = namesOf(essential(changed)).find((name) => writtenByEither.includes(name));
  const title = namesOf(sharedFacts)[0] ?? harmedName;
  // The requests share no change, and did no harm.
  if (title === undefined) return undefined;
  // In two cases the rows can look serial although harm was done.
  const isHarmful =
    harmedName !== undefined ||
    setsCellDifferently(sharedFacts, second) ||
    isOnlySpending(sharedFacts);
  // Two deletes of the same rows may both succeed.
  if (!isHarmful && sharedFacts.every(({ kind }) => kind === 'delete')) return undefined;
  const refusal = refusalIn(baseline.serial[0]!);
  const summary = `${describeBothSucceeded(evidence)}, but one after the other the second gets ${refusal?.status}`;
  return ruling(violationIf(isHarmful), 'both-accepted', title, summary);
}

/** Whether the other request gives one of these cells another value, like the owner of a seat. */
const setsCellDifferently = (sharedFacts: readonly RowFact[], other: MaskedObservation): boolean =>
  sharedFacts.some((fact) => fact.kind === 'update' && fact.text !== factsAt(other, fact)[0]!.text);

/**
 * Whether the only change that the requests share lowers an amount. Both may then have spent the
 * same balance without a trace in the rows. A further shared change, such as a new order for each
 * request, would be such a trace, so that case is left to the comparison of the rows.
 */
function isOnlySpending(sharedFacts: readonly RowFact[]): boolean {
  if (sharedFacts.length !== 1) return false;
  const { kind, column, before, value } = sharedFacts[0]!;
  return kind === 'update' && isAmount(column) && Number(value) < Number(before);
}

/** Finds a request that fails only in the race, or rows that make later requests fail. */
export function findRaceError({
  baseline,
  run,
  retry,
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
  const failsOnRetry = findNewFailure(retry, [...serial, ...baseline.references.later]);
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
  if (failsInRace === undefined) return undefined;
  const { id, reply } = failsInRace;
  return ruling('warning', 'race-error', id, `${id} gets ${reply?.status} ${when}`);
}

const describeBothSucceeded = ({ baseline }: TrialEvidence): string =>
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
      const summary = `${describeBothSucceeded(evidence)}, and left more rows in ${fact.name} than one after the other`;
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
    const summary = `${describeBothSucceeded(evidence)} with the same ${name}, which differs one after the other`;
    return ruling('violation', 'duplicate-value', name, summary);
  }
  return undefined;
}

/** Finds a cell whose value neither serial order gives, and prefers a violation to a warning. */
function findWrongCell(evidence: TrialEvidence): Ruling | undefined {
  const rulings = sortedByName(evidence.changed)
    .flatMap((fact) => cellsOf(evidence, fact))
    .flatMap((cell) => judgeCell(evidence, cell) ?? []);
  return rulings.find(({ grade }) => grade === 'violation') ?? rulings[0];
}

function judgeCell(evidence: TrialEvidence, cell: RowFact): Ruling | undefined {
  const { baseline, run, isFinal } = evidence;
  const { name } = cell;
  const value = valueIn(run, cell);
  const hasSameValue = (other: MaskedObservation): boolean =>
    json(valueIn(other, cell)) === json(value);
  const isPlaceholder = json(value).startsWith('"<');
  if (isPlaceholder || baseline.serial.some(hasSameValue)) return undefined;
  const writers = [0, 1].filter((actor) => factsAt(baseline.alone[actor]!, cell).length > 0);
  // The value is conclusive if no background work can still correct it.
  const isConclusive = writers.length > 0 && (isFinal || haveBothWritten(run, cell.table));
  // If one request alone gives the value, the other's update was lost.
  if (baseline.alone.some(hasSameValue)) {
    const grade = violationIf(isConclusive && mustKeepBothUpdates(evidence, cell, writers));
    const summary = `${describeBothSucceeded(evidence)}, but one update of ${name} was lost`;
    return ruling(grade, 'lost-update', name, summary);
  }
  // Any other value is certainly wrong only for a quantity that is an amount, or that both orders
  // agree on.
  if (!isConclusive || !baseline.isQuantity(cell, value)) return undefined;
  const doOrdersAgree = !varies(baseline.serial, (each) => valueIn(each, cell));
  if (!doOrdersAgree && !isAmount(cell.column)) return undefined;
  const summary = `${describeBothSucceeded(evidence)}, but ${name} has a value that neither order gives`;
  return ruling('violation', 'wrong-value', name, summary);
}

/**
 * Whether the cell must reflect both requests. Otherwise the last writer may win. `writers` are the
 * actors whose request changes the cell when it is sent alone.
 */
function mustKeepBothUpdates(
  evidence: TrialEvidence,
  cell: RowFact,
  writers: readonly number[],
): boolean {
  const value = valueIn(evidence.run, cell);
  const isQuantity = evidence.baseline.isQuantity(cell, value);
  const isEdit = areEdits(evidence, writers);
  if (writers.length < 2) return isQuantity && isAmount(cell.column) && !isEdit;
  // Both requests write the cell. Quantities and lists accumulate, even in an edit.
  if (isQuantity || Array.isArray(value)) return true;
  // The last writer of a flag may always win.
  if (typeof value === 'boolean') return false;
  return !isEdit;
}

/**
 * The cells that a fact is about. The columns of an inserted row count as cells if the requests
 * share that row, as in an upsert: the table gets exactly one new row, whether they are sent alone,
 * in order or in the race.
 */
function cellsOf({ baseline, run }: TrialEvidence, fact: RowFact): RowFact[] {
  if (fact.kind === 'update') return [fact];
  const hasOneRow = (outcome: MaskedObservation): boolean => factsAt(outcome, fact).length === 1;
  const isSharedRow = hasOneRow(run) && baseline.expected.every(hasOneRow);
  if (!isSharedRow) return [];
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
